// Tests heartbeats that are relayed by other nodes, including old heartbeats from dead members.
using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Tests.Node.Gossiping;

public sealed class IndirectHeartbeatTests : IDisposable
{
    private static readonly NodeId A = new("A"), B = new("B"), C = new("C");

    private readonly TestCluster _cluster = new(3, new NodeOptions { Gossip = new GossipOptions() });

    public void Dispose() => _cluster.Dispose();

    [Fact]
    public void Old_heartbeat_of_a_dead_member_does_not_count_as_recent_after_a_restart()
    {
        AdvanceTime(seconds: 5);
        _cluster.DeadNodes.Add(C);
        AdvanceTime(seconds: 60);
        _cluster.Restart(A);

        AdvanceTime(seconds: 3);
        Assert.True(GetMemberAsSeenByA(C).Heartbeat > 0);
        Assert.Null(GetMemberAsSeenByA(C).LastHeard);
        Assert.NotNull(GetMemberAsSeenByA(B).LastHeard);

        AdvanceTime(seconds: 60);
        Assert.Equal((PeerStatus.Down, null), (GetMemberAsSeenByA(C).Status, GetMemberAsSeenByA(C).LastHeard));
    }

    [Fact]
    public void Member_stays_up_when_its_heartbeats_arrive_only_through_other_nodes()
    {
        for (var second = 0; second < 10; second++)
        {
            _cluster.AdvanceTime(TimeSpan.FromSeconds(1));
            _cluster.InFlightMessages.RemoveAll(sent => sent.Sender != B && sent.Receiver != B);
            _cluster.Deliver();
        }

        Assert.Equal(PeerStatus.Up, GetMemberAsSeenByA(C).Status);
        Assert.NotNull(GetMemberAsSeenByA(C).LastHeard);
    }

    private void AdvanceTime(int seconds) => _cluster.AdvanceTime(TimeSpan.FromSeconds(seconds), deliverMessages: true);

    private MemberView GetMemberAsSeenByA(NodeId member) => _cluster.Snapshot(A).Membership.Members.Single(view => view.Record.Id == member);
}
