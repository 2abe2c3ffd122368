namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>Counts the requests that a node serves, which is much cheaper than decoding them from the log.</summary>
internal sealed class NodeRequestCounter(NodeId self)
{
    /// <summary>The reads and writes of this node's copy, for other coordinators and for its own requests.</summary>
    public long AsReplica { get; private set; }

    public long AsCoordinator { get; private set; }

    public void CountInput(object? input) => AsReplica += input switch
    {
        Message.ReplicaGet or Message.ReplicaPut => 1,
        Message.BulkPut bulk => bulk.Rows.Length,
        _ => 0,
    };

    public void CountEvent(TraceEvent traceEvent)
    {
        if (traceEvent is TraceEvent.Coordinating)
        {
            AsCoordinator++;
        }
        else if (traceEvent is TraceEvent.AnswerCounted counted && counted.Replica == self)
        {
            AsReplica++;
        }
    }
}
