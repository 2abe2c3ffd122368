// Defines the data model for a scenario file and its cluster section.
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Scenarios;

/// <summary>A parsed scenario file: the cluster, workload, faults and assertions of a simulation.</summary>
public sealed record ScenarioFile
{
    /// <summary>The current version of the scenario language.</summary>
    public const int Language = 2;

    public const int MaxRepeat = 1_000_000;

    /// <summary>The format that the file declared. <see cref="ScenarioWriter"/> writes the current one.</summary>
    public int Version { get; init; } = Language;

    /// <summary>The scenario's name, which consists of lowercase letters, digits and hyphens.</summary>
    public string Name { get; init; } = "";

    public string Summary { get; init; } = "";

    /// <summary>The author's account of why the experiment's result occurs, or empty. It does not affect a run.</summary>
    public string Explanation { get; init; } = "";

    /// <summary>The heading to display, or empty to use <see cref="Name"/>.</summary>
    public string Title { get; init; } = "";

    /// <summary>The topic of the scenario, such as "quorums", or empty if unspecified.</summary>
    public string Theme { get; init; } = "";

    /// <summary>The random seed, or the first seed if the scenario is repeated.</summary>
    public ulong Seed { get; init; } = 42;

    /// <summary>The time at which all faults end and, by default, clients stop.</summary>
    public TimeSpan Until { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>The time after <see cref="Until"/> for the cluster to converge before assertions are checked.</summary>
    public TimeSpan Settle { get; init; } = TimeSpan.FromSeconds(10);

    public ClusterPart Cluster { get; init; } = new();

    public NetworkPart Network { get; init; } = new();

    public WorkloadPart? Workload { get; init; }

    /// <summary>Unnamed background clients, if any. Cannot be combined with <see cref="Workload"/>.</summary>
    public WorkloadOptions? Background { get; init; }

    public ImmutableArray<PlannedFault> Faults { get; init; } = [];

    /// <summary>The recorded manual actions, in time order.</summary>
    public ImmutableArray<ManualAction> ManualActions { get; init; } = [];

    public ImmutableArray<Assertion> Assertions { get; init; } = [];

    /// <summary>The number of runs, which use consecutive seeds.</summary>
    public int Repeat { get; init; } = 1;

    /// <summary>The parameters to vary. Every combination runs with the same seeds.</summary>
    public ImmutableArray<SweepAxis> Sweep { get; init; } = [];

    /// <summary>False if the sweep has <see cref="DependentFields"/>, but its cells leave them unchanged.</summary>
    internal bool AdaptsToSweep { get => field || !Sweep.Any(axis => DependentFields.Exist(axis.Path)); init; } = true;

    /// <summary>The axes of <see cref="Sweep"/> in the current format.</summary>
    internal ImmutableArray<SweepAxis> CompletedSweep => ScenarioMigration.CompleteAxes(this, Sweep);

    /// <summary>The metrics that the experiment shows, most important first. Empty for the default metrics.</summary>
    internal ImmutableArray<string> Charts { get; init; } = [];

    internal ServiceTarget Target { get; init; } = ServiceTarget.None;

    /// <summary>The limits on the faults that a hunt generates, or null for the defaults.</summary>
    internal HuntPart? Hunt { get; init; }

    /// <summary>For a baseline, the times of the faults that it omits. They still divide it into periods.</summary>
    internal FaultPeriod? RemovedFaults { get; init; }

    /// <summary>True for graded work, in which a blocked join or leave is dropped, so that no grade changes.</summary>
    internal bool TriesChangesOnce { get; init; }

    /// <summary>The path of each <see cref="DefaultedField"/> that the file left to its default.</summary>
    internal ImmutableArray<string> OmittedFields { get; init; } = [];

    /// <summary>The actions of "faults", followed by those of "by_hand".</summary>
    internal IEnumerable<PlannedAction> ListActions() => Faults.Select(fault => fault.What).Concat(ManualActions.Select(
        line => line.Action is PlanFaultAction plan ? plan.Fault.What : new PlannedAction.Do(line.Action)));

    /// <summary>True if a fault or a manual action slows a node.</summary>
    internal bool SlowsNode =>
        ListActions().Any(action => action is PlannedAction.SlowNode or PlannedAction.Do { Action: SlowNodeAction });

    /// <summary>Returns a copy whose clients follow the membership, if it has a workload and a node joins.</summary>
    internal ScenarioFile WithClientsFollowingJoins() =>
        Workload is { } workload && ListActions().Any(action => action is PlannedAction.Do { Action: JoinAction })
            ? this with { Workload = workload with { FollowsMembership = true } }
            : this;

    /// <summary>True for "workload.keys.placement: per_seed".</summary>
    internal bool IsPlacedPerSeed => Workload is { Keys.IsPlacedPerSeed: true };

    /// <summary>True if the file asks for "per_seed", so that a user must be told when it is ignored.</summary>
    internal bool StatesPlacementPerSeed => IsPlacedPerSeed && !DefaultedField.Placement.IsImplied(this);

    /// <summary>Returns the ring settings of the run with the given seed.</summary>
    internal RingOptions GetRingOptions(ulong seed) =>
        IsPlacedPerSeed ? Cluster.Ring with { TokenSeed = seed } : Cluster.Ring;

    /// <summary>True for "workload.keys.preload: true".</summary>
    internal bool PreloadsKeys => Workload is { Keys.IsPreloaded: true };

    /// <summary>True if the file asks for preloaded keys, so that a user must be told when that is ignored.</summary>
    internal bool StatesPreload => PreloadsKeys && !DefaultedField.Preload.IsImplied(this);

    /// <summary>Returns the scenario with a ring that ignores the seed, and with nodes that start empty.</summary>
    internal ScenarioFile WithEmptyFixedRing() =>
        WithKeys(keys => keys with { IsPlacedPerSeed = false, IsPreloaded = false });

    /// <summary>Changes the keys of the workload, if there is one.</summary>
    internal ScenarioFile WithKeys(Func<KeyPart, KeyPart> change) =>
        Workload is { } workload ? this with { Workload = workload with { Keys = change(workload.Keys) } } : this;

    public Scenario ToScenario(ulong? seed = null) => new()
    {
        Name = Name,
        Seed = seed ?? Seed,
        Members = Cluster.Members,
        Ring = GetRingOptions(seed ?? Seed),
        Node = Cluster.Node,
        Profile = Cluster.Features.ApplyTo(Cluster.Profile),
        Network = Network.ToOptions(Cluster),
        Disk = Cluster.Disk,
        Service = Cluster.Service,
        SlowNodesQueue = Cluster.SlowNodesQueue,
        Clients = Workload?.ToOptions(Instant.After(Until)),
        Workload = Background,
        Preload = Workload is { Keys.IsPreloaded: true } load
            ? new(load.Keys.ToKeyChoice().Keys, load.ValueBytes)
            : null,
        ClientsSkipNonMembers = Cluster.Profile == ProtocolProfile.Production,
        Faults = Faults,
        TriesChangesOnce = TriesChangesOnce,
        ManualActions = ManualActions,
        HealAllAt = Instant.After(Until),
    };
}

/// <summary>The storage engine that simulated nodes use.</summary>
public enum StorageKind
{
    Memory,

