using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Drives one anti-entropy exchange from the initiator's side (Dynamo paper, section 4.7).</summary>
/// <remarks>
/// <para>The initiator sends one request at a time, and the peer's <see cref="AntiEntropyResponder"/> responds.</para>
/// <list type="number">
/// <item>Compare hashes from the root down (<see cref="MerkleDescent"/>). Equal roots end the exchange.</item>
/// <item>List the keys in the leaves that differ, and find the keys whose versions differ.</item>
/// <item>Swap the versions of those keys, and merge them on both nodes.</item>
/// </list>
/// <para>
/// Hashes do not show which node is ahead. The merge decides that: it drops superseded versions, and keeps concurrent
/// versions as siblings (section 4.4). A tombstone is a version too, so deletes spread in the same way.
/// </para>
/// </remarks>
/// <param name="view">The trees of all ranges that the two nodes share, joined under one root.</param>
internal sealed class AntiEntropyExchange(
    NodeScope scope, LocalReplica local, AntiEntropyResponder responder, AntiEntropyOptions options, MerkleView view,
    ExchangeParameters parameters, FutureReplicaFilter filter, ExchangeId id)
{
    private readonly ExchangeStatistics _statistics = new();
    private readonly MerkleDescent _descent = new(view) { SkipsRange = filter.Skips };
    private readonly Queue<DifferingKey> _keysToSynchronize = new();
    private readonly ExchangeTerms _terms =
        new(scope.RingEpoch, view.Shape, IsByHand: parameters.CommandNumber is not null);
    private Message.OfExchange? _pendingRequest; // Null if no request is outstanding.
    private ImmutableArray<Key> _remainingRequestedKeys = []; // The keys that did not fit in the last response.
    private int _requestNumber;
    private int _retryCount;
    private int _nextLeafIndex;
    private Key? _keyCursor;
    private bool _hasTracedDifferingBuckets;
    private long _rejectedPulls, _rejectedPushes;

    public ExchangeId Id => id;

    public ExchangeParameters Parameters => parameters;

    public ComparisonCounts Counts => _statistics.Counts;

    public bool IsComplete { get; private set; }

    /// <summary>True if this node will hold all the data found on the peer once the exchange completes.</summary>
    public bool PullsAllPeerData =>
        parameters.ShouldPull(KeyDifference.Missing) && _rejectedPulls == 0 && !_descent.HasSkippedDifferences;

    public void Start()
    {
        scope.Outbox.Trace(new TraceEvent.ExchangeStarted(
            id, parameters.Peer, view.RangeCount, view.KeyCount, _terms.IsByHand, parameters.IsDryRun));
        SendNextRequest();
    }

    // Steps 2 and 3 alternate, so that only one batch of differing keys is in memory. Returns null at the end.
    private Message.OfExchange? CreateNextRequest()
    {
        if (!_descent.IsOver)
        {
            return new Message.CompareHashes(id, _requestNumber, _terms, _descent.Next(options.BatchKeys));
        }

        var hasKeysToSwap = _keysToSynchronize.Count > 0 || !_remainingRequestedKeys.IsEmpty;
        return hasKeysToSwap ? CreateSwapRequest() : CreateListRequest();
    }

    /// <summary>Handles a response from the peer. Late and duplicate responses are ignored.</summary>
    public void Handle(Message.OfAntiEntropy response)
    {
        if (_pendingRequest is null || response.Step != _requestNumber)
        {
            return;
        }

        RecordMessageSize(response);
        switch (response)
        {
            case Message.HashesCompared compared:
                Descend(compared);
                break;
            case Message.KeysListed listed when _pendingRequest is Message.ListKeys request:
                FindDifferingKeys(listed, request);
                break;
            case Message.VersionsSwapped swapped when _pendingRequest is Message.SwapVersions request:
                MergePeerVersions(swapped, request);
                break;
            default:
                return;
        }

        Advance();
    }

    // Step 1: continue only below the tree nodes whose hashes differ, and collect the leaves that differ.
    private void Descend(Message.HashesCompared compared)
    {
        _descent.Take(compared.Differing);
        _statistics.Counts = Counts with { Hashes = _descent.HashesCompared, Buckets = _descent.Leaves.Count };
    }

    // Step 2: request the peer's keys in those leaves, each with a digest (a hash) of its versions.
    private Message.ListKeys? CreateListRequest()
    {
        ImmutableArray<MerkleAddress> leaves = [.. _descent.Leaves.Skip(_nextLeafIndex).Take(options.BatchKeys)];
        return leaves.IsEmpty ? null : new Message.ListKeys(id, _requestNumber, _terms, leaves, _keyCursor);
    }

    // A full response ends within a leaf, at the key Reached, and the next request resumes After that key. This node
    // lists its own keys between the same two points.
    private void FindDifferingKeys(Message.KeysListed listed, Message.ListKeys request)
    {
        var localDigests = new List<KeyDigest>();
        var complete = Math.Min(listed.CompleteLeaves, request.Leaves.Length);
        for (var index = 0; index < complete; index++)
        {
            localDigests.AddRange(view.KeysOf(request.Leaves[index], index == 0 ? request.After : null));
        }

        if (listed.Reached is { } reached && complete < request.Leaves.Length)
        {
            var partialLeaf = view.KeysOf(request.Leaves[complete], complete == 0 ? request.After : null);
            localDigests.AddRange(partialLeaf.TakeWhile(entry => entry.Key.CompareTo(reached) <= 0));
        }

        _nextLeafIndex += complete;
        _keyCursor = listed.Reached;
        CompareDigests(localDigests, listed.Keys);
    }

    // A key is missing if only the peer has it, and extra if only this node has it.
    private void CompareDigests(List<KeyDigest> localDigests, ImmutableArray<KeyDigest> peerDigests)
    {
        var unmatched = localDigests.ToDictionary(entry => entry.Key, entry => entry.Digest);
        foreach (var (key, digest) in peerDigests)
        {
            var isStoredLocally = unmatched.Remove(key, out var localDigest);
            if (!isStoredLocally)
            {
                RecordDifference(new DifferingKey(key, KeyDifference.Missing));
            }
            else if (localDigest != digest)
            {
                RecordDifference(new DifferingKey(key, KeyDifference.Mismatched));
            }
        }

        foreach (var (key, _) in localDigests)
        {
            if (unmatched.ContainsKey(key) && filter.MayPush(key))
            {
                RecordDifference(new DifferingKey(key, KeyDifference.Extra));
            }
        }
    }

    private void RecordDifference(DifferingKey differing)
    {
        var isReported = _statistics.RecordDifference(differing);
        if (isReported && scope.Outbox.IsNotingChanges)
        {
            scope.Outbox.Trace(new TraceEvent.KeyDiffers(id, parameters.Peer, differing.Key, differing.Difference));
        }

        if (parameters.ShouldPull(differing.Difference) || parameters.ShouldPush(differing.Difference))
        {
            _keysToSynchronize.Enqueue(differing);
        }
    }

    // Step 3: send this node's versions of the differing keys, and request the peer's.
    private Message.SwapVersions CreateSwapRequest()
    {
        if (!_remainingRequestedKeys.IsEmpty)
        {
            return new Message.SwapVersions(id, _requestNumber, _terms, Offered: [], _remainingRequestedKeys);
        }

        var offered = ImmutableArray.CreateBuilder<KeyVersions>();
        var wanted = ImmutableArray.CreateBuilder<Key>();
        var remainingBytes = scope.ScanThrottle.PageBytes;
        var batchSize = Math.Min(options.BatchKeys, _keysToSynchronize.Count);
        for (var taken = 0; taken < batchSize && remainingBytes > 0; taken++)
        {
            var (key, difference) = _keysToSynchronize.Dequeue();
            if (parameters.ShouldPull(difference) && !TrySkipPull())
            {
                wanted.Add(key);
            }

            var held = parameters.ShouldPush(difference) && filter.MayPush(key) ? local.Read(key) : null;
            if (held is { IsEmpty: false } && !TrySkipPush(held))
            {
                offered.Add(new KeyVersions(key, held));
                remainingBytes -= RowWeight.FromVersions(key, held).Bytes;
            }
        }

        return new Message.SwapVersions(id, _requestNumber, _terms, offered.ToImmutable(), wanted.ToImmutable());
    }

    // Once a full disk has rejected a row, the exchange sends that node only deletes. Otherwise, every exchange would
    // resend all the values that the node has missed. Its peers push the deletes in their own exchanges.
    // A rejected delete does not stop the others, because only the receiver knows which of them free space.
    private bool TrySkipPull()
    {
        var isSkipped = _rejectedPulls > 0 && local.IsDiskFull;
        _rejectedPulls += isSkipped ? 1 : 0;
        return isSkipped;
    }

    private bool TrySkipPush(SiblingSet versions)
    {
        var isSkipped = _rejectedPushes > 0 && scope.HasDiskReserve && !DiskReserveRules.HasDelete(versions);
        _rejectedPushes += isSkipped ? 1 : 0;
        return isSkipped;
    }

    // The initiator merges in the same way as the peer, so it reuses the method of its own responder.
    private void MergePeerVersions(Message.VersionsSwapped swapped, Message.SwapVersions request)
    {
        var (pulled, rejectedBefore) = (0, responder.RejectedRowCount);
        foreach (var (key, versions) in swapped.Rows)
        {
            var hasChanged = responder.MergeFromPeer(key, versions);
            pulled += hasChanged ? 1 : 0;
        }

        _remainingRequestedKeys = GetKeysThatDidNotFit(swapped, request);
        _rejectedPulls += responder.RejectedRowCount - rejectedBefore;
        _rejectedPushes += swapped.Rejected;
        _statistics.Counts = Counts with { Pulled = Counts.Pulled + pulled, Pushed = Counts.Pushed + swapped.Merged };
    }

    private ImmutableArray<Key> GetKeysThatDidNotFit(Message.VersionsSwapped swapped, Message.SwapVersions request)
    {
        var bytes = swapped.Rows.Sum(row => RowWeight.FromVersions(row.Key, row.Versions).Bytes);
        var isFull = bytes >= scope.ScanThrottle.PageBytes;
        return isFull ? request.Wanted[(request.Wanted.IndexOf(swapped.Rows[^1].Key) + 1)..] : [];
    }

    private void Advance()
    {
        _pendingRequest = null;
        var hasFoundDifferingLeaves = _descent.IsOver && _descent.Leaves.Count > 0;
        if (hasFoundDifferingLeaves && !_hasTracedDifferingBuckets)
        {
            _hasTracedDifferingBuckets = true;
            scope.Outbox.Trace(
                new TraceEvent.BucketsDiffer(id, parameters.Peer, _descent.Leaves.Count, _descent.HashesCompared));
        }

        var isPauseDue = _requestNumber % options.BatchesPerStep == 0;
        if (isPauseDue)
        {
            scope.Outbox.Schedule(options.StepEvery, new NodeTimer.ExchangeRested(id, _requestNumber));
        }
        else
        {
            SendNextRequest();
        }
    }

    public void Handle(NodeTimer.ExchangeRested timer)
    {
        if (_pendingRequest is null && timer.Step == _requestNumber)
        {
            SendNextRequest();
        }
    }

    private void SendNextRequest()
    {
        _requestNumber++;
        _retryCount = 0;
        _pendingRequest = CreateNextRequest();
        IsComplete = _pendingRequest is null;
        if (!IsComplete)
        {
            SendPendingRequest();
        }
    }

    private void SendPendingRequest()
    {
        RecordMessageSize(_pendingRequest!);
        scope.Outbox.Send(parameters.Peer, _pendingRequest!);
        scope.Outbox.Schedule(options.AnswerWithin, new NodeTimer.ExchangeTimeout(id, _requestNumber));
    }

    /// <summary>Resends the outstanding request. Returns false if the retries are exhausted.</summary>
    public bool Handle(NodeTimer.ExchangeTimeout timer)
    {
        if (_pendingRequest is null || timer.Step != _requestNumber)
        {
            return true;
        }

        if (AreRowsQueued())
        {
            scope.Outbox.Schedule(options.AnswerWithin, timer);
            return true;
        }

        if (_retryCount == options.Retries)
        {
            return false;
        }

        _retryCount++;
        SendPendingRequest();
        return true;
    }

    // Only the simulator can report the nodes' queues. A real node always resends after a timeout.
    // Rows that wait in either node's queue are not lost. An unreachable peer may never process its queue.
    private bool AreRowsQueued()
    {
        if (scope.QueuedRows is not { } queued)
        {
            return false;
        }

        var isResponseQueued = queued.HasBatch(parameters.Peer, scope.Self, IsCurrent);
        var isRequestQueued =
            scope.IsReachable(parameters.Peer) && queued.HasBatch(scope.Self, parameters.Peer, IsCurrent);
        return isResponseQueued || isRequestQueued;
    }

    private bool IsCurrent(Message message) =>
        message is Message.OfAntiEntropy sent && sent.Exchange == id && sent.Step == _requestNumber;

    public Comparison BuildResult()
    {
        var counts = _statistics.Counts;
        var keys = view.KeyCount + (parameters.IsDryRun || parameters.Mode == SyncMode.Push ? counts.Missing : 0);
        var stored = local.Statistics;
        var bytes = stored.Keys == 0 ? 0 : keys * stored.Bytes / stored.Keys;
        var listed = _statistics.DifferingKeys;
        return new Comparison(
            scope.Self, parameters.Peer, parameters.IsDryRun, parameters.Mode, view.RangeCount, counts, listed,
            listed.Length < counts.Differing, keys, bytes)
        {
            RejectedPulls = _rejectedPulls,
            RejectedPushes = _rejectedPushes,
        };
    }

    private void RecordMessageSize(Message.OfAntiEntropy message) =>
        _statistics.Counts = Counts with { Bytes = Counts.Bytes + ExchangeMessageSize.GetByteCount(message) };
}
