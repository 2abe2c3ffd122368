using DynamoKv.Engine.Node.Transfers;
using static DynamoKv.Tests.Node.Transfers.TransferTestCluster;

namespace DynamoKv.Tests.Node.Transfers;

/// <summary>Tests when a leaving member may consider its orphaned rows handed off.</summary>
public sealed class OrphanedRowHandoffTests : IDisposable
{
    private const ProtocolFeatures Current = ProtocolFeatures.ReplicaRebuild | ProtocolFeatures.SafeHints;

    private static readonly NodeId Leaving = ToNodeId('E');

    private readonly TransferTestCluster _cluster = new(
        "ABCDE", new TransferOptions { BatchKeys = 2, KeysPerSecond = 2 },
        new ReapingOptions { Grace = TimeSpan.FromSeconds(90) });

    private readonly Key[] _orphans;

    public OrphanedRowHandoffTests()
    {
        "ABCDE".Select(ToNodeId).ToList().ForEach(node => Restart(node, Current));
        _orphans = [.. Enumerable.Range(0, 100).Select(CreateKey).Where(IsOrphaned).Take(6)];
    }

    private bool IsDone => _cluster.GetScope(Leaving).Roles.HasHandedOffOrphans;

    private OrphanedRowStatus Status => _cluster.GetTransferSnapshot(Leaving).Orphans!;

    private NodeId Owner => _cluster.GetReplicas(_orphans[0])[0];

    public void Dispose() => _cluster.Dispose();

    [Fact]
    public void The_rows_reach_every_owner_and_stay_on_the_leaving_member()
    {
        Leave(_orphans);

        AssertHandedOff(_orphans);
        Assert.Equal(_orphans, _cluster.GetStoredKeys(Leaving));
        Assert.Equal(0, Status.RejectedCount);
    }

    [Fact]
    public void The_rate_limit_covers_every_copy()
    {
        Leave(_orphans);

        AssertHandedOff(_orphans);
        Assert.InRange(_cluster.Now.SinceStart.TotalSeconds, 6, 7); // Two pages of six copies precede the last page.
    }

    [Fact]
    public void A_scan_without_orphans_takes_no_time_and_needs_no_peer()
    {
        _cluster.Populate(200);
        "ABCD".Select(ToNodeId).ToList().ForEach(node => Restart(node, ProtocolFeatures.None));
        Leave();
        Assert.False(IsDone);

        _cluster.RunFor(0);

        Assert.True(IsDone);
    }

