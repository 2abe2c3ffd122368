namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Tests the restore of a founder, whose new disk starts with a ring that the cluster has outgrown.</summary>
public sealed class RestoreWithFoundersTests
{
    private static readonly NodeId B = new("B");

    [Theory]
    [InlineData(2)] // No row can be orphaned in the founders' ring.
    [InlineData(3)] // A scan of the founders' ring ends before any peer responds.
    public void Restore_is_not_finished_until_its_rows_have_reached_their_owners(int founders)
    {
        var scenario = RecoveryTrial.CreateScenario(founders, new(2, 1, 2), seed: 2);
        var slow = scenario.Node.Transfers with { BatchKeys = 2, KeysPerSecond = 4 };
        using var cluster = new BackedUpCluster(scenario with { Node = scenario.Node with { Transfers = slow } });
        var (run, keys) = (cluster.Run, cluster.Write("key", 40));
        var restored = cluster.FindStored(B, keys);
        var backup = cluster.BackUp(B);
        cluster.Grow();
        cluster.DeleteAndReap(keys);

        run.Apply(new PartitionAction("gap", [[B], run.Nodes.Remove(B)]));
        cluster.Restore(B, backup);
        run.RunFor(1_000);
        run.Apply(new HealAction("gap"));

        Assert.True(cluster.Settle());
        Assert.Contains(restored, key => !run.Ring.PreferenceListOf(key, 2).Contains(B));
        Assert.Equal(restored.Order(), cluster.FindReadable(keys).Order());
    }
}
