// Accepts inputs for a simulated node, queuing the requests that have a service time.
using DynamoKv.Engine.Experiments.Timelines.ByNode;

namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

internal sealed partial class SimulatedNode
{
    private ServiceQueue? _serviceQueue;

    public ServiceQueue ServiceQueue => _serviceQueue ??= new ServiceQueue(world, this);

    /// <summary>The work before each pause and resumption, which keeps a backlog out of the pause.</summary>
    public List<(long At, NodeWork Work)> WorkCheckpoints { get; } = [];

    public bool HasCapacityFor(object? input) => _inputQueue.Count < world.Options.MaxWaitingInputs && (!ServiceQueue.RequiresService(input) || ServiceQueue.HasCapacity);

    /// <inheritdoc cref="ServiceQueue.MaxDelayedLength"/>
    public int MaxDelayedQueueLength => _serviceQueue?.MaxDelayedLength ?? 0;

    public long DispatchedInputs { get; private set; }

    public int WaitingInputs => _inputQueue.Count;

    public NodeWork MeasureWork()
    {
        var (busy, waiting) = _serviceQueue?.MeasureTimes() ?? default;
        var (asReplica, asCoordinator) = _requests.CountBefore(world.Now);
        return new NodeWork(asReplica, asCoordinator, busy, waiting);
    }

    /// <summary>Accepts an input, routing it through the service queue if necessary.</summary>
    public void Receive(NodeInput input, long cause)
    {
        var arrived = new QueuedNodeInput(input, cause);
        if (ServiceQueue.RequiresService(input.What))
        {
            ServiceQueue.Enqueue(arrived);
        }
        else
        {
            Dispatch(arrived);
        }
    }

    /// <summary>Processes an input now if the node is idle, and otherwise queues it for the next batch.</summary>
    public void Dispatch(in QueuedNodeInput arrived)
    {
        DispatchedInputs++;
        if (_inputQueue.Count == 0 && IsIdle)
        {
            ProcessBatch(arrived);
        }
        else
        {
            _inputQueue.Enqueue(arrived);
        }

        ProcessQueuedInputs();
    }
}
