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
    public async Task Changed_plan_is_refused_by_its_member()
    {
        await using var cluster = new LiveClusterHarness();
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
}
