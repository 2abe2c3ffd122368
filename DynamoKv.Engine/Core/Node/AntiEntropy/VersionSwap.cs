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
    FutureReplicaFilter filter, ExchangeStatistics statistics, RecoveryWindow window)
{
    private readonly Queue<DifferingKey> _keys = new();
    private readonly Queue<Key> _keysThatDidNotFit = new();
    private readonly HashSet<Key> _pushesAfterPull = []; // Never enumerated.

    // The average size of the rows in the latest response. The plain protocol does not measure it.
    private long? _rowBytes = scope.RecoveryPolicy.AdaptsToLinks ? null : 0;

    /// <summary>The number of requested keys to which the peer has responded.</summary>
    public long CompletedPulls { get; private set; }

    /// <summary>The size of the rows that the peer has sent.</summary>
    public long PulledBytes { get; private set; }

    public long RejectedPulls { get; private set; }

    public long RejectedPushes { get; private set; }

    public bool HasKeys => _keys.Count > 0 || _keysThatDidNotFit.Count > 0;

    // Until the size is known, a peer that accepts no byte limit is asked for a single key.
    private long ExpectedRowBytes =>
        _rowBytes ?? (scope.Supports(parameters.Peer, WireVersion.FlowControl) ? 0 : window.MessageBytes);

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
        var remainingBytes = window.MessageBytes;
        while (wanted.Count < maxKeys && remainingBytes > 0 && _keysThatDidNotFit.TryDequeue(out var again))
        {
            wanted.Add(again);
            remainingBytes -= ExpectedRowBytes;
        }

        var batchSize = wanted.Count > 0 ? 0 : Math.Min(maxKeys, _keys.Count);
        for (var taken = 0; taken < batchSize && remainingBytes > 0; taken++)
        {
            var (key, difference) = _keys.Dequeue();
            var isPulled = parameters.ShouldPull(difference) && !TrySkipPull();
            if (isPulled)
            {
                wanted.Add(key);
                remainingBytes -= ExpectedRowBytes;
            }

            if (!parameters.ShouldPush(difference))
            {
                continue;
            }

            if (isPulled && scope.RecoveryPolicy.PullsBeforePushing)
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
    public long EstimateBytes(Message.SwapVersions request)
    {
        var limit = request.ByteLimit > 0 ? request.ByteLimit : long.MaxValue;
        var pulled = request.Wanted.IsEmpty ? 0
            : _rowBytes is { } rowBytes ? Math.Min(request.Wanted.Length * rowBytes, Math.Max(limit, rowBytes))
            : window.Bytes; // Rows of unknown size travel alone.
        return CountBytes(request.Offered) + pulled;
    }

    /// <summary>Prepares a request for a retry, with only as many rows as now fit in a message.</summary>
    /// <remarks>The rows are read again, because an old copy could bring back a reaped key.</remarks>
    public Message.SwapVersions Renew(Message.SwapVersions request)
    {
        var offered = ImmutableArray.CreateBuilder<KeyVersions>();
        var remainingBytes = window.MessageBytes;
        foreach (var (key, _) in request.Offered)
        {
            if (remainingBytes <= 0)
            {
                _keys.Enqueue(new DifferingKey(key, KeyDifference.Extra));
            }
            else if (local.Read(key) is { IsEmpty: false } held)
            {
                offered.Add(new KeyVersions(key, held));
                remainingBytes -= RowWeight.FromVersions(key, held).Bytes;
            }
        }

        return request with { Offered = offered.DrainToImmutable() };
    }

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

        QueueRemainingWork(swapped, request.Wanted);
        RejectedPulls += responder.RejectedRowCount - rejectedBefore;
        RejectedPushes += swapped.Rejected;
        var counts = statistics.Counts;
        statistics.Counts = counts with { Pulled = counts.Pulled + pulled, Pushed = counts.Pushed + swapped.Merged };
    }

    private static long CountBytes(ImmutableArray<KeyVersions> rows) =>
        rows.Sum(row => RowWeight.FromVersions(row.Key, row.Versions).Bytes);

    // If the request stated no limit, the peer cuts its response at the page size, and only the size shows that.
    private void QueueRemainingWork(Message.VersionsSwapped swapped, ImmutableArray<Key> wanted)
    {
        var (rows, bytes) = (swapped.Rows, CountBytes(swapped.Rows));
        var served = swapped.Served > 0 ? swapped.Served
            : bytes >= scope.ScanThrottle.PageBytes ? wanted.IndexOf(rows[^1].Key) + 1
            : wanted.Length;
        CompletedPulls += served;
        PulledBytes += bytes;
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

        if (scope.RecoveryPolicy.AdaptsToLinks && !rows.IsEmpty)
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
