using DynamoKv.Engine.Projections;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.UI.Views.Gossip;
using DynamoKv.Web.UI.Views.Ring;
using static DynamoKv.Tests.Sessions.Monitoring.NodeSnapshotFactory;

namespace DynamoKv.Tests.UI.Views.Gossip;

/// <summary>Tests that the ring, the dashboard's gossip grid and a node's details count the same suspicions.</summary>
public sealed class SuspicionCountTests : ComponentTestBase
{
    [Theory]
    [InlineData(PeerStatus.Suspect, "Two of two nodes suspect c.")]
    [InlineData(PeerStatus.Down, "Two of two nodes have marked c as down.")]
    public void A_real_member_that_only_misses_heartbeats_is_counted(PeerStatus status, string summary)
    {
        PeerAssessment late = new(NodeC, status, MemberPhase.Joined);
        var empty = ClusterSnapshot.Before([]);
        WorldEvent.MemberTold[] reports =
        [
            new(NodeA, 1, Instant.Zero, 0, [], [NodeC]) { Peers = [late] },
            new(NodeB, 1, Instant.Zero, 0, [], []) { Peers = [late] },
            new(NodeC, 1, Instant.Zero, 0, [], []),
        ];
        var cluster = empty with
        {
            Nodes = reports.Aggregate(empty.Nodes, (nodes, one) => LiveEventReducer.Apply(nodes, one, Instant.Zero)),
        };

        Assert.Equal(summary, GossipGrid.Create(Harness.Main, cluster).Summary);
        Assert.Equal("suspected by 2 of 2", Assert.Single(NodeTag.GetLines(NodeC, cluster)));
        Assert.Contains(
            "is suspected by a, b of", NodeHealthSummary.Describe(Harness.Main, cluster, NodeC, null, Instant.Zero),
            StringComparison.Ordinal);
        Assert.Equal(status == PeerStatus.Down, cluster.Nodes[NodeB].AvoidedPeers.Contains(NodeC));
    }

    [Fact]
    [Slow]
    public void The_ring_agrees_with_the_grid_while_a_crash_is_detected_after_a_leave()
    {
        var (cluster, crashed) = (StartCluster(5), new NodeId("C"));
        cluster.Advance(5);
        cluster.Apply(new LeaveAction(new NodeId("E")));
        cluster.Advance(60);
        cluster.Crash(crashed.Value);
        HashSet<GossipState> seen = [];

        for (var second = 0; second < 30; second++)
        {
            cluster.Advance(1);
            var head = cluster.Session.Current.Head;
            var grid = GossipGrid.Create(cluster.Session, head);
            var column = grid.GetColumn(grid.Rows.TakeWhile(row => row.Node != crashed).Count()).ToArray();
            var count = column.Count(state => state is GossipState.Suspected or GossipState.Down);

            Assert.Equal(3, column.Length);
            Assert.Equal(
                count == 0 ? null : $"suspected by {count} of 3", NodeTag.GetLines(crashed, head).SingleOrDefault());
            seen.UnionWith(column);
        }

        Assert.Contains(GossipState.Suspected, seen);
        Assert.Contains(GossipState.Down, seen);
    }
}
