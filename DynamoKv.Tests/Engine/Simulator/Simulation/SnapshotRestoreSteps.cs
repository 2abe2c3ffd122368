using DynamoKv.Engine.DataApi;

namespace DynamoKv.Tests.Simulation;

/// <summary>The steps shared by the tests that restore simulated disks.</summary>
internal static class SnapshotRestoreSteps
{
    public static readonly NodeId A = new("A"), B = new("B"), C = new("C");
    public static readonly Key Cart = Key.Of("cart"), Other = Key.Of("other");

    // Returns the nodes in the cart's preference order. Of its replicas, only the third has it in its snapshot.
    public static List<NodeId> TakeSnapshotsWithOneCopy(SimulationRun run)
    {
        var order = run.Ring.PreferenceListOf(Cart, 5).ToList();
        order[..2].ForEach(node => TakeSnapshot(run, node));
        Put(run, A, Cart);
        RaiseHorizon(run, Cart);
        order[2..].ForEach(node => TakeSnapshot(run, node));
        return order;
    }

    // The restart gives the disk a later revision, which the peers remember.
    public static void TakeSnapshot(SimulationRun run, NodeId node)
    {
        run.Apply(new RollbackAction(node.Value, node));
        Restart(run, node);
    }

    // Every disk with a snapshot is restored, but only the given nodes start.
    public static void RestoreCluster(SimulationRun run, List<NodeId> started)
    {
        run.Nodes.ToList().ForEach(node => run.Apply(new CrashAction(node, CrashLoss.Unsynced)));
        run.Nodes.Select(node => new HealAction(node.Value)).Where(heal => run.Validate(heal) is null).ToList()
            .ForEach(heal => run.Apply(heal));
        started.ForEach(node => run.Apply(new RestartAction(node)));
        Wait(run, 5);
    }

    // Reaps a later write of the key's coordinator, so that an audit must ask about the key.
    public static void RaiseHorizon(SimulationRun run, Key key)
    {
        Put(run, A, FindNeighbor(run, key));
        Delete(run, FindNeighbor(run, key), seconds: 2.5);
    }

    public static Key FindNeighbor(SimulationRun run, Key key) => Enumerable.Range(0, 10_000)
        .Select(number => Key.Of($"neighbor{number}"))
        .First(other => run.Ring.PreferenceListOf(other, 3).SequenceEqual(run.Ring.PreferenceListOf(key, 3)));

    public static ClientResponse Get(SimulationRun run, NodeId via, Key key) =>
        Send(run, new ClientRequest.Get(run.NextOperation(via), key, RequestOptions.None), 0.5);

    public static void AssertServed(SimulationRun run, NodeId via, Key key) =>
        Assert.True(Assert.IsType<ClientResponse.Read>(Get(run, via, key)).Versions.HasLiveValue);

    public static void AssertWithheld(ClientResponse response) => Assert.Contains(
        "disk rollback", FailedResponses.Describe(Assert.IsType<ClientResponse.QuorumMissed>(response)).Error,
        StringComparison.Ordinal);

    public static SimulationRun Start(ProtocolProfile profile, int size = 3, int hedgeMilliseconds = 0)
    {
        var interval = TimeSpan.FromMilliseconds(300);
        var scenario = new Scenario
        {
            Name = "rollback",
            Seed = 1,
            Members = [.. "ABCDE"[..size].Select(name => new RingMember(new($"{name}"), 4))],
            Profile = profile,
            Network = new() { Latency = Latency.Constant(TimeSpan.FromMilliseconds(2)) },
            Node = new()
            {
                RequestTimeout = interval,
                Handoff = size > 3 ? new() { Window = 1 } : null,
                HedgeAfter = TimeSpan.FromMilliseconds(hedgeMilliseconds),
                Gossip = new() { Every = TimeSpan.FromMilliseconds(100), Seeds = [A] },
                AntiEntropy = new() { Every = interval },
                Reaping = new() { Grace = interval, Every = interval, Settle = interval },
            },
        };
        var run = new SimulationRun(scenario, new MemoryStoreFactory());
        Wait(run, 1);
        return run;
    }

    public static WorldEvent.MessageSent? FindDecision(SimulationRun run) => run.Log.Select(entry => entry.What)
        .OfType<WorldEvent.MessageSent>().FirstOrDefault(sent => sent.Message is Message.ReapAgreed);

    public static NodeId[] GetHolders(SimulationRun run, Key key) =>
        [.. run.Nodes.Where(node => run.Rows(node).Any(row => row.Key == key))];

    public static void Restart(SimulationRun run, NodeId node)
    {
        run.Apply(new CrashAction(node, CrashLoss.Memory));
        run.Apply(new RestartAction(node));
        Wait(run, 1);
    }

    public static void Put(SimulationRun run, NodeId via, Key key, TimeSpan? ttl = null, int? writeQuorum = null)
    {
        var content = WriteContent.Text("milk") with { TimeToLive = ttl };
        var options = new RequestOptions(Write: writeQuorum);
        var put = new ClientRequest.Put(run.NextOperation(via), key, options, content, null, false);
        Assert.IsAssignableFrom<ClientResponse.Stored>(Send(run, put, 0.5));
    }

    public static void Delete(SimulationRun run, Key key, double seconds = 0) =>
        Assert.IsAssignableFrom<ClientResponse.Stored>(
            Send(run, new ClientRequest.Delete(run.NextOperation(A), key, RequestOptions.None, null), 0.1 + seconds));

    public static ClientResponse Send(SimulationRun run, ClientRequest request, double seconds)
    {
        run.Apply(new RequestAction(request.Operation.Entry, request));
        Wait(run, seconds);
        return Assert.Single(run.TakeResponses());
    }

    public static void Wait(SimulationRun run, double seconds) =>
        run.RunUntil(run.Now + TimeSpan.FromSeconds(seconds));
}
