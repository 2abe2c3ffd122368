namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Tests that the orphaned rows of a member that has rejoined cannot bring back deleted keys.</summary>
public sealed class RejoinedOrphanTests : IDisposable
{
    private static readonly NodeId A = new("A"), D = new("D");

    private readonly BackedUpCluster _cluster = new(RecoveryTrial.CreateScenario(4, new(2, 1, 2), seed: 3));

    private SimulationRun Run => _cluster.Run;

    public void Dispose() => _cluster.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Old_disk_hands_off_no_reaped_row_after_its_rejoin(bool delaysAudit)
    {
        var keys = _cluster.Write("key", 60);
        var stored = _cluster.FindStored(D, keys);
        _cluster.Forget(D, CrashLoss.Unsynced);
        _cluster.Grow();
        _cluster.DeleteAndReap(keys);

        Run.Apply(new RestartAction(D));
        Run.RunFor(2_000);
        if (delaysAudit)
        {
            AssertNothingReturnsDuringAudit(keys, startAudit: () => _cluster.Join(D));
        }
        else
        {
            _cluster.Join(D);
        }

        AssertAllSetAside(stored);
    }

    [Fact]
    public void Rejoined_member_hands_off_no_row_while_it_audits_a_snapshot()
    {
        _cluster.Forget(D, CrashLoss.Disk);
        Run.Apply(new RestartAction(D));
        _cluster.Join(D);
        Assert.True(_cluster.Settle());
        var keys = _cluster.Write("key", 60);
        var stored = _cluster.FindStored(D, keys);
        Run.Apply(new RollbackAction("snapshot", D));
        _cluster.Grow();
        _cluster.DeleteAndReap(keys);

        AssertNothingReturnsDuringAudit(keys, startAudit: () => Run.Apply(new HealAction("snapshot")));
        AssertAllSetAside(stored);
    }

    // The audit waits for the newcomer, which is alive according to gossip.
    private void AssertNothingReturnsDuringAudit(List<Key> keys, Action startAudit)
    {
        Run.Apply(new CutAction("cut", BackedUpCluster.Newcomer, [D]));
        startAudit();
        Run.RunFor(5_000);
        Assert.True(Run.IsAuditing(D));
        Assert.Equal(Run.Inspect(A)!.Placement!.Epoch, Run.Inspect(D)!.Placement!.Epoch);
        Assert.Empty(Run.Nodes.Remove(D).SelectMany(node => _cluster.FindStored(node, keys)));
        Run.Apply(new HealAction("cut"));
    }

    private void AssertAllSetAside(List<Key> stored)
    {
        Assert.True(_cluster.Settle());
        Run.RunFor(2_000);
        Assert.Contains(stored, key => !Run.Ring.PreferenceListOf(key, 2).Contains(D));
        Assert.Empty(Run.Nodes.SelectMany(node => _cluster.FindStored(node, stored)));
        Assert.Equal(stored.Order(), Run.SetAsideRows(D).Select(row => row.Key).Order());
    }
}
