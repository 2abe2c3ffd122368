using System.Runtime.InteropServices;
using DynamoKv.Engine.Node.Routing;
using DynamoKv.Engine.Node.Writes;

namespace DynamoKv.Engine.Node.Bulk;

/// <summary>Replicates puts that share the same replicas in one message (docs/adr/0036).</summary>
/// <remarks>
/// Only the success path is handled here. After a rejection or timeout, the bulk write is split and its puts continue
/// individually in <see cref="WriteCoordinator"/>.
/// </remarks>
internal sealed class BulkWriteCoordinator(NodeScope scope, WriteCoordinator writes, ResponseRouter responses)
{
    // A bulk write stays in this dictionary until it times out, even after it is split.
    private readonly Dictionary<OperationId, PendingBulkWrite> _pendingBulkWrites = [];
    private int _stragglerCount; // The number of completed puts that are still waiting for a replica.

    public int PendingCount => InFlightCount + _stragglerCount;

    /// <summary>The number of puts whose clients are still waiting.</summary>
    public int InFlightCount { get; private set; }

    /// <summary>Replicates puts that this node has already stored.</summary>
    public void Start(PendingBulkWrite bulk)
    {
        if (bulk.Puts.Count == 0)
        {
            return;
        }

        if (bulk.Puts is [var only])
        {
            scope.Outbox.Schedule(scope.Options.RequestTimeout, new NodeTimer.OperationTimeout(bulk.Id));
            writes.Replicate(only.ToPendingWrite());
            return;
        }

        _pendingBulkWrites.Add(bulk.Id, bulk);
        InFlightCount += bulk.Puts.Count;
        if (bulk.QuorumCounter.Asked.Length > 1)
        {
            Send(bulk);
        }

        RecordAcknowledgement(bulk, scope.Self);
    }

    public void Handle(Message.BulkPutAnswered message, NodeId sender)
    {
        if (!_pendingBulkWrites.TryGetValue(message.Operation, out var bulk))
        {
            return;
        }

        if (bulk.SplitOperationIds is null && message.Refused.IsEmpty)
        {
            RecordAcknowledgement(bulk, sender);
            return;
        }

        var reasons = message.Refused.ToLookup(row => row.GetOperation(message.Operation), row => row.Reason);
        foreach (var id in Split(bulk))
        {
            if (reasons.Contains(id))
            {
                writes.Handle(new Message.ReplicaPutRefused(id, reasons[id].First()), sender);
            }
            else
            {
                writes.Handle(new Message.ReplicaPutAcknowledged(id), sender);
            }
        }
    }

    public void Handle(NodeTimer.FallbackDue timer)
    {
        if (!_pendingBulkWrites.TryGetValue(timer.Operation, out var bulk) || bulk.HasFallbackTimerFired)
        {
            writes.Handle(timer);
            return;
        }

        bulk.HasFallbackTimerFired = true;
        foreach (var id in Split(bulk))
        {
            writes.Handle(new NodeTimer.FallbackDue(id));
        }
    }

    public void Handle(NodeTimer.OperationTimeout timer)
    {
        if (!_pendingBulkWrites.Remove(timer.Operation, out var bulk))
        {
            writes.Handle(timer);
            return;
        }

        foreach (var id in Split(bulk))
        {
            writes.Handle(new NodeTimer.OperationTimeout(id));
        }
    }

    private static ImmutableArray<BulkRow> BuildRows(ReadOnlySpan<BulkWriteItem> puts)
    {
        var (rows, firstEntry) = (new BulkRow[puts.Length], puts[0].Request.Operation.Entry);
        for (var index = 0; index < rows.Length; index++)
        {
            ref readonly var put = ref puts[index];
            var (entry, number) = put.Request.Operation;
            rows[index] = new BulkRow(number, put.Request.Key, put.Position, put.Version.Versions, put.Version.Replaces)
            {
                Entry = entry == firstEntry ? null : entry,
            };
        }

        return ImmutableCollectionsMarshal.AsImmutableArray(rows);
    }

    private void Send(PendingBulkWrite bulk)
    {
        var message = new Message.BulkPut(bulk.Id, BuildRows(CollectionsMarshal.AsSpan(bulk.Puts)), scope.RingEpoch);
        var replicas = bulk.QuorumCounter.Replicas;
        foreach (var node in replicas.Nodes)
        {
            if (node != scope.Self)
            {
                var intended = replicas.IntendedOf(node);
                scope.Outbox.Send(node, intended is null ? message : message with { IntendedFor = intended });
            }
        }

        scope.Outbox.Schedule(scope.Options.RequestTimeout, new NodeTimer.OperationTimeout(bulk.Id));
        if (bulk.Puts[0].Group.FirstOperation.IsSloppy)
        {
            scope.Outbox.Schedule(scope.Options.Handoff!.FallbackAfter, new NodeTimer.FallbackDue(bulk.Id));
        }
    }

    private void RecordAcknowledgement(PendingBulkWrite bulk, NodeId replica)
    {
        if (!bulk.QuorumCounter.Succeed(replica))
        {
            return; // The acknowledgement is a duplicate.
        }

        if (scope.Outbox.IsTracing)
        {
            TraceAcknowledgement(bulk, replica);
        }

        if (!bulk.IsCompleted && bulk.QuorumCounter.State == QuorumState.Reached)
        {
            Complete(bulk);
        }

        if (bulk.HasAllAcknowledgements)
        {
            _pendingBulkWrites.Remove(bulk.Id);
            _stragglerCount -= bulk.Puts.Count;
        }
        else if (bulk.IsCompleted && _stragglerCount > scope.Options.MaxPendingOperations)
        {
            Split(bulk); // Split the bulk write so that the write coordinator can evict its oldest puts.
        }
    }

    private void TraceAcknowledgement(PendingBulkWrite bulk, NodeId replica)
    {
        var (reached, needed) = (bulk.QuorumCounter.SucceededCount, bulk.QuorumCounter.Needed);
        foreach (var put in bulk.Puts)
        {
            scope.Outbox.Trace(new TraceEvent.AnswerCounted(put.Request.Operation, replica, true, reached, needed));
        }
    }

    private void Complete(PendingBulkWrite bulk)
    {
        CoreInvariant.Assert(bulk.Puts.Count <= InFlightCount, "a bulk put must be open until it completes", InFlightCount);
        bulk.IsCompleted = true;
        (InFlightCount, _stragglerCount) = (InFlightCount - bulk.Puts.Count, _stragglerCount + bulk.Puts.Count);
        foreach (ref readonly var put in CollectionsMarshal.AsSpan(bulk.Puts))
        {
            var stored = put.Version.ToResponse(put.Request, scope.Self, put.Group.Replicas);
            responses.Complete(put.Group.FirstOperation, put.Request.Operation.Entry, stored);
        }
    }

    /// <summary>Splits a bulk write into individual writes, unless already split, and returns their IDs.</summary>
    private OperationId[] Split(PendingBulkWrite bulk)
    {
        if (bulk.SplitOperationIds is null)
        {
            _stragglerCount -= bulk.IsCompleted ? bulk.Puts.Count : 0;
            InFlightCount -= bulk.IsCompleted ? 0 : bulk.Puts.Count;
            CoreInvariant.Assert(InFlightCount >= 0, "the number of open puts must not be negative", InFlightCount);
            bulk.SplitOperationIds = [.. bulk.Puts.Select(put => put.Request.Operation)];
            bulk.Puts.ForEach(put => writes.TakeOver(put.ToPendingWrite()));
            bulk.Puts.Clear();
        }

        return bulk.SplitOperationIds;
    }
}
