// Restores snapshots of simulated disks, and checks what the cluster holds afterward.
using static DynamoKv.Tests.Simulation.SnapshotRestoreSteps;

namespace DynamoKv.Tests.Simulation;

public sealed class SnapshotRestoreTests
{
    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 0)]
    [InlineData(false, 365)]
    [InlineData(true, 365)]
    [InlineData(false, -365)]
    public void Reaped_value_is_set_aside_and_does_not_return(bool isReplacementExpired, int clockErrorDays)
    {
        using var run = Start(ProtocolProfile.Production);
        Put(run, A, Cart);
        Put(run, A, Other);
        run.Apply(new ClockAction("clock", C, TimeSpan.FromDays(clockErrorDays)));
        Restart(run, C);
        run.Apply(new RollbackAction("snapshot", C));
        run.Apply(new HealAction("clock"));
        Restart(run, C);
        if (isReplacementExpired)
        {
            Put(run, A, Cart, TimeSpan.FromMilliseconds(100));
        }
        else
        {
            Delete(run, Cart);
        }

        Wait(run, 5);
        Assert.Empty(GetHolders(run, Cart));

        run.Apply(new HealAction("snapshot"));
        Assert.Equal([C], GetHolders(run, Cart));
        Wait(run, 5);

        Assert.Empty(GetHolders(run, Cart));
        Assert.Equal([A, B, C], GetHolders(run, Other));
        Assert.Equal(Cart, Assert.Single(run.SetAsideRows(C)).Key);
    }

    [Fact]
    public void Plain_profile_lets_a_reaped_value_return()
    {
        using var run = Start(ProtocolProfile.Plain);
        Put(run, A, Cart);
        run.Apply(new RollbackAction("snapshot", C));
        Delete(run, Cart);
        Wait(run, 5);

        run.Apply(new HealAction("snapshot"));
        Wait(run, 5);

        Assert.Equal([A, B, C], GetHolders(run, Cart));
    }

    // The audit sees the tombstone on a replica that reaps it before the rebuild can copy it.
    [Fact]
    [Slow]
    public void Value_does_not_return_if_its_tombstone_is_reaped_during_the_audit() =>
        Assert.DoesNotContain(Enumerable.Range(1, 50).Select(step => step * 4), ReturnsAfterDelayedDecision);

    [Fact]
    public void Only_copy_of_a_write_is_kept_and_replicated()
    {
        using var run = Start(ProtocolProfile.Production);
        run.Apply(new PartitionAction("partition", [[A, B], [C]]));
        Put(run, C, Cart, writeQuorum: 1);
        run.Apply(new RollbackAction("snapshot", C));
        run.Apply(new CrashAction(C, CrashLoss.Disk));
        run.Apply(new HealAction("partition"));
        run.Apply(new RestartAction(C));
        Put(run, A, Other);
        Restart(run, C);
        Assert.Empty(GetHolders(run, Cart));

        run.Apply(new HealAction("snapshot"));
        Wait(run, 5);

        Assert.Equal([A, B, C], GetHolders(run, Cart));
    }

    [Fact]
    public void Cluster_serves_its_data_after_restoring_staggered_snapshots()
    {
        using var run = Start(ProtocolProfile.Production);
        Put(run, A, Cart);
        foreach (var node in run.Nodes)
        {
            Put(run, A, Other);
            Delete(run, Other, seconds: 5);
            run.Apply(new RollbackAction(node.Value, node));
        }

        run.Nodes.ToList().ForEach(node => run.Apply(new CrashAction(node, CrashLoss.Unsynced)));
        run.Nodes.ToList().ForEach(node => run.Apply(new HealAction(node.Value)));
        run.Nodes.ToList().ForEach(node => run.Apply(new RestartAction(node)));
        Wait(run, 5);

        var all = new RequestOptions(Read: 3, IsSloppy: false);
        var response = Send(run, new ClientRequest.Get(run.NextOperation(A), Cart, all), 1);
        Assert.True(Assert.IsType<ClientResponse.Read>(response).Versions.HasLiveValue);
        Assert.All(run.Nodes, node => Assert.Empty(run.SetAsideRows(node)));
    }

    [Fact]
    public void Four_of_five_restored_members_serve_every_key()
    {
        using var run = Start(ProtocolProfile.Production, size: 5);
        var keys = Enumerable.Range(0, 12).Select(number => Key.Of($"key{number}")).ToList();
        keys.ForEach(key => Put(run, A, key));
        keys.ForEach(key => RaiseHorizon(run, key));
        var restored = run.Nodes.Take(4).ToList();
        restored.ForEach(node => TakeSnapshot(run, node));

        RestoreCluster(run, restored);

        Assert.All(restored, node => Assert.Null(run.Inspect(node)!.Audit));
        Assert.All(keys, key => AssertServed(run, A, key));
    }

    [Fact]
    public void Value_stays_deleted_if_the_other_replicas_have_later_snapshots()
    {
        using var run = Start(ProtocolProfile.Production, size: 5);
        var order = run.Ring.PreferenceListOf(Cart, 5).ToList();
        Put(run, A, Cart);
        TakeSnapshot(run, order[0]);
        Delete(run, Cart, seconds: 5);
        order[1..].ForEach(node => TakeSnapshot(run, node));

        RestoreCluster(run, order);

        Assert.Empty(GetHolders(run, Cart));
        Assert.Equal(Cart, Assert.Single(run.SetAsideRows(order[0])).Key);
    }

    [Fact]
    public void Value_is_kept_if_the_other_replicas_have_earlier_snapshots()
    {
        using var run = Start(ProtocolProfile.Production, size: 5);

        RestoreCluster(run, TakeSnapshotsWithOneCopy(run));

        Assert.Equal(3, GetHolders(run, Cart).Length);
    }

    [Fact]
    public void Undecided_key_is_refused_and_not_reported_absent()
    {
        using var run = Start(ProtocolProfile.Production, size: 5);
        var restored = TakeSnapshotsWithOneCopy(run)[1..];

        RestoreCluster(run, restored);

        restored.ForEach(via => Get(run, via, Cart)); // A timeout makes each node use a fallback node.
        Assert.All(restored, via => AssertWithheld(Get(run, via, Cart)));
        Assert.Equal([restored[1]], GetHolders(run, Cart));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Undecided_key_waits_for_its_replicas_while_other_keys_are_served(bool restartsWhileWaiting)
    {
        using var run = Start(ProtocolProfile.Production, size: 5);
        var replicas = run.Ring.PreferenceListOf(Cart, 3).ToList();
        var (restored, absent, neighbor) = (replicas[0], replicas[1..], FindNeighbor(run, Cart));
        Put(run, restored, Cart);
        Put(run, absent[0], neighbor); // No write of this coordinator is reaped.
        TakeSnapshot(run, restored);
        Send(run, new ClientRequest.Delete(run.NextOperation(restored), Cart, RequestOptions.None, null), 5);
        absent.ForEach(node => run.Apply(new CrashAction(node, CrashLoss.Memory)));
        run.Apply(new HealAction(restored.Value));
        Wait(run, 3);
        if (restartsWhileWaiting)
        {
            Restart(run, restored);
            Wait(run, 3);
        }

        Assert.Equal(absent.Order(), run.Inspect(restored)!.Audit!.WaitingFor);
        Assert.Equal(1, run.Inspect(restored)!.Audit!.UndecidedKeys);
        Get(run, restored, neighbor); // A timeout makes the node use fallback nodes.
        AssertServed(run, restored, neighbor);
        Put(run, restored, neighbor);
        AssertWithheld(Get(run, restored, Cart));

        absent.ForEach(node => run.Apply(new RestartAction(node)));
        Wait(run, 3);
        Assert.Null(run.Inspect(restored)!.Audit);
        Assert.Empty(GetHolders(run, Cart));
    }

    [Fact]
    public void Conditional_writes_share_a_coordinator_while_the_first_replica_withholds_the_key()
    {
        using var run = Start(ProtocolProfile.Production);
        var replicas = run.Ring.PreferenceListOf(Cart, 3);
        Put(run, A, Cart);
        RaiseHorizon(run, Cart);
        var context = Get(run, A, Cart).GetContext();
        TakeSnapshot(run, replicas[0]);
        run.Apply(new HealAction(replicas[0].Value));
        while (!run.IsAuditing(replicas[0]))
        {
            run.Step();
        }

        var (options, content) = (new RequestOptions { OnlyIfUnchanged = true }, WriteContent.Text("eggs"));
        foreach (var via in replicas[1..])
        {
            var put = new ClientRequest.Put(run.NextOperation(via), Cart, options, content, context, false);
            run.Apply(new RequestAction(via, put));
        }

        Wait(run, 1);
        var responses = run.TakeResponses().ToList();
        Assert.Equal([replicas[1], replicas[1]], responses.Select(response => response.Coordinator));
        Assert.Single(responses.OfType<ClientResponse.Written>());
        Assert.Single(responses.OfType<ClientResponse.Changed>());
    }

    [Fact]
    public void Reaping_on_demand_does_not_abandon_an_open_vote()
    {
        using var run = Start(ProtocolProfile.Production);
        Put(run, A, Cart);
        Delete(run, Cart);
        while (!run.Log.Any(entry => entry.What is WorldEvent.MessageSent { Message: Message.ReapProposed }))
        {
            Wait(run, 0.001);
        }

        run.Apply(new CommandAction(run.Ring.PreferenceListOf(Cart, 1)[0], new NodeCommand.ReapNow(1)));
        Wait(run, 0.5);

        Assert.Empty(GetHolders(run, Cart));
        Assert.Equal(2, run.Log.Count(entry => entry.What is TraceEvent.ReapingProposed));
    }

    private static bool ReturnsAfterDelayedDecision(int decisionDelay)
    {
        using var run = Start(ProtocolProfile.Production);
        Put(run, A, Cart);
        run.Nodes.ToList().ForEach(node => run.Apply(new RollbackAction(node.Value, node)));
        Delete(run, Cart);
        while (FindDecision(run) is null)
        {
            Wait(run, 0.001);
        }

        var decision = FindDecision(run)!;
        run.Apply(new DelayMessageAction(decision.Number, TimeSpan.FromMilliseconds(decisionDelay)));
        run.Apply(new HealAction(run.Nodes.Except([decision.Sender, decision.Receiver]).Single().Value));
        Wait(run, 2);
        return GetHolders(run, Cart).Length > 0;
    }
}
