namespace DynamoKv.Engine.Simulation;

/// <summary>Builds the demo scenario: five nodes, a few shopping carts, two clients and a slow network.</summary>
internal static class DemoScenario
{
    public const ulong DefaultSeed = 42;

    // Use few tokens so that each token and its owner are visible on the ring.
    private const int TokensPerNode = 8;

    private static readonly string[] NodeNames = ["A", "B", "C", "D", "E"];

    public static Scenario Create(ulong seed = DefaultSeed) => new()
    {
        Name = "demo",
        Seed = seed,
        Members = [.. NodeNames.Select(name => new RingMember(new NodeId(name), TokensPerNode))],
        Node = new NodeOptions
        {
            RequestTimeout = TimeSpan.FromSeconds(1),
            Handoff = new HandoffOptions { FallbackAfter = TimeSpan.FromMilliseconds(400) },
            AntiEntropy = new AntiEntropyOptions { Every = TimeSpan.FromSeconds(20), Leaves = 4_096 },
            Gossip = new GossipOptions { Every = TimeSpan.FromSeconds(1), Seeds = [new NodeId("A")] },
            Reaping = new ReapingOptions { Grace = TimeSpan.FromMinutes(10) },
        },
        Network = new NetworkOptions { Latency = Latency.Lognormal(TimeSpan.FromMilliseconds(60), 0.4) },
        Disk = new DiskOptions { CommitLatency = Latency.Lognormal(TimeSpan.FromMilliseconds(2), 0.3) },
        Workload = new WorkloadOptions
        {
            Clients = 2,
            OperationsPerSecond = 2,
            Keys = [Key.Of("cart:alice"), Key.Of("cart:bob"), Key.Of("cart:erin"), Key.Of("session:17"), Key.Of("profile:bob")],
            GetShare = 0.4,
            DeleteShare = 0.05,
            Values = ["milk", "bread", "apples", "cheese", "coffee", "tea", "honey", "rice"],
            Start = Instant.After(TimeSpan.FromSeconds(1.5)),
        },
        Timeline = [new TimedAction(Instant.After(TimeSpan.FromSeconds(0.2)), CreateInitialPut())],
    };

    private static RequestAction CreateInitialPut()
    {
        var entry = new NodeId("A");
        var put = new ClientRequest.Put(
            new OperationId(entry, 1), Key.Of("cart:alice"), RequestOptions.None, WriteContent.Text("milk"), Context: null, OnlyIfAbsent: false);
        return new RequestAction(entry, put);
    }
}
