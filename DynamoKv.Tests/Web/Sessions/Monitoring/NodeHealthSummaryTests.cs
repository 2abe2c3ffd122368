// Tests a node's health message, which must report any unreachable peers.
using DynamoKv.Engine.Projections;
using DynamoKv.Web.Sessions.Monitoring;
using static DynamoKv.Tests.Sessions.Monitoring.NodeSnapshotFactory;

namespace DynamoKv.Tests.Sessions.Monitoring;

public sealed class NodeHealthSummaryTests
{
    private const string TooFewMembersMessage = "Too few members are reachable for reads and writes with the default quorums (R = 2, W = 2).";

    private static readonly NodeView RunningNode =
        new(NodeA, NodeCondition.Up, 1, null, ImmutableSortedDictionary<Key, SiblingSet>.Empty, []);

    [Theory]
    [InlineData(PeerStatus.Up, "a is healthy (0 keys).")]
    [InlineData(PeerStatus.Suspect, "a is up (0 keys). It cannot reach b.")]
    [InlineData(PeerStatus.Down, "a is up (0 keys). It cannot reach b.")]
    [InlineData(PeerStatus.Unknown, "a is up (0 keys). It has had no contact with b yet.")]
    public void Health_message_reflects_the_failure_detector_status(PeerStatus status, string sentence) =>
        Assert.Equal(sentence, NodeHealthSummary.Describe(RunningNode, CreateSnapshot((NodeB, status, MemberPhase.Joined)), Instant.Zero));

    [Fact]
    public void Health_message_names_an_unresponsive_peer_before_it_is_suspected() =>
        Assert.Equal(
            "a is up (0 keys). It is waiting for a response from b.",
            NodeHealthSummary.Describe(RunningNode, CreateSnapshot((NodeB, PeerStatus.Up, MemberPhase.Joined)), Instant.Zero, NodeB));

    [Fact]
    public void Node_suspected_by_a_peer_is_not_reported_as_healthy()
    {
        using var bench = new SessionTestHarness();
        var cluster = ClusterSnapshot.Before([NodeA, NodeB]);
        cluster = cluster with { Nodes = cluster.Nodes.SetItem(NodeA, RunningNode).SetItem(NodeB, RunningNode with { Id = NodeB, Suspects = [NodeA] }) };

        Assert.Equal("a is up (0 keys). It is suspected by b of being down.", NodeHealthSummary.Describe(bench.Main, cluster, NodeA, null, Instant.Zero));
    }

    [Fact]
    public void Health_message_reports_that_the_node_has_left_the_cluster() => Assert.Contains(
        "has left the cluster",
        NodeHealthSummary.Describe(RunningNode, CreateSnapshot((NodeA, PeerStatus.Up, MemberPhase.Removed), (NodeB, PeerStatus.Up, MemberPhase.Joined)), Instant.Zero),
        StringComparison.Ordinal);

    [Theory]
    [InlineData(3, 3, null)]
    [InlineData(2, 3, null)]
    [InlineData(1, 3, TooFewMembersMessage)]
    [InlineData(1, 1, null)]
    [InlineData(1, 2, TooFewMembersMessage)]
    public void Warns_when_too_few_members_are_reachable_for_the_default_quorums(int alive, int members, string? sentence) =>
        Assert.Equal(sentence, DescribeShortfall(Quorum.Default, alive, members)?.Split("itself. ")[1]);

    [Theory]
    [InlineData(PeerStatus.Up, null)]
    [InlineData(PeerStatus.Suspect, null)]
    [InlineData(PeerStatus.Down, "a can reach 1 of 3 members, including itself. " + TooFewMembersMessage)]
    [InlineData(PeerStatus.Unknown, "a can reach 1 of 3 members, including itself. " + TooFewMembersMessage)]
    public void Quorum_warning_treats_down_and_unknown_peers_as_unreachable(PeerStatus others, string? sentence) =>
        Assert.Equal(sentence, DescribeShortfall(CreateSnapshot((NodeB, others, MemberPhase.Joined), (NodeC, others, MemberPhase.Joined))));

    [Fact]
    public void Quorum_warning_treats_peers_that_missed_responses_as_unreachable() => Assert.Equal(
        "a can reach 1 of 3 members, including itself. " + TooFewMembersMessage,
        DescribeShortfall(
            CreateSnapshot(
                (NodeB, PeerStatus.Suspect, MemberPhase.Joined),
                (NodeC, PeerStatus.Suspect, MemberPhase.Joined)) with
            { Suspects = [NodeB, NodeC] }));

    [Theory]
    [InlineData(PeerStatus.Up, "a, b, c")]
    [InlineData(PeerStatus.Suspect, "c")]
    [InlineData(PeerStatus.Down, "c")]
    public void Blocked_membership_change_is_attributed_to_the_unreachable_member(PeerStatus last, string named)
    {
        var snapshot = CreateSnapshot((NodeB, PeerStatus.Up, MemberPhase.Joined), (NodeC, last, MemberPhase.Joined));

        var waiting = Assert.Single(PendingClusterTask.FromSnapshot(snapshot with { Membership = snapshot.Membership with { WaitingFor = [NodeA, NodeB, NodeC] } }));

        Assert.Equal(named, string.Join(", ", waiting.WaitingFor));
    }

    [Fact]
    public void Quorum_warning_distinguishes_reads_from_writes()
    {
        Assert.Matches(@"for reads with .*\(R = 3\)", DescribeShortfall(new Quorum(3, 3, 1), 2, 3));
        Assert.Matches(@"for writes with .*\(W = 3\)", DescribeShortfall(new Quorum(3, 1, 3), 2, 3));
    }

    [Fact]
    public void Rebuilding_members_are_listed_in_a_single_warning() => Assert.Matches(
        "^a, b are rebuilding.*Do not wipe", NodeHealthSummary.FormatRebuildWarning([NodeA, NodeB]));

    private static string? DescribeShortfall(NodeSnapshot node) =>
        QuorumShortfall.Describe(node, new(NodeOptions.AllFeatures, ProtocolProfile.Production));

    private static string? DescribeShortfall(Quorum quorum, int alive, int members)
    {
        var node = CreateSnapshot(
        [
            .. new[] { NodeA, NodeB, NodeC }.Take(members)
                .Select((id, index) => (id, index < alive ? PeerStatus.Up : PeerStatus.Down, MemberPhase.Joined)),
        ]);
        return DescribeShortfall(node with { Placement = node.Placement! with { Quorum = quorum } });
    }
}