    Sqlite,
}

/// <summary>The cluster section of a scenario file: the nodes and their settings.</summary>
public sealed record ClusterPart
{
    public const int MaxNodes = 1_000;

    public ImmutableArray<NodeId> Nodes { get; init; } = Named(5);

    /// <summary>Generates default node names: A to Z, or n001, n002 and so on for more than 26 nodes.</summary>
    public static ImmutableArray<NodeId> Named(int count) =>
        [.. Enumerable.Range(0, count).Select(index => new NodeId(count <= 26 ? $"{(char)('A' + index)}" : string.Create(CultureInfo.InvariantCulture, $"n{index + 1:000}")))];

    /// <summary>Named groups of nodes that can fail together.</summary>
    public ImmutableArray<(string Name, ImmutableArray<NodeId> Value)> Racks { get; init; } = [];

    /// <summary>The default number of tokens (virtual nodes) per node.</summary>
    public int Tokens { get; init; } = RingMember.DefaultTokens;

    /// <summary>Per-node overrides of the token count.</summary>
    public ImmutableArray<(string Name, int Value)> Weights { get; init; } = [];

    public RingOptions Ring { get; init; } = new();

    public NodeOptions Node { get; init; } = NodeOptions.AllFeatures;

    internal ProtocolProfile Profile { get; init; } = ProtocolProfile.Production;

    internal FeatureOverrides Features { get; init; }

    internal MajorityQuorums Majorities { get; init; }

    public StorageKind Storage { get; init; }

    public DiskOptions Disk { get; init; } = new();

    /// <summary>The nodes' request processing capacity, or null for unlimited capacity.</summary>
    public ServiceOptions? Service { get; init; }

    /// <inheritdoc cref="Scenario.SlowNodesQueue"/>
    internal bool SlowNodesQueue { get; init; }

    /// <summary>The paths of the fields to write even if they have their default. Only the writer sets it.</summary>
    internal ImmutableArray<string> StatedFields { get; init; } = [];

    public ImmutableArray<RingMember> Members => [.. Nodes.Select(node => new RingMember(node, GetTokenCount(node), FindRack(node)))];

    /// <summary>Returns the nodes in a rack, or an empty array if the rack does not exist.</summary>
    public ImmutableArray<NodeId> NodesOf(string rack) => Racks.FirstOrDefault(one => one.Name == rack).Value is { IsDefault: false } nodes ? nodes : [];

    /// <summary>Returns the number of nodes that a selector chooses if all of the initial nodes are up.</summary>
    internal int CountSelected(NodeSelector selector) => Math.Clamp(selector switch
    {
        NodeSelector.All => Nodes.Length,
        NodeSelector.AllExcept except => Nodes.Length - except.Others.Distinct().Sum(CountSelected),
        NodeSelector.Several several => several.Parts.Distinct().Sum(CountSelected),
        NodeSelector.Rack rack => NodesOf(rack.Name).Length,
        NodeSelector.Random random => random.Count,
        _ => 1,
    }, 0, Nodes.Length);

    private int GetTokenCount(NodeId node) => Weights.FirstOrDefault(weight => weight.Name == node.Value) is { Name: not null } own ? own.Value : Tokens;

    private string? FindRack(NodeId node) => Racks.FirstOrDefault(rack => rack.Value.Contains(node)).Name;
}
