using DynamoKv.Engine.Projections;
using DynamoKv.Web.Api.Cluster;
using DynamoKv.Web.Sessions.Monitoring;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.Live;

/// <summary>Tests that the status tells members that miss a status request from members that are down.</summary>
public sealed class SlowMemberStatusTests
{
    [Fact]
    public async Task Members_that_only_miss_the_status_request_keep_the_quorum_but_block_a_stop()
    {
        await using var cluster = new LiveClusterHarness();
        var session = cluster[N1];
        await cluster.WaitUntilAsync(N1, _ => session.GetNodeStatus(N1) is { } own
            && own.Membership.Members.Count(member => member.Status == PeerStatus.Up) == 3);

        // A request that times out ends with a cancellation.
        cluster.Network.DelayRpcs(N2, () => Task.FromCanceled(new CancellationToken(canceled: true)));
        cluster.Network.DelayRpcs(N3, () => Task.FromCanceled(new CancellationToken(canceled: true)));
        var tick = await cluster.WaitUntilAsync(N1, now => CountMembers(now.Head, NodeCondition.Silent) == 2);

        var lines = ClusterStatusText.GetLines(session, tick.Head, N1).ToList();
        Assert.EndsWith("1 of 3 members are responding.", lines[0], StringComparison.Ordinal);
        Assert.DoesNotContain(lines, IsQuorumWarning);
        Assert.True(ClusterDtoMapper.BuildReplicationStatus(session, tick, N1).QuorumAvailable);
        var blockers = StopSafety.FindBlockers(StopSafety.GetStatuses(session, tick.Head), session.Now);
        Assert.Equal(2, blockers.Count(blocker => blocker.Kind == StopBlockerKind.NotResponding));
    }

    [Slow]
    [Fact]
    public async Task Members_that_the_failure_detector_marks_as_down_lose_the_quorum()
    {
        var gossip = DefaultNodeOptions.Gossip! with { DownAfter = TimeSpan.FromMilliseconds(500) };
        await using var cluster = new LiveClusterHarness(DefaultNodeOptions with { Gossip = gossip }, FastLiveOptions);
        var session = cluster[N1];
        await cluster.WaitUntilAsync(N1, _ => session.GetNodeStatus(N1) is { } own
            && own.Membership.Members.Count(member => member.Status == PeerStatus.Up) == 3);

        cluster.Network.Isolate(N1);
        var tick = await cluster.WaitUntilAsync(N1, now => CountMembers(now.Head, NodeCondition.Down) == 2);

        Assert.Contains(ClusterStatusText.GetLines(session, tick.Head, N1), IsQuorumWarning);
        Assert.False(ClusterDtoMapper.BuildReplicationStatus(session, tick, N1).QuorumAvailable);
    }

    private static int CountMembers(ClusterSnapshot cluster, NodeCondition condition) =>
        cluster.Nodes.Values.Count(node => node.Condition == condition);

    private static bool IsQuorumWarning(string line) => line.StartsWith("Too few members", StringComparison.Ordinal);
}
