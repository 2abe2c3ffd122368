using DynamoKv.Client.Retries;
using DynamoKv.Client.Routing;
using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Runtime.Workloads;

namespace DynamoKv.Engine.Simulation.Runtime.DotNetClients;

/// <summary>The addresses of one .NET client, and what it has learned about their health and their ranges.</summary>
internal sealed class DotNetAddressList : IScheduledTask
{
    private readonly IClientHost _host;
    private string _client = ""; // The named client whose request is choosing a node, and whose cuts a probe meets.

    /// <param name="nodes">The index in the node table of each address.</param>
    /// <param name="start">A random fraction that selects the first address.</param>
    public DotNetAddressList(IClientHost host, int[] nodes, TimeProvider time, double start, TimeSpan attemptTimeout)
    {
        (_host, Nodes) = (host, nodes);
        Rotation = new NodeRotation(
            [.. nodes.Select(_ => AttemptFailure.Address)], time, start, attemptTimeout, StartProbe);
        Router = new ReplicaRouter(Rotation, time, (address, _) => StartFetch(nodes[address]));
    }

    public int[] Nodes { get; }

    public NodeRotation Rotation { get; }

    private ReplicaRouter Router { get; }

    /// <summary>Returns the address for a request's first attempt.</summary>
    public int Choose(string client, ClientRequest request)
    {
        _client = client;
        return Router.Choose(request.Key.Text, isWrite: request.Kind != OperationKind.Get);
    }

    public void RecordResponse(int address)
    {
        if (_host.FindPlacement(Nodes[address]) is { } placement)
        {
            Router.RecordResponse(address, SimulatedRouting.FindOffer(_host.Nodes[Nodes[address]], placement));
        }
    }

    /// <summary>Ends a fetch of the routing table.</summary>
    public void Run(in ScheduledEvent due)
    {
        if (_host.FindPlacement(due.Node) is { } placement)
        {
            Router.Install(SimulatedRouting.ToMap(placement));
        }
    }

    private void StartProbe(int address, CancellationToken cancellationToken) => _host.Probe(
        _client,
        Nodes[address],
        hasPassed =>
        {
            if (!cancellationToken.IsCancellationRequested)
            {
                Rotation.EndProbe(address, hasPassed);
            }
        },
        cancellationToken);

    // The fetch takes a round trip. It is not an operation, so no log, metric or history has it.
    private void StartFetch(int node)
    {
        var id = _host.Nodes[node];
        var end = _host.Now + _host.SampleClientLatency(id) + _host.SampleClientLatency(id);
        _host.Queue.Enqueue(new ScheduledEvent(end.Microseconds, EventClass.ClientDelivery, node, Payload: this));
    }
}
