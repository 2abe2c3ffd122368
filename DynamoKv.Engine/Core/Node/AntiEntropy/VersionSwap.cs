using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Sends this node's versions of the keys that differ in an exchange, and merges the peer's.</summary>
/// <remarks>
/// The plain protocol sends a key's versions in both directions at once. A real node pulls first, and pushes only if
/// it then still differs from the peer. A node that is catching up therefore sends none of its outdated rows.
/// </remarks>
internal sealed class VersionSwap(
    NodeScope scope, LocalReplica local, AntiEntropyResponder responder, ExchangeParameters parameters,
    FutureReplicaFilter filter, ExchangeStatistics statistics)
{
    private readonly Queue<DifferingKey> _keys = new();
    private readonly Queue<Key> _keysThatDidNotFit = new();
    private readonly HashSet<Key> _pushesAfterPull = []; // Never enumerated.

    // The expected size of a pulled row. Until the first response, it keeps a request to a small batch.
    private long _rowBytes = scope.Pacer.IsEnabled ? scope.Pacer.IdleLimits.Bytes / CopyLimits.SmallBatchKeys : 0;

    public long RejectedPulls { get; private set; }

    public long RejectedPushes { get; private set; }

    public bool HasKeys => _keys.Count > 0 || _keysThatDidNotFit.Count > 0;

    public void Add(DifferingKey differing)
    {
        if (parameters.ShouldPull(differing.Difference) || parameters.ShouldPush(differing.Difference))
        {
            _keys.Enqueue(differing);
        }
    }

    /// <summary>Removes the next keys, and returns the rows to send and the keys to request.</summary>
    public (ImmutableArray<KeyVersions> Offered, ImmutableArray<Key> Wanted) TakeBatch(int maxKeys)
    {
        var offered = ImmutableArray.CreateBuilder<KeyVersions>();
        var wanted = ImmutableArray.CreateBuilder<Key>();
        var remainingBytes = Math.Min(scope.ScanThrottle.PageBytes, scope.Pacer.Limits.Bytes);
        while (wanted.Count < maxKeys && remainingBytes > 0 && _keysThatDidNotFit.TryDequeue(out var again))
        {
            wanted.Add(again);
            remainingBytes -= _rowBytes;
        }

        var batchSize = wanted.Count > 0 ? 0 : Math.Min(maxKeys, _keys.Count);
        for (var taken = 0; taken < batchSize && remainingBytes > 0; taken++)
        {
            var (key, difference) = _keys.Dequeue();
            var isPulled = parameters.ShouldPull(difference) && !TrySkipPull();
            if (isPulled)
            {
                wanted.Add(key);
                remainingBytes -= _rowBytes;
            }

            if (!parameters.ShouldPush(difference))
            {
                continue;
            }

            if (isPulled && scope.Pacer.IsEnabled)
            {
                _pushesAfterPull.Add(key);
            }
            else if (filter.MayPush(key) && local.Read(key) is { IsEmpty: false } held && !TrySkipPush(held))
            {
                offered.Add(new KeyVersions(key, held));
                remainingBytes -= RowWeight.FromVersions(key, held).Bytes;
            }
        }

        return (offered.ToImmutable(), wanted.ToImmutable());
    }

    /// <summary>Returns the expected size of the rows in a request and its response.</summary>
    public long EstimateBytes(Message.SwapVersions request) =>
        CountBytes(request.Offered) + (request.Wanted.Length * _rowBytes);

    /// <summary>Returns the current versions of the rows that are still stored.</summary>
    public ImmutableArray<KeyVersions> ReadAgain(ImmutableArray<KeyVersions> rows) =>
    [
        .. rows.Select(row => new KeyVersions(row.Key, local.Read(row.Key) ?? SiblingSet.Empty))
            .Where(row => !row.Versions.IsEmpty),
    ];

    // The initiator merges in the same way as the peer, so it reuses the method of its own responder.
    public void Merge(Message.VersionsSwapped swapped, Message.SwapVersions request)
    {
        var (pulled, rejectedBefore) = (0, responder.RejectedRowCount);
        foreach (var (key, versions) in swapped.Rows)
        {
            pulled += responder.MergeFromPeer(key, versions) ? 1 : 0;
            if (_pushesAfterPull.Count > 0 && local.HasDigest(key, versions.Digest))
            {
                _pushesAfterPull.Remove(key);
            }
        }

        QueueRemainingWork(swapped.Rows, request.Wanted);
        RejectedPulls += responder.RejectedRowCount - rejectedBefore;
        RejectedPushes += swapped.Rejected;
        var counts = statistics.Counts;
        statistics.Counts = counts with { Pulled = counts.Pulled + pulled, Pushed = counts.Pushed + swapped.Merged };
    }

    private static long CountBytes(ImmutableArray<KeyVersions> rows) =>
        rows.Sum(row => RowWeight.FromVersions(row.Key, row.Versions).Bytes);

    // Only its size shows that a response is full, so every release must use the same page size here.
    private void QueueRemainingWork(ImmutableArray<KeyVersions> rows, ImmutableArray<Key> wanted)
    {
        var bytes = CountBytes(rows);
        var served = bytes >= scope.ScanThrottle.PageBytes ? wanted.IndexOf(rows[^1].Key) + 1 : wanted.Length;
        for (var index = 0; index < wanted.Length; index++)
        {
            if (index >= served)
            {
                _keysThatDidNotFit.Enqueue(wanted[index]);
            }
            else if (_pushesAfterPull.Remove(wanted[index]))
            {
                _keys.Enqueue(new DifferingKey(wanted[index], KeyDifference.Extra));
            }
        }

        if (scope.Pacer.IsEnabled && !rows.IsEmpty)
        {
            _rowBytes = bytes / rows.Length;
        }
    }

    // Once a full disk has rejected a row, the exchange sends that node only deletes. Otherwise, every exchange would
    // resend all the values that the node has missed. Its peers push the deletes in their own exchanges.
    // A rejected delete does not stop the others, because only the receiver knows which of them free space.
    private bool TrySkipPull()
    {
        var isSkipped = RejectedPulls > 0 && local.IsDiskFull;
        RejectedPulls += isSkipped ? 1 : 0;
        return isSkipped;
    }

    private bool TrySkipPush(SiblingSet versions)
    {
        var isSkipped = RejectedPushes > 0 && scope.HasDiskReserve && !DiskReserveRules.HasDelete(versions);
        RejectedPushes += isSkipped ? 1 : 0;
        return isSkipped;
    }
}
