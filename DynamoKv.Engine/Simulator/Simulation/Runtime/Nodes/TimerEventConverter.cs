using DynamoKv.Engine.Simulation.Events;

namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>
/// Converts between timers and scheduled events. Operation timers stay pending for seconds after their operations
/// complete, so they are stored as plain fields to reduce garbage collection.
/// </summary>
internal static class TimerEventConverter
{
    private const int NoCoordinator = -1;

    public static ScheduledEvent ToEvent(NodeTimer timer, Instant due, int node, long incarnation, long cause, NodeTable nodes)
    {
        var (coordinator, operation) = (NoCoordinator, default(OperationId));
        if (timer is NodeTimer.OperationTimeout timeout)
        {
            operation = timeout.Operation;
        }
        else if (timer is NodeTimer.ForwardTimeout forward && nodes.TryFind(forward.Coordinator, out coordinator))
        {
            operation = forward.Operation;
        }

        return new ScheduledEvent(due.Microseconds, EventClass.Timer, node, coordinator, incarnation, cause, (object?)operation.Entry.Value ?? timer, operation.Number);
    }

    public static NodeTimer ToTimer(in ScheduledEvent due, NodeTable nodes)
    {
        if (due.Payload is not string entry)
        {
            return (NodeTimer)due.Payload!;
        }

        var operation = new OperationId(NodeId.CreateUnchecked(entry), due.Operation);
        return due.Sender == NoCoordinator ? new NodeTimer.OperationTimeout(operation) : new NodeTimer.ForwardTimeout(operation, nodes[due.Sender]);
    }
}
