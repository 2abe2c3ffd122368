using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Experiments.Staleness;

/// <summary>Describes a staleness experiment: each trial writes a new key and reads it after fixed delays.</summary>
internal sealed record StalenessPlan
{
    private static readonly TimeSpan ModelRequestTimeout = TimeSpan.FromMinutes(10);

    /// <summary>The scenario to run. Its workload and timeline run concurrently with the trials.</summary>
    public required Scenario Scenario { get; init; }

    public required int Trials { get; init; }

    /// <summary>The delays between a write's acknowledgement and each read of the key.</summary>
    public required ImmutableArray<TimeSpan> ReadAfter { get; init; }

    /// <summary>The number of consecutive writes to each key before it is read.</summary>
    public int Versions { get; init; } = 1;

    /// <summary>The interval between the starts of consecutive trials, which may overlap.</summary>
    public TimeSpan Spacing { get; init; } = TimeSpan.FromMilliseconds(20);

    /// <summary>True if the non-replica node of a random site (rack) coordinates each request.</summary>
    public bool DrawsSites { get; init; }

    /// <summary>
    /// Creates a model cluster with N sites, each with one replica and one coordinator per key. Messages between sites
    /// incur the remote delay of the latency set.
    /// </summary>
    public static Scenario ManySites(Quorum quorum, LatencySet set, ulong seed)
    {
        ArgumentNullException.ThrowIfNull(quorum);
        ArgumentNullException.ThrowIfNull(set);
        var nodes = Enumerable.Range(0, 2 * quorum.N)
            .Select(number => new RingMember(new NodeId($"node-{number + 1}"), 8, $"site-{(number / 2) + 1}")).ToArray();
        var remoteDelay = Latency.Constant(TimeSpan.FromMilliseconds(set.Remote));
        var network = new NetworkOptions
        {
            Legs = set.ToLegs(),
            Links = [.. nodes.SelectMany(from => nodes.Where(to => to.Rack != from.Rack).Select(to => new LinkLatency(from.Id, to.Id, null, remoteDelay)))],
        };
        return ModelCluster(quorum, network, seed) with { Members = [.. nodes] };
    }

    /// <summary>
    /// Creates the cluster that the model assumes: N + 1 nodes, so that every key has a non-replica coordinator. Read
    /// repair, hints, anti-entropy and gossip are off, and timeouts exceed the longest delays.
    /// </summary>
    public static Scenario ModelCluster(Quorum quorum, NetworkOptions network, ulong seed) => new()
    {
        Name = "one write, one read",
        Seed = seed,
        Members = [.. Enumerable.Range(1, quorum.N + 1).Select(number => new RingMember(new NodeId($"node-{number}"), 8))],
        Network = network,
        Node = new NodeOptions
        {
            Quorum = quorum,
            Coordinator = CoordinatorChoice.EntryNode,
            ReadRepair = ReadRepairMode.Off,
            RequestTimeout = ModelRequestTimeout,
            MaxRequestTimeout = ModelRequestTimeout,
            MaxPendingOperations = int.MaxValue / 2,
        },
    };
}
