// Provides small cluster scenarios and helper methods for simulator tests.

namespace DynamoKv.Tests.Simulation;

internal static class SimulationTestHelpers
{
    public static Key CartKey { get; } = Key.Of("cart:alice");

    public static Scenario FiveNodeScenario { get; } = new()
    {
        Name = "five",
        Seed = 7,
        Members = [.. "ABCDE".Select(name => new RingMember(new NodeId(name.ToString()), Tokens: 8))],
        Network = new NetworkOptions { Latency = Latency.Constant(Ms(2)) },
    };

    public static Scenario SlowCommitScenario { get; } = FiveNodeScenario with { Disk = new DiskOptions { CommitLatency = Latency.Constant(Ms(10)) } };

    public static TimeSpan Ms(double milliseconds) => TimeSpan.FromMilliseconds(milliseconds);

    public static Instant AtMs(double milliseconds) => Instant.After(Ms(milliseconds));

    public static SimulationRun StartRun(Scenario scenario, RunOptions? options = null) => new(scenario, new MemoryStoreFactory(), options);

    /// <summary>Returns the primary replicas of the cart key in preference-list order.</summary>
    public static ImmutableArray<NodeId> GetCartReplicas(this SimulationRun run) =>
        run.Ring.PreferenceListOf(CartKey, 3);

    public static OperationId PutCart(this SimulationRun run, NodeId via, string value = "milk")
    {
        var id = run.NextOperation(via);
        run.Apply(new RequestAction(via, new ClientRequest.Put(id, CartKey, RequestOptions.None, WriteContent.Text(value), null, false)));
        return id;
    }

    public static OperationId GetCart(this SimulationRun run, NodeId via)
    {
        var id = run.NextOperation(via);
        run.Apply(new RequestAction(via, new ClientRequest.Get(id, CartKey, RequestOptions.None)));
        return id;
    }

    /// <summary>Reads the cart key, and runs until after the default timeout.</summary>
    public static (ClientResponse Response, TimeSpan Latency) ReadCart(
        this SimulationRun run, NodeId via, RequestOptions? options = null)
    {
        var (id, start) = (run.NextOperation(via), run.Now);
        run.Apply(new RequestAction(via, new ClientRequest.Get(id, CartKey, options ?? RequestOptions.None)));
        run.RunFor(1500);
        var end = run.Log.Single(entry => (entry.What as TraceEvent.ClientAnswered)?.Response.Operation == id);
        return (((TraceEvent.ClientAnswered)end.What).Response, end.At - start);
    }

    /// <summary>Writes key-0, key-1 and so on through the first node, one at a time.</summary>
    public static void PutNumberedKeys(this SimulationRun run, int count)
    {
        for (var number = 0; number < count; number++)
        {
            var via = run.Nodes[0];
            run.Apply(new RequestAction(via, new ClientRequest.Put(
                run.NextOperation(via), Key.Of($"key-{number}"), RequestOptions.None, WriteContent.Text($"v{number}"), null, false)));
            run.RunFor(10);
        }
    }

    public static void RunFor(this SimulationRun run, double milliseconds) => run.RunUntil(run.Now + Ms(milliseconds));

    public static IEnumerable<T> GetEvents<T>(this SimulationRun run)
        where T : TraceEvent => run.Log.Select(entry => entry.What).OfType<T>();

    /// <summary>Returns the live values that a node stores on disk for the cart key.</summary>
    public static string[] GetCartValues(this SimulationRun run, NodeId node) =>
        [.. run.Rows(node).Where(row => row.Key == CartKey)
            .SelectMany(row => row.Value.Siblings)
            .Where(one => !one.IsTombstone)
            .Select(one => one.ValueAsText())];
}
