// A node is looked at before it joins: what goes wrong then holds up every later change.
using static DynamoKv.Tests.Live.LiveBench;

namespace DynamoKv.Tests.Live;

public sealed class NewcomerTests : IAsyncDisposable
{
    private static readonly NodeId Nobody = new("nobody");

    private readonly LiveBench _bench = new();

    public ValueTask DisposeAsync() => _bench.DisposeAsync();

    [Fact]
    public async Task Two_clusters_are_not_mixed()
    {
        _bench.Start(N4, HashRing.Build([new RingMember(N4, 8)], new RingOptions()));
        Assert.IsType<CommandAnswer.PlanShown>(await PlanAsync(N4, "http://n4")); // it holds nothing yet

        Assert.IsType<ClientResponse.Written>(await _bench.SubmitAsync(N4, Put("cart", "test")));
        Assert.Matches(
            "^n4 .*separate cluster with 1 key\\b.*empty data folder.*--seeds",
            Assert.IsType<CommandAnswer.Refused>(await PlanAsync(N4, "http://n4")).Reason);
    }

    [Fact]
    public async Task An_address_at_which_another_node_answers_is_refused()
    {
        _bench.Start(N4, founders: null);
        var refused = Assert.IsType<CommandAnswer.Refused>(await PlanAsync(new NodeId("n9"), "http://n4"));

        Assert.Contains("http://n4 is n4, not n9", refused.Reason, StringComparison.Ordinal);
        Assert.Null(Assert.IsType<CommandAnswer.PlanShown>(await SendAsync(new NodeCommand.ShowPlan(default))).Plan);
    }

    [Fact]
    public async Task Who_does_not_run_yet_is_planned_shown_and_committed_with_a_warning()
    {
        const string Warning = "later cluster changes will wait until nobody responds";

        var staged = Assert.IsType<CommandAnswer.PlanShown>(await PlanAsync(Nobody, "http://nobody"));
        var shown = Assert.IsType<CommandAnswer.PlanShown>(await SendAsync(new NodeCommand.ShowPlan(default)));
        var done = Assert.IsType<CommandAnswer.Done>(await SendAsync(new NodeCommand.CommitPlan(default)));

        Assert.Equal([Nobody], staged.Plan!.Joining);
        Assert.All(
            [staged.Message, shown.Message, done.Message],
            message => Assert.Contains(Warning, message, StringComparison.Ordinal));
    }

    private Task<CommandAnswer> PlanAsync(NodeId node, string address) =>
        SendAsync(new NodeCommand.StageJoin(default, node, address, 8, null));

    private Task<CommandAnswer> SendAsync(NodeCommand command) =>
        Soon(_bench[N1].SendCommandAsync(N1, command, CancellationToken.None));
}
