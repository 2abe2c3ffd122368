namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>Counts the requests that a node serves, which is much cheaper than decoding them from the log.</summary>
internal sealed class NodeRequestCounter(NodeId self)
{
    private (long AsReplica, long AsCoordinator) _total, _beforeLatest;
    private Instant _latest;

    /// <summary>
    /// Returns the counts without the current instant, which belongs to the interval that starts with it. A replica's
    /// count includes the requests that it coordinates.
    /// </summary>
    public (long AsReplica, long AsCoordinator) CountBefore(Instant now) => now == _latest ? _beforeLatest : _total;

    public void CountInput(object? input, Instant now)
    {
        if (input is Message.ReplicaGet or Message.ReplicaPut or Message.BulkPut)
        {
            Add(now, input is Message.BulkPut bulk ? bulk.Rows.Length : 1, 0);
        }
    }

    public void CountEvent(TraceEvent traceEvent, Instant now)
    {
        if (traceEvent is TraceEvent.Coordinating)
        {
            Add(now, 0, 1);
        }
        else if (traceEvent is TraceEvent.AnswerCounted counted && counted.Replica == self)
        {
            Add(now, 1, 0);
        }
    }

    private void Add(Instant now, int asReplica, int asCoordinator)
    {
        (_beforeLatest, _latest) = (CountBefore(now), now);
        _total = (_total.AsReplica + asReplica, _total.AsCoordinator + asCoordinator);
    }
}
