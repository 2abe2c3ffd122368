using DynamoKv.Tests.Storage.Backup;
using static DynamoKv.Tests.Simulation.SnapshotRestoreSteps;

namespace DynamoKv.Tests.Simulation;

/// <summary>Tests a member that starts on a new disk with a list of founders of which one was removed.</summary>
public sealed class RestoreAfterRemovalTests : IDisposable
{
    private readonly MemoryStoreFactory _stores = new();

    public void Dispose() => _stores.Dispose();

    [Theory]
    [InlineData(3, false)] // Each founder replicates every key, so the node has no restored rows to hand off.
    [InlineData(3, true)]
    [InlineData(4, false)]
    public void A_restored_value_is_served_although_its_delete_was_reaped(int founders, bool restarts)
    {
        using var run = StartCluster(founders);
        RemoveLastFounder(run);
        Put(run, A, Cart);
        var backup = BackUp(run, A);
        DeleteAndReap(run, Cart);

        ReplaceDisk(run, A, backup);
        if (restarts)
        {
            Restart(run, A);
        }

        Wait(run, 5);

        Assert.Contains(B, GetHolders(run, Cart));
        AssertServed(run, B, Cart);
    }

    [Fact]
    public void A_restored_value_survives_contact_with_another_new_disk()
    {
        using var run = StartCluster(founders: 4);
        RemoveLastFounder(run);
        Put(run, A, Cart);
        var backup = BackUp(run, A);
        DeleteAndReap(run, Cart);

        run.Apply(new PauseAction(C));
        run.Apply(new CrashAction(B, CrashLoss.Disk));
        ReplaceDisk(run, A, backup);
        run.Apply(new RestartAction(B));
        Wait(run, 2);
        run.Apply(new ResumeAction(C));
        Wait(run, 10);

        AssertServed(run, C, Cart);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_new_disk_that_copied_from_the_removed_node_is_audited(bool isRestored)
    {
        using var run = StartCluster(founders: 3);
        Put(run, A, Other);
        var backup = BackUp(run, A);
        Put(run, A, Cart);
        RemoveLastFounder(run);
        DeleteAndReap(run, Cart);

        run.Apply(new PauseAction(B));
        ReplaceDisk(run, A, isRestored ? backup : null);
        run.Apply(new RestartAction(C));
        Wait(run, 3);
        Assert.Contains(A, GetHolders(run, Cart));
        run.Apply(new ResumeAction(B));
        Wait(run, 5);

        Assert.Empty(GetHolders(run, Cart).Intersect([A, B]));
        AssertServed(run, A, Other);
    }

    private static void RemoveLastFounder(SimulationRun run)
    {
        var founder = run.Nodes[^1];
        run.Apply(new CrashAction(founder, CrashLoss.Memory));
        Wait(run, 2);
        run.ExecuteCommand(A, new NodeCommand.ForgetMember(default, founder, null), 3_000);
        Assert.False(run.Ring.HasMember(founder));
    }

    private static void DeleteAndReap(SimulationRun run, Key key)
    {
        Delete(run, key, seconds: 5);
        Assert.DoesNotContain(GetHolders(run, key), run.Ring.HasMember);
    }

    private SimulationRun StartCluster(int founders)
    {
        var interval = TimeSpan.FromMilliseconds(300);
        var scenario = new Scenario
        {
            Name = "restore",
            Seed = 7,
            Members = [.. "ABCD"[..founders].Select(name => new RingMember(new($"{name}"), 4))],
            Profile = ProtocolProfile.Production,
            Network = new() { Latency = Latency.Constant(TimeSpan.FromMilliseconds(2)) },
            Node = new()
            {
                RequestTimeout = interval,
                Gossip = new() { Every = interval / 3, DownAfter = interval * 3, Seeds = [A] },
                Transfers = new() { RetryAfter = interval },
                AntiEntropy = new() { Every = interval },
                Reaping = new() { Grace = interval, Every = interval, Settle = interval },
            },
        };
        var run = new SimulationRun(scenario, _stores);
        Wait(run, 1);
        return run;
    }

    private List<string> BackUp(SimulationRun run, NodeId node)
    {
        List<string> lines = [];
        run.Apply(new CrashAction(node, CrashLoss.Memory));
        using (var store = _stores.Open(node))
        {
            TestBackups.Write(store, lines.Add);
        }

        run.Apply(new RestartAction(node));
        Wait(run, 2);
        return lines;
    }

    private void ReplaceDisk(SimulationRun run, NodeId node, List<string>? backup)
    {
        run.Apply(new CrashAction(node, CrashLoss.Disk));
        if (backup is not null)
        {
            TestBackups.Restore(_stores, node, backup, VersionRules.For(run.Scenario.Node.VersionMode));
        }

        run.Apply(new RestartAction(node));
    }
}
