using DynamoKv.Engine.Node.Reaping;
using DynamoKv.Web.Sessions.Monitoring;
using static DynamoKv.Tests.Sessions.Monitoring.NodeSnapshotFactory;

namespace DynamoKv.Tests.Sessions.Monitoring;

/// <summary>Tests what the status says about full members that refuse deletes or have stopped.</summary>
public sealed class FullDiskTextTests
{
    private static readonly NodeOptions Options = NodeOptions.AllFeatures with { Quorum = new Quorum(3, 2, 2) };

    [Fact]
    public void Says_nothing_while_deletes_work_and_no_silent_member_was_full() =>
        Assert.Empty(Describe(Member(NodeA, ReserveLevel.InUse), Member(NodeB), null));

    [Fact]
    public void Members_at_the_same_level_share_a_line()
    {
        var lines = Describe(
            Member(NodeA, ReserveLevel.Low), Member(NodeB, ReserveLevel.Low), Member(NodeC, ReserveLevel.Exhausted));

        Assert.Equal(3, lines.Count);
        Assert.Matches("a, b are full.* coordinate no deletes", lines[0]);
        Assert.Matches("c is full.* even from other members", lines[1]);
        Assert.StartsWith("To make space on a, b, c, delete large values", lines[2], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(5, true, true)]
    [InlineData(0, true, false)]
    [InlineData(5, false, false)]
    public void Advises_waiting_only_for_tombstones_that_can_be_reaped(int tombstones, bool allRespond, bool waits)
    {
        var full = Member(NodeA, ReserveLevel.Low) with { Store = new StoreStatistics(9, tombstones, 0, 0) };

        var lines = Describe(full, Member(NodeB), allRespond ? Member(NodeC) : null);

        Assert.Equal(waits, Mentions(lines, "wait for reaping"));
    }

    [Fact]
    public void Advises_a_rebuild_only_if_the_other_members_form_a_write_quorum()
    {
        var full = Member(NodeA, ReserveLevel.Exhausted);

        Assert.True(Mentions(Describe(full, Member(NodeB), Member(NodeC)), "rebuild a."));
        Assert.False(Mentions(Describe(full, Member(NodeB, ReserveLevel.Exhausted), Member(NodeC)), "rebuild"));
        Assert.False(Mentions(Describe(full, Member(NodeB), null), "rebuild"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Stopped_member_holds_up_reaping_only_if_it_has_missed_a_vote(bool hasMissedVote)
    {
        var missed = new ReapBlockers([NodeC], Instant.Zero);
        var proposer = Member(NodeB) with { Reaping = hasMissedVote ? missed : null };

        var lines = Describe(Member(NodeA), proposer, null, FullDiskOutage.WasFull);

        Assert.Equal("The disk of c was full when it last responded.", lines[0]);
        Assert.Equal(hasMissedVote, Mentions(lines, "c is holding up tombstone reaping"));
    }

    private static bool Mentions(List<string> lines, string text) =>
        lines.Exists(line => line.Contains(text, StringComparison.Ordinal));

    private static NodeSnapshot Member(NodeId node, ReserveLevel level = ReserveLevel.Unused) =>
        CreateSnapshot() with { Self = node, ReserveLevel = level, Placement = null };

    private static List<string> Describe(
        NodeSnapshot a, NodeSnapshot b, NodeSnapshot? c, FullDiskOutage outage = FullDiskOutage.None)
    {
        var statuses = new Dictionary<NodeId, NodeSnapshot?> { [NodeA] = a, [NodeB] = b, [NodeC] = c };
        return new FullDiskText(statuses, _ => outage, Options).GetLines();
    }
}
