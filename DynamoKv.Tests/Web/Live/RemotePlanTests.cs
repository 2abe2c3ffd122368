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
    public void Plan_id_and_consent_are_sent_to_the_member()
    {
        NodeCommand commit = new NodeCommand.CommitPlan(1) { PlanId = "0123456789ab", Consent = PlanConsent.Of([N3]) };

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

    [Theory]
    [InlineData(false, false, true)]
    [InlineData(true, false, false)]
    [InlineData(true, true, true)]
    public async Task A_member_that_ignores_consent_gets_no_commit_that_lacks_it(
        bool isOlder, bool consents, bool isCommitted)
    {
        await using var cluster = new LiveClusterHarness();
        var limiter = new WorkLimiter(new WorkBounds(), TimeProvider.System);
        var holder = new PeerRequestHandler(
            new LocalMemberClient(cluster.GetHost(N2), limiter, FastLiveOptions, TimeProvider.System));
        cluster.Network.Register(N2, isOlder ? new OlderMember(holder) : holder);
        cluster.Network.Isolate(N3); // Status requests fail at once, instead of timing out.
        await WithTimeout(cluster.GetHost(N3).DisposeAsync().AsTask());
        await cluster.WaitUntilAsync(
            N1, _ => cluster[N1].GetNodeStatus(N2)?.Membership.Wait!.Silent.Contains(N3) == true);
        var staged = Assert.IsType<CommandAnswer.PlanShown>(await SendAsync(new NodeCommand.StageLeave(default, N3)));

        var response = await SendAsync(new NodeCommand.CommitPlan(default)
        {
            PlanId = staged.Plan!.Id,
            Consent = consents ? PlanConsent.Of([N3]) : null,
        });

        Assert.Equal(isCommitted, response is CommandAnswer.Done);
        Assert.Equal(isCommitted, cluster[N1].GetNodeStatus(N2)!.Membership.Plan is null);

        Task<CommandAnswer> SendAsync(NodeCommand command) =>
            WithTimeout(cluster[N1].SendCommandAsync(N2, command, CancellationToken.None));
    }

    /// <summary>Knows neither plan IDs nor consent, like release 0.4.0.</summary>
    private sealed class OlderMember(IPeerAnswers member) : IPeerAnswers
    {
        public async Task<ReadOnlyMemory<byte>> AnswerAsync(
            NodeId asker, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation)
        {
            var request = JsonNode.Parse(question.Span)!.AsObject();
            request.Remove(nameof(NodeCommand.CommitPlan.PlanId));
            request.Remove(nameof(NodeCommand.CommitPlan.Consent));
            var bytes = Encoding.UTF8.GetBytes(request.ToJsonString());
            var answer = await member.AnswerAsync(asker, subject, bytes, cancellation);
            var response = Encoding.UTF8.GetString(answer.Span);
            return Encoding.UTF8.GetBytes(
                response.Replace(nameof(MembershipPlan.ChecksConsent), "Unknown", StringComparison.Ordinal));
        }

        public IAsyncEnumerable<ReadOnlyMemory<byte>> StreamAsync(
            NodeId asker, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation) =>
            member.StreamAsync(asker, subject, question, cancellation);
    }
}
