using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Runtime.Workloads;

namespace DynamoKv.Engine.Simulation.Runtime.Network;

/// <summary>Delays requests and responses between clients and nodes.</summary>
internal sealed class ClientLink(SimulationWorld world, ClientRouter router)
{
    private readonly ClientLatencySampler _latency = new(world.Scenario.Network.Client, world.Nodes, world.RootRandom);

    public void Send(ClientRequest request) => ScheduleDelivery(request.Operation.Entry, new RequestDelivery(router, request));

    public void Send(ClientResponse response) => ScheduleDelivery(response.Operation.Entry, new ResponseDelivery(router, response));

    public TimeSpan SampleLatency(NodeId node) => _latency.Sample(node);

    private void ScheduleDelivery(NodeId node, IScheduledTask task) =>
        world.Queue.Enqueue(new ScheduledEvent((world.Now + SampleLatency(node)).Microseconds, EventClass.ClientDelivery, Payload: task));

    private sealed class RequestDelivery(ClientRouter router, ClientRequest request) : IScheduledTask
    {
        public void Run(in ScheduledEvent due) => router.DeliverRequest(request);
    }

    private sealed class ResponseDelivery(ClientRouter router, ClientResponse response) : IScheduledTask
    {
        public void Run(in ScheduledEvent due) => router.DeliverResponse(response);
    }
}
