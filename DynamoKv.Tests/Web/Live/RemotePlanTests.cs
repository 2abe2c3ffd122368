using System.Text.Json.Nodes;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Live.Overload;
using DynamoKv.Web.Sessions.Serialization;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.Live;

/// <summary>Tests commits by ID of a plan that is stored on another member.</summary>
public sealed class RemotePlanTests
{
    [Fact]
    public void Plan_id_is_sent_to_the_member()
    {
        NodeCommand commit = new NodeCommand.CommitPlan(1) { PlanId = "0123456789ab" };

        Assert.Equal(commit, LiveJson.Deserialize<NodeCommand>(LiveJson.Serialize(commit)));
    }

    [Fact]
    public async Task Changed_plan_is_refused_even_if_its_member_ignores_plan_ids()
    {
        await using var cluster = new LiveClusterHarness();
        var limiter = new WorkLimiter(new WorkBounds(), TimeProvider.System);
        var holder = new LocalMemberClient(cluster.GetHost(N2), limiter, FastLiveOptions, TimeProvider.System);
        cluster.Network.Register(N2, new OlderMember(new PeerRequestHandler(holder)));
        await cluster.WaitUntilAsync(N1, _ => cluster[N1].GetNodeStatus(N2) is not null);
        var reviewed = await StageAsync(new NodeCommand.StageLeave(default, N3));
        var changed = await StageAsync(new NodeCommand.StageJoin(default, N4, "http://n4", 8, null));

        var refused = await SendAsync(new NodeCommand.CommitPlan(default) { PlanId = reviewed });
        var done = await SendAsync(new NodeCommand.CommitPlan(default) { PlanId = changed });

        Assert.IsType<CommandAnswer.Refused>(refused);
        Assert.IsType<CommandAnswer.Done>(done);

        async Task<string> StageAsync(NodeCommand change) =>
            Assert.IsType<CommandAnswer.PlanShown>(await SendAsync(change)).Plan!.Id;

        Task<CommandAnswer> SendAsync(NodeCommand command) =>
            WithTimeout(cluster[N1].SendCommandAsync(N2, command, CancellationToken.None));
    }

    /// <summary>Drops the plan ID from each request, as release 0.4.0 does.</summary>
    private sealed class OlderMember(IPeerAnswers member) : IPeerAnswers
    {
        public Task<ReadOnlyMemory<byte>> AnswerAsync(
            NodeId asker, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation)
        {
            var request = JsonNode.Parse(question.Span)!.AsObject();
            request.Remove(nameof(NodeCommand.CommitPlan.PlanId));
            return member.AnswerAsync(asker, subject, Encoding.UTF8.GetBytes(request.ToJsonString()), cancellation);
        }

        public IAsyncEnumerable<ReadOnlyMemory<byte>> StreamAsync(
            NodeId asker, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation) =>
            member.StreamAsync(asker, subject, question, cancellation);
    }
}
