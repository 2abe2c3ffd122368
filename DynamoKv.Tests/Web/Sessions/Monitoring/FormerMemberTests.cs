using DynamoKv.Engine.Projections;
using DynamoKv.Web.Hosting.Telemetry;
using DynamoKv.Web.Sessions.Monitoring;
using static DynamoKv.Tests.Sessions.Monitoring.NodeSnapshotFactory;

namespace DynamoKv.Tests.Sessions.Monitoring;

/// <summary>Tests that a removed member is excluded from health messages and peer metrics.</summary>
public sealed class FormerMemberTests
{
    [Theory]
    [InlineData(MemberPhase.Joined, "cannot reach b", 1)]
    [InlineData(MemberPhase.Removed, "is healthy", 0)]
    public void Unreachable_peer_is_reported_only_while_it_is_a_member(MemberPhase phase, string sentence, int peers)
    {
        var snapshot = CreateSnapshot((NodeB, PeerStatus.Down, phase));
        var node = new NodeView(NodeA, NodeCondition.Up, 1, Instant.Zero, ImmutableSortedDictionary<Key, SiblingSet>.Empty, [NodeB]);

        Assert.Contains(sentence, NodeHealthSummary.Describe(node, snapshot, Instant.Zero), StringComparison.Ordinal);
        Assert.Equal(peers, NodeMetrics.MeasurePeerStates(snapshot).Count(measured => measured.Value == 1));
    }
}
