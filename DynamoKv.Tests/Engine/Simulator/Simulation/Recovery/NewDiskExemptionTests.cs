using DynamoKv.Engine.Node.Rollback;

namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Tests that a new disk is not mistaken for an old copy, and that its own old copies are.</summary>
public sealed class NewDiskExemptionTests
{
    private const string Snapshot = "snapshot";

    private static readonly NodeId A = new("A"), B = new("B"), C = new("C");
    private static readonly Scenario ThreeMembers = RecoveryTrial.CreateScenario(3, Quorum.Default, seed: 5);
    private static readonly NodeOptions TwoReplicas = ThreeMembers.Node with { Quorum = new(2, 1, 2) };

    [Theory]
    [InlineData(true)]
    [InlineData(false)] // The disk refuses metadata too.
    public void Restore_survives_restarts_on_a_full_disk(bool hasReserve)
    {
        var features = ProtocolProfile.Production.Features & ~(hasReserve ? 0 : ProtocolFeatures.DiskReserve);
        using var cluster = new BackedUpCluster(ThreeMembers with { Profile = new(features) });
        var (keys, backup) = BackUpAndLoseKeys(cluster);

        cluster.Run.Apply(new FullDiskAction("full", C));
        RestoreBesideNewDisk(cluster, backup);
        cluster.Restart(C, CrashLoss.Unsynced);
        cluster.Run.RunFor(1_000);
        cluster.Run.Apply(new HealAction("full"));
        cluster.Run.RunFor(1_000);
        cluster.Restart(C, CrashLoss.Unsynced);
        cluster.Run.Apply(new RestartAction(A));

        AssertReadable(cluster, keys, keys);
        AssertNeverAudited(cluster);
    }

