using DynamoKv.Engine.Node.MembershipChanges;
using DynamoKv.Engine.Node.Transfers;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Serialization;
using static DynamoKv.Tests.Sessions.Monitoring.NodeSnapshotFactory;

namespace DynamoKv.Tests.Sessions.Monitoring;

/// <summary>Tests the lines about orphaned rows, on status that has passed through the members' format.</summary>
public sealed class OrphanedRowWarningTests
{
    private static readonly OrphanedRowStatus Idle = new([], 0);

    [Fact]
    public void A_leave_names_only_the_owners_that_it_waits_for() => Assert.StartsWith(
        "The leave of a is waiting for c to store",
        Assert.Single(OrphanedRowWarnings.Describe([Report(NodeA, new([NodeC], 0)), Report(NodeB, Idle), Report(NodeC, Idle)])),
        StringComparison.Ordinal);

    [Fact]
    public void Rejected_rows_are_reported() => Assert.Matches(
        "^a keeps 3 orphaned rows .* possibly deleted",
        Assert.Single(OrphanedRowWarnings.Describe([Report(NodeA, new([], 3))])));

    [Theory]
    [InlineData(MemberPhase.Joined, true)]
    [InlineData(MemberPhase.Leaving, false)]
    public void A_silent_owner_that_was_ready_is_awaited_while_it_stays(MemberPhase phase, bool isAwaited)
    {
        var members = CreateSnapshot(
            (NodeA, PeerStatus.Up, MemberPhase.Leaving), (NodeB, PeerStatus.Down, phase),
            (NodeC, PeerStatus.Up, MemberPhase.Joined)).Membership.Members;
        var wait = new ChangeWait
        {
            Unready = [NodeA],
            Silent = [NodeB],
            Forgotten = [],
            HintsGivenUp = [],
            NeededForOrphans = [NodeB],
            AwaitsLeavingMembers = true,
        };

        var awaited = wait.FindAwaited(MembershipView.Of(members.Select(member => member.Record)), plan: null);

        Assert.Equal(isAwaited, awaited.Contains(new(NodeB, WaitReason.HasNotConfirmed)));
    }

    private static NodeSnapshot Report(NodeId node, OrphanedRowStatus? orphans)
    {
        var transfers = TransferSnapshot.None with { Orphans = orphans };
        var status = CreateSnapshot() with { Self = node, Transfers = transfers };
        var json = LiveJson.Serialize(MemberReport.FromSnapshot(status, Instant.Zero, error: null));
        return LiveJson.Deserialize<MemberReport>(json).Said;
    }
}
