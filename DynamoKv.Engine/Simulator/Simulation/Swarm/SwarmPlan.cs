using DynamoKv.Engine.Checking;

namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>A randomly generated scenario and the guarantees that the run must satisfy.</summary>
internal sealed record SwarmPlan(Scenario Scenario, Expectations Expectations)
{
    /// <summary>The features that the run needs in every <see cref="SwarmProfile"/>.</summary>
    public ProtocolFeatures RequiredFeatures { get; init; }

    /// <summary>The time at which clients stop and all faults are healed.</summary>
    public Instant Calm { get; init; } = SwarmScenario.Calm;

    /// <summary>What an operator does during the run, in order. The last procedure can end after the faults.</summary>
    public ImmutableArray<Procedure> Procedures { get; init; } = [];

    /// <summary>True if the values are large enough for the limits of real nodes, so that none are drawn.</summary>
    public bool KeepsCopyLimits { get; init; }

    /// <summary>The allowance of the <see cref="ResendCheck"/>, or null if the run's faults justify resends.</summary>
    public long? ResendAllowance { get; init; }

    public bool IsReadRepairEnabled => Scenario.Node.ReadRepair != ReadRepairMode.Off;

    /// <summary>True if read repair or anti-entropy is enabled, so the replicas must converge.</summary>
    public bool ExpectsConvergence => IsReadRepairEnabled || Scenario.Node.AntiEntropy is not null;

    /// <summary>Each part of the plan has its own random stream, so changing one leaves the rest intact.</summary>
    public static SwarmPlan Generate(ulong seed, VersionMode mode)
    {
        var root = new DeterministicRandom(seed).Stream("swarm");
        var cluster = SwarmCluster.Generate(new SwarmRandom(root.Stream("cluster")));
        var extras = new OptionalFeatureGenerator(new SwarmRandom(root.Stream("extras")));
        var node = extras.ApplyTo(NodeOptionsGenerator.Generate(new SwarmRandom(root.Stream("roles")), cluster) with { VersionMode = mode });
        var network = new SwarmRandom(root.Stream("network"));
        var workload = new RandomWorkloadGenerator(new SwarmRandom(root.Stream("workload")), cluster);
        var faults = new FaultTimelineGenerator(new SwarmRandom(root.Stream("faults")), cluster, node, workload.Keys);
        var faultActions = faults.Generate();
        var isDiskLost = faultActions.Exists(one => one.Action is CrashAction { Loss: CrashLoss.Disk });
        var tombstoneActions = node.Reaping is null ? [] : new TombstoneScenarioGenerator(new SwarmRandom(root.Stream("graves")), cluster).Generate();
        var scenario = new Scenario
        {
            Name = $"swarm {seed}",
            Seed = seed,
            Members = [.. cluster.Members],
            Ring = cluster.Ring,
            Node = node,
            Network = GenerateNetworkOptions(network),
            Disk = GenerateDiskOptions(network),
            Workload = workload.GenerateWorkload(),
            Timeline = [.. faultActions, .. extras.GenerateClockSkews(cluster, isDiskLost), .. extras.AddRandomTtls(workload.GenerateScheduledRequests()), .. tombstoneActions],
        };
        return new SwarmPlan(scenario, GetExpectations(node));
    }

    public static Expectations GetExpectations(NodeOptions node) => new()
    {
        Quorum = node.Quorum,
        Mode = node.VersionMode,
        UsesSloppyQuorum = node.Handoff?.IsSloppy ?? false,
        UsesSynchronousReadRepair = node.ReadRepair == ReadRepairMode.Sync,
        MaxHintsPerTarget = node.Handoff?.MaxHints,
        MayLoseBufferedRows = node.BufferedWrites is not null,
    };

    public static NetworkOptions GenerateNetworkOptions(SwarmRandom random) => new()
    {
        Latency = random.NextLatency(),
        Loss = random.NextBelow(3) * 0.01,
        Duplicate = random.NextBelow(3) * 0.01,
        IsFifo = random.NextBool(0.3),
    };

    public static DiskOptions GenerateDiskOptions(SwarmRandom random) => new()
    {
        CommitLatency = random.NextBool(0.4) ? Latency.Constant(TimeSpan.Zero) : random.NextLatency(),
        MaxBatch = 1 << random.NextBelow(9),
    };
}