    [Theory]
    [InlineData(-60)]
    [InlineData(0)]
    [InlineData(60)]
    public void Snapshot_of_a_new_disk_is_audited_whatever_the_clock_of_its_first_start(int offsetSeconds)
    {
        using var cluster = new BackedUpCluster(ThreeMembers);
        var (keys, backup) = BackUpAndLoseKeys(cluster, seconds: 60);
        cluster.Run.Apply(new ClockAction("clock", C, TimeSpan.FromSeconds(offsetSeconds)));
        RestoreBesideNewDisk(cluster, backup);
        cluster.Run.Apply(new RollbackAction(Snapshot, C));
        cluster.Run.Apply(new RestartAction(A));
        AssertReadable(cluster, keys, keys);
        cluster.Run.Apply(new HealAction("clock"));
        cluster.Restart(C, CrashLoss.Memory);
        Assert.True(cluster.Settle());
        cluster.DeleteAndReap(keys);

        cluster.ReturnToSnapshot(C, Snapshot);

        AssertReadable(cluster, keys, expected: []);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Snapshot_of_a_new_disk_is_audited_after_a_later_disk(bool rejoins)
    {
        using var cluster = new BackedUpCluster(ThreeMembers);
        var (keys, backup) = BackUpAndLoseKeys(cluster);
        RestoreBesideNewDisk(cluster, backup);
        cluster.Run.Apply(new RollbackAction(Snapshot, C));
        cluster.Run.Apply(new CrashAction(C, CrashLoss.Disk));
        cluster.Run.Apply(new RestartAction(A));
        cluster.Run.Apply(new RestartAction(C));
        if (rejoins)
        {
            cluster.Forget(C, CrashLoss.Disk);
            cluster.Run.Apply(new RestartAction(C));
            cluster.Join(C);
        }

        Assert.True(cluster.Settle());
        cluster.DeleteAndReap(cluster.FindReadable(keys));

        cluster.ReturnToSnapshot(C, Snapshot);

        AssertReadable(cluster, keys, expected: []);
    }

    [Fact]
    public void Restored_disk_that_met_only_new_disks_is_audited_when_it_rejoins()
    {
        using var cluster = new BackedUpCluster(ThreeMembers);
        var (keys, backup) = BackUpAndLoseKeys(cluster);
        RestoreBesideNewDisk(cluster, backup);
        cluster.Run.Apply(new PauseAction(C));
        cluster.Run.Apply(new RestartAction(A));
        cluster.Forget(C, CrashLoss.Memory);
        cluster.DeleteAndReap(cluster.FindReadable(keys));

        cluster.Join(C);
        cluster.Run.Apply(new RestartAction(C));

        AssertReadable(cluster, keys, expected: []);
        Assert.Equal(keys.Count, cluster.Run.SetAsideRows(C).Count);
    }

    [Fact]
    public void Restore_survives_contact_with_the_new_disk_of_a_member_that_once_rejoined()
    {
        using var cluster = new BackedUpCluster(ThreeMembers);
        cluster.Forget(B, CrashLoss.Disk);
        cluster.Run.Apply(new RestartAction(B));
        cluster.Join(B);
        Assert.True(cluster.Settle());
        var (keys, backup) = BackUpAndLoseKeys(cluster);

        RestoreBesideNewDisk(cluster, backup);
        cluster.Run.Apply(new RestartAction(A));

        AssertReadable(cluster, keys, keys);
        AssertNeverAudited(cluster);
    }

    [Fact]
    public void Restore_survives_the_leave_of_a_member_that_once_rejoined()
    {
        using var cluster = new BackedUpCluster(ThreeMembers with { Node = TwoReplicas });
        cluster.Forget(C, CrashLoss.Disk);
        cluster.Run.Apply(new RestartAction(C));
        cluster.Join(C);
        Assert.True(cluster.Settle());
        var keys = cluster.Write("key", 12);
        var restored = cluster.FindStored(C, keys);
        var backup = cluster.BackUp(C);
        cluster.DeleteAndReap(keys);
        RestoreBesideNewDisk(cluster, backup);
        cluster.Run.Apply(new PauseAction(C));
        cluster.Run.Apply(new RestartAction(A));

        StartLeaveOfC(cluster);
        cluster.Restart(C, CrashLoss.Memory);

        AssertReadable(cluster, keys, restored);
        AssertNeverAudited(cluster);
    }

    [Fact]
    public void Restored_disk_that_met_only_new_disks_is_audited_when_its_rejoin_is_canceled()
    {
        using var cluster = new BackedUpCluster(ThreeMembers with { Node = TwoReplicas });
        var (keys, backup) = BackUpAndLoseKeys(cluster);
        RestoreBesideNewDisk(cluster, backup);
        cluster.Run.Apply(new PauseAction(C));
        cluster.Run.Apply(new RestartAction(A));
        cluster.Forget(C, CrashLoss.Memory);
        cluster.DeleteAndReap(cluster.FindReadable(keys));
        cluster.Join(C);
        cluster.Run.RunFor(3_000);

        cluster.Run.Apply(new PauseAction(B)); // The leave must not finish before C has learned of it.
        StartLeaveOfC(cluster);
        cluster.Run.Apply(new RestartAction(C));
        cluster.Run.RunFor(500);
        cluster.Run.Apply(new ResumeAction(B));

        AssertReadable(cluster, keys, expected: []);
        Assert.NotEmpty(cluster.Run.SetAsideRows(C));
    }

    private static void StartLeaveOfC(BackedUpCluster cluster)
    {
        cluster.Run.ExecuteCommand(A, new NodeCommand.StageLeave(default, C), 10);
        var commit = new NodeCommand.CommitPlan(default) { Consent = PlanConsent.None };
        Assert.IsType<CommandAnswer.Done>(cluster.Run.ExecuteCommand(A, commit, 10));
    }

    private static (List<Key> Keys, List<string> Backup) BackUpAndLoseKeys(BackedUpCluster cluster, int seconds = 0)
    {
        var keys = cluster.Write("key", 6);
        var backup = cluster.BackUp(C);
        cluster.DeleteAndReap(keys);
        cluster.Run.RunFor(seconds * 1_000);
        return (keys, backup);
    }

    // Only A, which stays down, remembers the previous disks.
    private static void RestoreBesideNewDisk(BackedUpCluster cluster, List<string> backup)
    {
        cluster.Run.Apply(new CrashAction(A, CrashLoss.Memory));
        cluster.Run.Apply(new CrashAction(B, CrashLoss.Disk));
        cluster.Restore(C, backup);
        cluster.Run.Apply(new RestartAction(B));
        cluster.Run.RunFor(1_500);
    }

    private static void AssertReadable(BackedUpCluster cluster, List<Key> keys, List<Key> expected)
    {
        Assert.True(cluster.Settle());
        Assert.Equal(expected.Order(), cluster.FindReadable(keys).Order());
    }

    private static void AssertNeverAudited(BackedUpCluster cluster) => Assert.DoesNotContain(
        cluster.Run.Log.Select(entry => entry.What).OfType<WorldEvent.MessageSent>(),
        sent => sent.Message is Message.ReplicaGet get && get.Operation.Entry == C
            && AuditPage.IsAuditOperation(get.Operation));
}
