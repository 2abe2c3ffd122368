// Tests that a node is validated before it joins, because a failed join blocks later changes.
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.Live;

public sealed class JoinValidationTests : IAsyncDisposable
{
    private static readonly NodeId UnreachableNode = new("nobody");

    private readonly LiveClusterHarness _cluster = new();

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    public async Task A_node_with_data_from_another_cluster_cannot_join()
    {
        _cluster.StartNode(N4, HashRing.Build([new RingMember(N4, 8)], new RingOptions()));
        // The join is allowed because the node has no data yet.
        Assert.IsType<CommandAnswer.PlanShown>(await StageJoinAsync(N4, "http://n4"));

        Assert.IsType<ClientResponse.Written>(await _cluster.SubmitAsync(N4, Put("cart", "test")));
        Assert.Matches(
            "^n4 .*separate cluster with 1 key\\b.*empty data folder.*--seeds",
            Assert.IsType<CommandAnswer.Refused>(await StageJoinAsync(N4, "http://n4")).Reason);
    }

    [Fact]
    public async Task Rejects_a_join_when_the_address_belongs_to_a_different_node()
    {
        _cluster.StartNode(N4, founders: null);
        var refused = Assert.IsType<CommandAnswer.Refused>(await StageJoinAsync(new NodeId("n9"), "http://n4"));

        Assert.Contains("http://n4 is n4, not n9", refused.Reason, StringComparison.Ordinal);
        Assert.Null(Assert.IsType<CommandAnswer.PlanShown>(await SendAsync(new NodeCommand.ShowPlan(default))).Plan);
    }

    [Fact]
    public async Task Adding_an_unreachable_node_produces_a_warning()
    {
        const string Warning = "later cluster changes will wait until nobody responds";

        var staged = Assert.IsType<CommandAnswer.PlanShown>(await StageJoinAsync(UnreachableNode, "http://nobody"));
        var shown = Assert.IsType<CommandAnswer.PlanShown>(await SendAsync(new NodeCommand.ShowPlan(default)));
        var done = Assert.IsType<CommandAnswer.Done>(await SendAsync(new NodeCommand.CommitPlan(default)));

        Assert.Equal([UnreachableNode], staged.Plan!.Joining);
        Assert.All(
            [staged.Message, shown.Message, done.Message],
            message => Assert.Contains(Warning, message, StringComparison.Ordinal));
        Assert.StartsWith("Node nobody did not respond.", shown.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_replacement_that_does_not_respond_is_refused()
    {
        var join = new NodeCommand.StageJoin(default, UnreachableNode, "http://nobody", 8, null);

        var response = await SendAsync(new NodeCommand.ForgetMember(default, N3, join));

        Assert.Matches("n3 was not replaced.*http://nobody", Assert.IsType<CommandAnswer.Refused>(response).Reason);
    }

    [Fact]
    public async Task With_racks_a_silent_address_is_named_before_the_missing_rack()
    {
        _cluster.StartNode(N4, HashRing.Build([new RingMember(N4, 8, "east")], new RingOptions()));
        await _cluster.WaitUntilAsync(N4, _ => _cluster[N4].GetNodeStatus(N4) is { Membership.Members.Length: 1 });
        var join = new NodeCommand.StageJoin(default, UnreachableNode, "http://nobody", 8, null);
        Task<CommandAnswer> SendToN4Async(NodeCommand command) =>
            WithTimeout(_cluster[N4].SendCommandAsync(N4, command, CancellationToken.None));

        Assert.Matches(
            "^Node nobody did not respond.*http://nobody.*specify its rack",
            Assert.IsType<CommandAnswer.Refused>(await SendToN4Async(join)).Reason);
        Assert.IsType<CommandAnswer.PlanShown>(await SendToN4Async(join with { Rack = "west" }));
    }

    [Fact]
    public async Task The_warning_ends_when_the_planned_node_responds()
    {
        await StageJoinAsync(N4, "http://n4");
        Assert.NotNull(_cluster[N1].GetJoinWarning(N4));

        _cluster.StartNode(N4, founders: null);
        await SendAsync(new NodeCommand.ShowPlan(default));

        Assert.Null(_cluster[N1].GetJoinWarning(N4));
    }

    private Task<CommandAnswer> StageJoinAsync(NodeId node, string address) =>
        SendAsync(new NodeCommand.StageJoin(default, node, address, 8, null));

    private Task<CommandAnswer> SendAsync(NodeCommand command) =>
        WithTimeout(_cluster[N1].SendCommandAsync(N1, command, CancellationToken.None));
}
