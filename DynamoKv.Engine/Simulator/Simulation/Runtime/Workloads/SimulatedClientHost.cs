using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Runtime.DotNetClients;
using DynamoKv.Engine.Simulation.Runtime.Nodes;

namespace DynamoKv.Engine.Simulation.Runtime.Workloads;

/// <summary>Connects the named clients to the simulated cluster.</summary>
internal sealed class SimulatedClientHost(SimulationWorld world, ClientRouter router) : IClientHost
{
    private readonly DeterministicRandom _probeRandom = world.RootRandom.Stream("probes");

    public Instant Now => world.Now;

    public DeterministicRandom RootRandom => world.RootRandom;

    public NodeTable Nodes => world.Nodes;

    public EventQueue Queue => world.Queue;

    public bool IsTracing => world.Log.IsTracing;

    public bool IsUp(int node) => world.Processes[node].IsUp;

    public bool AllowsFailoverTo(int node) => world.AllowsFailoverTo(node);

    public ImmutableArray<NodeId> GetPrimaries(Key key) =>
        world.Ring.PreferenceListOf(key, world.Scenario.Node.Quorum.N);

    public Placement? GetNewestPlacement() => world.Membership.GetNewestPlacement();

    public Placement? FindPlacement(int node) => world.Processes[node].ReportedPlacement;

    public void Probe(string client, int node, Action<bool> onEnd, CancellationToken cancellationToken) =>
        new SimulatedProbe(world, _probeRandom, node, () => !router.Cuts.Separates(client, Nodes[node]), onEnd).Start();

    public OperationId PeekNextOperationId(int node) => router.PeekNextOperationId(node);

    public void Submit(string client, LogicalOperation operation, int attempt, ClientRequest request) =>
        router.Submit(request);

    public void RecordUnsent(
        string client, LogicalOperation operation, int attempt, ClientRequest request, ClientLoss reason)
    {
        if (IsTracing)
        {
            Log(new WorldEvent.ClientLeft(client, operation.Name, null, reason));
        }
    }

    public TimeSpan SampleClientLatency(NodeId node) => router.SampleClientLatency(node);

    public void Log(WorldEvent.OfClient clientEvent) => world.Log.Add(world.Now, null, 0, clientEvent);
}
