// The state of a bulk write, whose puts share messages, acknowledgements and timers.
using System.Numerics;
using DynamoKv.Engine.Node.Coordination;
using DynamoKv.Engine.Node.Writes;

namespace DynamoKv.Engine.Node.Bulk;

/// <summary>Tracks a group of puts that have the same replica set and are acknowledged together.</summary>
/// <param name="tally">Counts the replicas that have stored all the puts.</param>
internal sealed class PendingBulkWrite(QuorumCounter tally, int expectedCount)
{
    public List<BulkWriteItem> Puts { get; } = new((int)BitOperations.RoundUpToPowerOf2((uint)expectedCount));

    public QuorumCounter QuorumCounter { get; } = tally;

    /// <summary>When the puts started. They share a timeout, so they must have started together.</summary>
    public required Instant StartedAt { get; init; }

    /// <summary>The contacted nodes that were reachable when the puts started. They suffice for the quorum.</summary>
    /// <remarks>An unreachable replica without a fallback node gets the puts too, but nothing waits for it.</remarks>
    public required ulong AwaitedMask { get; init; }

    public bool HasAllAcknowledgements => (AwaitedMask & ~QuorumCounter.ResponseMasks.Succeeded) == 0;

    public long ValueBytes { get; set; }

    /// <summary>True once the bulk write accepts no more puts.</summary>
    public bool IsSent { get; set; }

    /// <summary>The ID of the first put, which identifies the bulk write.</summary>
    public OperationId Id => SplitOperationIds?[0] ?? Puts[0].Request.Operation;

    public bool IsCompleted { get; set; }

    /// <summary>
    /// The IDs of the individual puts, or null until the bulk write is split. After a split, responses and timers are
    /// passed to each put.
    /// </summary>
    public OperationId[]? SplitOperationIds { get; set; }

    /// <summary>True once the shared fallback timer has fired. Each put then has its own timer.</summary>
    public bool HasFallbackTimerFired { get; set; }
}

/// <summary>One put in a bulk write, already stored by its coordinator.</summary>
internal readonly record struct BulkWriteItem(ClientRequest Request, PreferenceListGroup Group, RingPosition Position, CreatedVersion Version)
{
    /// <summary>Converts this put to an individual write, keeping the acknowledgements received so far.</summary>
    public PendingWrite ToPendingWrite()
    {
        var operation = Group.FirstOperation.For(Request);
        var write = new PendingWrite(operation, operation.CreateWriteQuorumCounter(), Version);
        foreach (var replica in Group.BulkWrite.QuorumCounter.Succeeded)
        {
            write.QuorumCounter.Succeed(replica);
        }

        write.IsCompleted = Group.BulkWrite.IsCompleted;
        return write;
    }
}

/// <summary>The puts in a bulk write whose replicas have the same preference order.</summary>
/// <param name="first">The first put's operation. The others differ only in their requests and entry nodes.</param>
internal sealed class PreferenceListGroup(CoordinatedOperation first, PendingBulkWrite bulk)
{
    private Participation? _participation;

    public CoordinatedOperation FirstOperation { get; } = first;

    public PendingBulkWrite BulkWrite { get; } = bulk;

    /// <summary>The participating replicas. The value is cached, so read it only after the write completes.</summary>
    public Participation Replicas => _participation ??= InPreferenceOrder(Participation.Of(BulkWrite.QuorumCounter));

    private Participation InPreferenceOrder(Participation shared) =>
        new(FirstOperation.Replicas.Nodes, shared.Succeeded, [], shared.Silent, shared.Required)
        {
            Hinted = shared.Hinted,
        };
}
