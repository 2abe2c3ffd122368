// Restores snapshots of simulated disks, and checks what the cluster holds afterward.

namespace DynamoKv.Tests.Simulation;

public sealed class SnapshotRestoreTests
{
    private static readonly NodeId A = new("A"), B = new("B"), C = new("C");
    private static readonly Key Cart = Key.Of("cart"), Other = Key.Of("other");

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

    private static SimulationRun Start(ProtocolProfile profile)
    {
        var interval = TimeSpan.FromMilliseconds(300);
        var scenario = new Scenario
        {
            Name = "rollback",
            Seed = 1,
            Members = [new(A, 4), new(B, 4), new(C, 4)],
            Profile = profile,
            Network = new() { Latency = Latency.Constant(TimeSpan.FromMilliseconds(2)) },
            Node = new()
            {
                RequestTimeout = interval,
                Handoff = null,
                Gossip = new() { Every = TimeSpan.FromMilliseconds(100), Seeds = [A] },
                AntiEntropy = new() { Every = interval },
                Reaping = new() { Grace = interval, Every = interval, Settle = interval },
            },
        };
        var run = new SimulationRun(scenario, new MemoryStoreFactory());
        Wait(run, 1);
        return run;
    }

    private static WorldEvent.MessageSent? FindDecision(SimulationRun run) => run.Log.Select(entry => entry.What)
        .OfType<WorldEvent.MessageSent>().FirstOrDefault(sent => sent.Message is Message.ReapAgreed);

    private static NodeId[] GetHolders(SimulationRun run, Key key) =>
        [.. run.Nodes.Where(node => run.Rows(node).Any(row => row.Key == key))];

    private static void Restart(SimulationRun run, NodeId node)
    {
        run.Apply(new CrashAction(node, CrashLoss.Memory));
        run.Apply(new RestartAction(node));
        Wait(run, 1);
    }

    private static void Put(SimulationRun run, NodeId via, Key key, TimeSpan? ttl = null, int? writeQuorum = null)
    {
        var content = WriteContent.Text("milk") with { TimeToLive = ttl };
        var options = new RequestOptions(Write: writeQuorum);
        var put = new ClientRequest.Put(run.NextOperation(via), key, options, content, null, false);
        Assert.IsAssignableFrom<ClientResponse.Stored>(Send(run, put, 0.5));
    }

    private static void Delete(SimulationRun run, Key key, double seconds = 0) =>
        Assert.IsAssignableFrom<ClientResponse.Stored>(
            Send(run, new ClientRequest.Delete(run.NextOperation(A), key, RequestOptions.None, null), 0.1 + seconds));

    private static ClientResponse Send(SimulationRun run, ClientRequest request, double seconds)
    {
        run.Apply(new RequestAction(request.Operation.Entry, request));
        Wait(run, seconds);
        return Assert.Single(run.TakeResponses());
    }

    private static void Wait(SimulationRun run, double seconds) =>
        run.RunUntil(run.Now + TimeSpan.FromSeconds(seconds));
}
