// Checks rollback audits and reads of absent keys while other members are lost, stalled or cut off.
using static DynamoKv.Tests.Simulation.SnapshotRestoreSteps;

namespace DynamoKv.Tests.Simulation;

public sealed class DegradedRestoreTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Snapshot_order_decides_a_key_after_the_missing_member_is_removed(bool isDeleted)
    {
        using var run = Start(ProtocolProfile.Production, size: 5);
        var order = isDeleted ? TakeSnapshotsAroundDelete(run) : TakeSnapshotsWithOneCopy(run);
        RestoreCluster(run, order[1..]);

        run.Apply(new CommandAction(order[3], new NodeCommand.ForgetMember(1, order[0], null)));
        Wait(run, 5);

        Assert.Null(run.Inspect(order[2])!.Audit);
        Assert.Equal(isDeleted, GetHolders(run, Cart).Length == 0);
    }

    [Fact]
    public void Own_copy_is_set_aside_if_the_other_replicas_lost_their_disks()
    {
        using var run = Start(ProtocolProfile.Production, size: 5);
        var order = TakeSnapshotsAroundDelete(run);

        order[..2].ForEach(node => run.Apply(new CrashAction(node, CrashLoss.Disk)));
        run.Apply(new HealAction(order[2].Value));
        Wait(run, 1);
        order[..2].ForEach(node => run.Apply(new RestartAction(node)));
        Wait(run, 5);

        Assert.Empty(GetHolders(run, Cart));
        Assert.Equal(Cart, Assert.Single(run.SetAsideRows(order[2])).Key);
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(true, 20)]
    [InlineData(false, 0)]
    public void Read_of_one_replica_does_not_report_an_undecided_key_absent(bool isSloppy, int hedgeMilliseconds)
    {
        using var run = Start(ProtocolProfile.Production, size: 5, hedgeMilliseconds);
        var restored = TakeSnapshotsWithOneCopy(run)[1..];
        RestoreCluster(run, restored);

        var options = new RequestOptions(Read: 1, IsSloppy: isSloppy);
        Assert.All(restored.Concat(restored), via => Assert.True(
            Send(run, new ClientRequest.Get(run.NextOperation(via), Cart, options), 1)
                is ClientResponse.QuorumMissed or ClientResponse.TimedOut));
    }

    [Theory]
    [InlineData(false, 0.02)]
    [InlineData(true, 0.2)]
    public void Stalled_replica_does_not_fail_the_read_of_an_absent_key(bool isRebuilding, double seconds)
    {
        using var run = Start(ProtocolProfile.Production, size: 5);
        var replicas = run.Ring.PreferenceListOf(Cart, 3);
        run.Apply(new CrashAction(replicas[2], CrashLoss.Memory));
        if (isRebuilding)
        {
            run.Apply(new CrashAction(replicas[0], CrashLoss.Disk));
            run.Apply(new RestartAction(replicas[0]));
        }

        Wait(run, 5);
        Send(run, new ClientRequest.Get(run.NextOperation(replicas[0]), Cart, new RequestOptions(Read: 3)), 0.5);
        run.Apply(new PauseAction(replicas[1]));

        var get = new ClientRequest.Get(run.NextOperation(replicas[0]), Cart, RequestOptions.None);
        Assert.True(Assert.IsType<ClientResponse.Read>(Send(run, get, seconds)).Versions.IsEmpty);
    }

    [Fact]
    [Slow]
    public void Broken_link_delays_only_one_page_of_the_scan()
    {
        using var run = Start(ProtocolProfile.Production);
        var content = WriteContent.Text("milk");
        var keys = Enumerable.Range(100, 600).Select(number => Key.Of($"key{number}")).ToList();
        keys.ForEach(key => Send(run, new ClientRequest.Put(
            run.NextOperation(A), key, RequestOptions.None, content, null, false), 0.01));
        TakeSnapshot(run, C);
        List<Key> deleted = [keys[0], keys[300], keys[^1]];
        deleted.ForEach(key => Delete(run, key, seconds: 3));

        run.Apply(new CutAction("cut", B, [C]));
        run.Apply(new HealAction(C.Value));
        Wait(run, 20);
        Assert.Equal(deleted.Count, run.Inspect(C)!.Audit!.UndecidedKeys);
        var put = new ClientRequest.Put(run.NextOperation(C), keys[1], RequestOptions.None, content, null, false);
        Assert.Equal(C, Assert.IsType<ClientResponse.Written>(Send(run, put, 0.5)).Coordinator);

        run.Apply(new HealAction("cut"));
        Wait(run, 3);
        Assert.Equal(deleted, run.SetAsideRows(C).Select(row => row.Key));
    }

    [Fact]
    public void Withheld_hint_does_not_block_later_hints()
    {
        using var run = Start(ProtocolProfile.Production, size: 5);
        var order = run.Ring.PreferenceListOf(Cart, 5).ToList();
        var (target, fallback, neighbor) = (order[2], order[3], FindNeighbor(run, Cart));
        run.Apply(new CrashAction(target, CrashLoss.Memory));
        Wait(run, 5);
        Put(run, order[0], Cart);
        Put(run, order[1], neighbor); // No write of this coordinator is reaped.
        Assert.Equal([Cart, neighbor], run.Hints(fallback).Select(hint => hint.Key));
        TakeSnapshot(run, fallback);
        run.Apply(new RestartAction(target));
        Wait(run, 11);
        Send(run, new ClientRequest.Delete(run.NextOperation(order[0]), Cart, RequestOptions.None, null), 5);

        order[..3].ForEach(node => run.Apply(new CrashAction(node, CrashLoss.Disk)));
        run.Apply(new HealAction(fallback.Value));
        Wait(run, 1);
        run.Apply(new RestartAction(target));
        Wait(run, 21);

        Assert.Equal([Cart], run.Hints(fallback).Select(hint => hint.Key));
    }

    // Returns the nodes in the cart's preference order. Only the third has a snapshot from before the delete.
    private static List<NodeId> TakeSnapshotsAroundDelete(SimulationRun run)
    {
        var order = run.Ring.PreferenceListOf(Cart, 5).ToList();
        Put(run, A, Cart);
        TakeSnapshot(run, order[2]);
        Delete(run, Cart, seconds: 5);
        TakeSnapshot(run, order[1]);
        return order;
    }
}
