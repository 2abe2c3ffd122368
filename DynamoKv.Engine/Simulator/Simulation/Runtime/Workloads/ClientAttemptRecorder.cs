using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Simulation.Runtime.Workloads;

/// <summary>A bounded list of client attempts, in the order in which they were sent.</summary>
internal sealed class ClientAttemptRecorder(int limit)
{
    private readonly ChunkedList<ClientRecord> _records = [];

    public IReadOnlyList<ClientRecord> Attempts => _records;

    /// <summary>The number of attempts that were not recorded because the list was full.</summary>
    public long DroppedCount { get; private set; }

    /// <summary>The number of unrecorded attempts that never reached a node and are missing from the log too.</summary>
    public long DroppedUndeliveredCount { get; private set; }

    /// <summary>Adds a record and returns its index, or -1 if the list is full.</summary>
    public int Add(in ClientRecord record)
    {
        if (_records.Count >= limit)
        {
            DroppedCount++;
            DroppedUndeliveredCount += record.Operation is null ? 1 : 0;
            return -1;
        }

        _records.Add(record);
        return _records.Count - 1;
    }

    public void RecordResponse(int index, in ClientReply reply, Instant now)
    {
        if (index < 0)
        {
            return;
        }

        _records[index] = _records[index] with
        {
            Returned = now,
            Outcome = reply.Outcome,
            Written = reply.Written,
            Shown = reply.IsRead ? ImmutableArray.CreateRange(reply.Siblings, sibling => sibling.Dot) : default,
        };
    }

    public void RecordAbandonment(int index, ClientOutcome outcome, Instant? now)
    {
        if (index >= 0)
        {
            _records[index] = _records[index] with { Returned = now, Outcome = outcome };
        }
    }
}
