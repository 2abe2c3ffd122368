// Tests that the first snapshot after an idle period reflects the current cluster state.
using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Engine.Projections;
using DynamoKv.Tests.Hosting;
using DynamoKv.Web.Live;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.Live;

public sealed class IdleLiveSessionTests
{
    // With these options, a refresh waits only for members that gossip reports as up.
    private static readonly LiveOptions NoWaitOptions = FastLiveOptions with { MemberWaitTimeout = TimeSpan.Zero, UnresponsiveSkipTime = TimeSpan.Zero };

    [Fact]
    public async Task A_member_that_was_never_polled_uses_its_gossip_status()
    {
        await using var cluster = new LiveClusterHarness(NoWaitOptions);
        await WaitForHeartbeatAsync(cluster);
        cluster.Network.DelayRpcs(N3, () => WaitForHeartbeatAsync(cluster)); // Delay the member's response by one gossip round.

        Assert.Equal(NodeCondition.Up, await RefreshAndGetConditionAsync(cluster));
    }

    [Fact]
    public async Task A_member_that_recovered_during_an_idle_period_is_shown_as_up()
    {
        await using var cluster = new LiveClusterHarness(NoWaitOptions);
        cluster.Network.Isolate(N3);
        await cluster.WaitUntilAsync(N1, _ => cluster[N1].ReadLog(1, int.MaxValue).Any(entry => entry.What is WorldEvent.MemberSilent));
        cluster.Network.Reconnect(N3);
        await WaitForHeartbeatAsync(cluster);
        cluster.Network.DelayRpcs(N3, () => WaitForHeartbeatAsync(cluster));

        Assert.Equal(NodeCondition.Up, await RefreshAndGetConditionAsync(cluster));
    }

    [Slow]
    [Fact]
    public async Task A_member_that_froze_during_an_idle_period_is_shown_as_down()
    {
        var fastDetection = DefaultNodeOptions with { Gossip = DefaultNodeOptions.Gossip! with { DownAfter = TimeSpan.FromMilliseconds(300) } };
        var options = NoWaitOptions with { RequestTimeout = 2 * Eventually.Timeout }; // A refresh must not wait for the poll.
        await using var cluster = new LiveClusterHarness(fastDetection, options);
        await WaitForHeartbeatAsync(cluster);
        await cluster.WaitUntilAsync(N1, _ => cluster[N1].GetNodeStatus(N3) is not null);
        cluster.Network.DelayRpcs(N3, () => new TaskCompletionSource().Task);
        cluster.Network.Isolate(N3);
        await WaitForGossipAsync(cluster, view => view.Status == PeerStatus.Down);

        Assert.Equal(NodeCondition.Down, await RefreshAndGetConditionAsync(cluster));
        Assert.Null(cluster[N1].GetNodeStatus(N3));
    }

    [Fact]
    public async Task A_member_that_restarted_during_an_idle_period_shows_its_new_incarnation()
    {
        await using var cluster = new LiveClusterHarness(NoWaitOptions);
        await cluster.WaitUntilAsync(N1, _ => cluster[N1].GetNodeStatus(N3) is not null);
        var before = cluster[N1].GetNodeStatus(N3)!.Incarnation;
        await cluster.WipeAndRestartAsync(N3);
        await WaitForGossipAsync(cluster, view => view.Status == PeerStatus.Up && view.Life > before);
        cluster.Network.DelayRpcs(N3, () => WaitForHeartbeatAsync(cluster));

        await WithTimeout(cluster[N1].RefreshAsync(CancellationToken.None));

        Assert.True(cluster[N1].GetNodeStatus(N3)?.Incarnation > before);
    }

    [Fact]
    public async Task A_poll_pending_from_before_a_restart_does_not_block_a_new_poll()
    {
        await using var cluster = new LiveClusterHarness(NoWaitOptions);
        await cluster.WaitUntilAsync(N1, _ => cluster[N1].GetNodeStatus(N3) is not null);
        var before = cluster[N1].GetNodeStatus(N3)!.Incarnation;
        var polled = new TaskCompletionSource();
        cluster.Network.DelayRpcs(N3, () =>
        {
            polled.TrySetResult();
            return new TaskCompletionSource().Task;
        });
        await cluster.WaitUntilAsync(N1, _ => polled.Task.IsCompleted);
        await cluster.WipeAndRestartAsync(N3);
        await WaitForGossipAsync(cluster, view => view.Status == PeerStatus.Up && view.Life > before);
        cluster.Network.DelayRpcs(N3, () => Task.CompletedTask);

        Assert.Equal(NodeCondition.Up, await RefreshAndGetConditionAsync(cluster));
        Assert.True(cluster[N1].GetNodeStatus(N3)?.Incarnation > before);
    }

    private static async Task<NodeCondition> RefreshAndGetConditionAsync(LiveClusterHarness cluster)
    {
        await WithTimeout(cluster[N1].RefreshAsync(CancellationToken.None));
        return cluster[N1].Current.Head.Nodes[N3].Condition;
    }

    private static Task WaitForHeartbeatAsync(LiveClusterHarness cluster)
    {
        var since = cluster[N1].Now;
        return WaitForGossipAsync(cluster, view => view.Status == PeerStatus.Up && view.LastHeard > since);
    }

    // Polls n1's gossip view of n3 directly, so that the session stays idle.
    private static Task WaitForGossipAsync(LiveClusterHarness cluster, Func<MemberView, bool> condition) => NodeHostHelpers.WaitUntilAsync(
        () => cluster.GetHost(N1).LookAsync(
            node => node.Snapshot().Membership.Members.Any(view => view.Record.Id == N3 && condition(view)), CancellationToken.None),
        "gossip reports the expected state of n3");
}
