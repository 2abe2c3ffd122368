// The definition of a simulation run and its scheduled actions.
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Simulation.Runtime.Nodes;

namespace DynamoKv.Engine.Simulation;

/// <summary>Defines a run, apart from user actions. The same scenario and seed give an identical log.</summary>
public sealed record Scenario
{
    public required string Name { get; init; }

    public required ulong Seed { get; init; }

    /// <summary>The nodes, in startup order, which is also the clients' failover order.</summary>
    public required ImmutableArray<RingMember> Members { get; init; }

    /// <summary>Groups of members that initially know only each other. Ungrouped members know all members.</summary>
    public ImmutableArray<ImmutableArray<NodeId>> Islands { get; init; } = [];

    public RingOptions Ring { get; init; } = new();

    public NodeOptions Node { get; init; } = new();

    internal ProtocolProfile Profile { get; init; } = ProtocolProfile.Plain;

    /// <summary>Only random runs use this.</summary>
    internal ImmutableArray<WrongPresumption> WrongPresumptions { get; init; } = [];

    /// <summary>The nodes that exchange only the messages of the last release. Only random runs use this.</summary>
    internal ImmutableArray<NodeId> NodesWithOldestWireVersion { get; init; } = [];

    /// <summary>The time that a node believes each input to take, so that recovery rests in random runs.</summary>
    internal TimeSpan AssumedInputTime { get; init; }

    public NetworkOptions Network { get; init; } = new();

    public DiskOptions Disk { get; init; } = new();

    /// <summary>The request processing speed of the nodes, or null for instant processing.</summary>
    public ServiceOptions? Service { get; init; }

    /// <summary>True if a slow node serves one request at a time, even if its capacity is otherwise unlimited.</summary>
    internal bool SlowNodesQueue { get; init; } = true;

    /// <summary>Null if the cluster starts empty.</summary>
    internal PreloadedKeys? Preload { get; init; }

    /// <summary>The background workload of anonymous clients, or null for none.</summary>
    public WorkloadOptions? Workload { get; init; }

    /// <summary>The named clients and their script. Cannot be combined with <see cref="Workload"/>.</summary>
    public ClientOptions? Clients { get; init; }

    /// <summary>True if clients fail over to a node that was started later only once it is a member.</summary>
    internal bool ClientsSkipNonMembers { get; init; }

    /// <summary>Planned faults, which can select nodes by role and can be triggered by events.</summary>
    public ImmutableArray<PlannedFault> Faults { get; init; } = [];

    /// <summary>True to neither retry nor report a join or leave of <see cref="Faults"/> that is refused.</summary>
    internal bool TriesChangesOnce { get; init; }

    /// <summary>The time at which all faults end and all nodes restart or resume, or null for never.</summary>
    public Instant? HealAllAt { get; init; }

    /// <summary>Manual actions from another run, replayed in time order with ties in list order.</summary>
    public ImmutableArray<ManualAction> ManualActions { get; init; } = [];

    /// <summary>
    /// The scheduled actions. At the same instant, heals run first, then faults, then client requests, each in list
    /// order. An action that no longer applies, such as crashing a node that is down, is skipped.
    /// </summary>
    public ImmutableArray<TimedAction> Timeline { get; init; } = [];
}

/// <summary>An action scheduled at a simulated time.</summary>
public sealed record TimedAction(Instant At, ScenarioAction Action);
