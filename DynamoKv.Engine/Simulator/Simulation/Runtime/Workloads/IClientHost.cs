using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Runtime.Nodes;

namespace DynamoKv.Engine.Simulation.Runtime.Workloads;

/// <summary>
/// Provides time, nodes and a transport to a scenario's named clients. The simulator and real runs both implement it,
/// so they run the same client code. All calls are made on one thread.
/// </summary>
internal interface IClientHost
{
    /// <summary>The current time. In a real run, it can be later than the current event was due.</summary>
    Instant Now { get; }

    DeterministicRandom RootRandom { get; }

    NodeTable Nodes { get; }

    /// <summary>The pending events. The host runs each event's <see cref="IScheduledTask"/> when it is due.</summary>
    EventQueue Queue { get; }

    /// <summary>False if the host ignores <see cref="Log"/>, so that the caller need not create the event.</summary>
    bool IsTracing { get; }

    /// <summary>Returns true if the node's process is running, even if it is paused.</summary>
    bool IsUp(int node);

    /// <summary>Returns true if a client whose node is down may use this one instead.</summary>
    bool AllowsFailoverTo(int node) => IsUp(node);

    /// <summary>Returns the key's primary replicas in the initial ring.</summary>
    ImmutableArray<NodeId> GetPrimaries(Key key);

    /// <summary>Returns the newest placement that a running node knows, or null if none is available.</summary>
    Placement? GetNewestPlacement();

    /// <summary>Returns the placement that a node would tell a client now, or null if it cannot tell one.</summary>
    Placement? FindPlacement(int node);

    /// <summary>
    /// Starts the .NET client's probe of a node. It is not an operation, so no log, metric or history has it. A later
    /// event tells <paramref name="onEnd"/> whether it has passed, unless the node never answers.
    /// </summary>
    void Probe(string client, int node, Action<bool> onEnd, CancellationToken cancellationToken);

    /// <summary>Returns the ID that the node's next operation will have, without reserving the ID.</summary>
    OperationId PeekNextOperationId(int node);

    /// <summary>Sends one attempt of an operation to the node that the request's operation ID names.</summary>
    void Submit(string client, LogicalOperation operation, int attempt, ClientRequest request);

    /// <summary>Records a request that a client could not send.</summary>
    void RecordUnsent(string client, LogicalOperation operation, int attempt, ClientRequest request, ClientLoss reason);

    TimeSpan SampleClientLatency(NodeId node);

    void Log(WorldEvent.OfClient clientEvent);
}