    [Fact]
    public void A_silent_owner_is_awaited_by_name()
    {
        _cluster.Kill(Owner.Value[0]);
        Leave(_orphans);
        AssertWaitsForOwner();

        _cluster.Restart(Owner);

        AssertHandedOff(_orphans);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_full_disk_is_not_a_rejection(bool isDistrusted)
    {
        // The value is past the grace period only if its sender is trusted.
        _cluster.RunFor(isDistrusted ? 0 : 91).SetDiskFull(Owner, true);
        Leave(_orphans, isDistrusted);
        AssertWaitsForOwner();

        _cluster.SetDiskFull(Owner, false);

        AssertHandedOff(_orphans);
    }

    // Without the features, a node accepts no orphaned rows during a change.
    [Fact]
    public void An_owner_that_accepts_no_orphaned_rows_is_awaited_until_it_does()
    {
        Restart(Owner, ProtocolFeatures.None);
        Leave(_orphans);
        AssertWaitsForOwner();
        Assert.Null(_cluster.GetTransferSnapshot(Owner).Orphans);

        Restart(Owner, Current);

        AssertHandedOff(_orphans);
    }

    [Fact]
    public void Rows_that_may_have_been_deleted_are_kept_and_reported_after_the_removal()
    {
        _cluster.RunFor(91).WriteToStore(Owner, _orphans[0], CreateVersions("value"));
        Leave(_orphans, isDistrusted: true);
        Assert.True(_cluster.RunUntil(() => IsDone));
        Assert.Equal(5, Status.RejectedCount); // An owner has the first row.

        _cluster.SetPlacement(new(_cluster.Placement.Next!, null, Epoch: 9) { Former = [Leaving] }).RunFor(30);

        Assert.Equal(5, Status.RejectedCount);
        Assert.Equal(_orphans, _cluster.GetStoredKeys(Leaving));
        Assert.DoesNotContain(_orphans[1..], key => _cluster.GetReplicas(key).Any(node => Holds(node, key)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_count_of_kept_rows_survives_a_restart(bool alsoRestartsBeforeRemoval)
    {
        LeaveWithRejectedRows();
        if (alsoRestartsBeforeRemoval)
        {
            _cluster.Restart(Leaving);
        }

        _cluster.SetPlacement(new(_cluster.Placement.Next!, null, Epoch: 9) { Former = [Leaving] });
        Assert.Equal(_orphans.Length, Status.RejectedCount);
        _cluster.Restart(Leaving);

        Assert.Equal(_orphans.Length, Status.RejectedCount);
    }

    [Fact]
    public void A_canceled_leave_discards_the_count_of_kept_rows()
    {
        LeaveWithRejectedRows();
        var (ring, next) = (_cluster.Placement.Current, _cluster.Placement.Next!);

        _cluster.SetPlacement(new(ring, null, Epoch: 8));
        _cluster.SetPlacement(new(next, null, Epoch: 9) { Former = [Leaving] });

        Assert.Equal(0, Status.RejectedCount);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_row_that_arrives_behind_the_scan_is_handed_off(bool hasScanEnded)
    {
        Leave(_orphans[1..]);
        Assert.True(_cluster.RunUntil(() => hasScanEnded ? IsDone : IsOnAllOwners(_orphans[1])));

        var repair = new Message.ReadRepair(new(Owner, 1), _orphans[0], CreateVersions("late"), IntendedFor: null);
        _cluster.Deliver(Leaving, repair);

        AssertHandedOff(_orphans);
    }

    [Fact]
    public void A_row_that_is_removed_while_it_waits_is_not_sent()
    {
        _cluster.Kill(Owner.Value[0]);
        Leave(_orphans[..1]);
        AssertWaitsForOwner();

        _cluster.WriteToStore(Leaving, _orphans[0], SiblingSet.Empty);
        _cluster.Restart(Owner);

        Assert.True(_cluster.RunUntil(() => IsDone));
        Assert.False(Holds(Owner, _orphans[0]));
    }

    [Fact]
    public void A_scan_that_may_have_skipped_a_corrupt_row_is_repeated()
    {
        _cluster.GetStore(Leaving).CorruptRowCount = 1;
        Leave(_orphans[1..]);
        Assert.False(_cluster.RunUntil(() => IsDone, seconds: 30));

        _cluster.WriteToStore(Leaving, _orphans[0], CreateVersions("repaired"));
        _cluster.GetStore(Leaving).CorruptRowCount = 0;

        AssertHandedOff(_orphans);
    }

    [Fact]
    public void An_amended_change_needs_the_confirmations_of_its_own_owners()
    {
        Leave(_orphans);
        AssertHandedOff(_orphans);

        _cluster.StartRingChange(ring => ring.Leave(Leaving).Leave(Owner));

        AssertHandedOff(_orphans);
    }

    private bool IsOrphaned(Key key) => !_cluster.GetReplicas(key).Contains(Leaving);

    private bool Holds(NodeId node, Key key) => _cluster.GetStoredVersions(node, key).HasLiveValue;

    private bool IsOnAllOwners(Key key) => _cluster.GetNextReplicas(key).All(node => Holds(node, key));

    private void Restart(NodeId node, ProtocolFeatures features)
    {
        _cluster.Features = features;
        _cluster.Restart(node);
    }

    private void Leave(Key[]? orphans = null, bool isDistrusted = false)
    {
        Array.ForEach(orphans ?? [], key => _cluster.WriteToStore(Leaving, key, CreateVersions("value")));
        var ring = _cluster.Placement.Current;
        _cluster.SetPlacement(
            new(ring, ring.Leave(Leaving), Epoch: 2) { RejoinedMembers = isDistrusted ? [Leaving] : [] });
    }

    private void LeaveWithRejectedRows()
    {
        _cluster.RunFor(91);
        Leave(_orphans, isDistrusted: true);
        Assert.True(_cluster.RunUntil(() => IsDone));
    }

    private void AssertWaitsForOwner()
    {
        Assert.False(_cluster.RunUntil(() => IsDone, seconds: 30));
        Assert.Equal([Owner], Status.WaitingFor);
        Assert.Equal(0, Status.RejectedCount);
    }

    private void AssertHandedOff(Key[] keys)
    {
        Assert.True(_cluster.RunUntil(() => IsDone));
        Assert.All(keys, key => Assert.True(IsOnAllOwners(key)));
    }
}
