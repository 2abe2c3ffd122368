using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Drives one anti-entropy exchange from the initiator's side (Dynamo paper, section 4.7).</summary>
/// <remarks>
/// The initiator sends one request at a time. It compares hashes, lists the keys in differing leaves, and then swaps
/// the versions of differing keys.
/// </remarks>
internal sealed class AntiEntropyExchange(
    NodeScope scope, LocalReplica local, AntiEntropyResponder responder, AntiEntropyOptions options, MerkleView view, ExchangeParameters goal, ExchangeId id)
{
    private readonly ExchangeStatistics _statistics = new();
    private readonly MerkleDescent _descent = new(view);
    private readonly Queue<DifferingKey> _keysToSynchronize = new();
    private readonly ExchangeTerms _terms = new(scope.RingEpoch, view.Shape, IsByHand: goal.CommandNumber is not null);
    private Message.OfExchange? _pendingRequest; // Null if no request is outstanding.
    private ImmutableArray<Key> _remainingRequestedKeys = []; // The requested keys that did not fit in the last response.
    private int _stepNumber;
    private int _retryCount;
    private int _nextLeafIndex;
    private Key? _keyCursor;
    private bool _hasTracedDifferingBuckets;
    private long _rejectedPulls, _rejectedPushes;

    public ExchangeId Id => id;

    public ExchangeParameters Parameters => goal;

    public ComparisonCounts Counts => _statistics.Counts;

    public bool IsComplete { get; private set; }

    /// <summary>True if this node will hold all the data found on the peer once the exchange completes.</summary>
    public bool HasPulledAllPeerData => goal.ShouldPull(KeyDifference.Missing) && _rejectedPulls == 0;

    public void Start()
    {
        scope.Outbox.Trace(new TraceEvent.ExchangeStarted(id, goal.Peer, view.RangeCount, view.KeyCount, _terms.IsByHand, goal.IsDryRun));
        SendNextRequest();
    }

    /// <summary>Handles a response from the peer. Late and duplicate responses are ignored.</summary>
    public void Handle(Message.OfAntiEntropy response)
    {
        if (_pendingRequest is null || response.Step != _stepNumber)
        {
            return;
        }

        RecordMessageSize(response);
        switch (response)
        {
            case Message.HashesCompared compared:
                _descent.Take(compared.Differing);
                _statistics.Counts = _statistics.Counts with { Hashes = _descent.HashesCompared, Buckets = _descent.Leaves.Count };
                break;
            case Message.KeysListed listed when _pendingRequest is Message.ListKeys request:
                ProcessResponse(listed, request);
                break;
            case Message.VersionsSwapped swapped when _pendingRequest is Message.SwapVersions request:
                ProcessResponse(swapped, request);
                break;
            default:
                return;
        }

        Advance();
    }

    public void Handle(NodeTimer.ExchangeRested timer)
    {
        if (_pendingRequest is null && timer.Step == _stepNumber)
        {
            SendNextRequest();
        }
    }

    /// <summary>Resends the outstanding request. Returns false if the retries are exhausted.</summary>
    public bool Handle(NodeTimer.ExchangeTimeout timer)
    {
        if (_pendingRequest is null || timer.Step != _stepNumber)
        {
            return true;
        }

        if (IsStepQueued())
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

    public Comparison BuildResult()
    {
        var counts = _statistics.Counts;
        var keys = view.KeyCount + (goal.IsDryRun || goal.Mode == SyncMode.Push ? counts.Missing : 0);
        var stored = local.Statistics;
        var bytes = stored.Keys == 0 ? 0 : keys * stored.Bytes / stored.Keys;
        var listed = _statistics.DifferingKeys;
        return new Comparison(
            scope.Self, goal.Peer, goal.IsDryRun, goal.Mode, view.RangeCount, counts, listed, listed.Length < counts.Differing, keys, bytes)
        {
            RejectedPulls = _rejectedPulls,
            RejectedPushes = _rejectedPushes,
        };
    }

    // Rows that wait in either node's queue are not lost. An unreachable peer may never process its queue.
    private bool IsStepQueued() => scope.QueuedRows is { } queued
        && (queued.HasBatch(goal.Peer, scope.Self, IsOfCurrentStep)
            || (scope.IsReachable(goal.Peer) && queued.HasBatch(scope.Self, goal.Peer, IsOfCurrentStep)));

    private bool IsOfCurrentStep(Message message) =>
        message is Message.OfAntiEntropy sent && sent.Exchange == id && sent.Step == _stepNumber;

    private void Advance()
    {
        _pendingRequest = null;
        if (_descent.IsOver && !_hasTracedDifferingBuckets && _descent.Leaves.Count > 0)
        {
            _hasTracedDifferingBuckets = true;
            scope.Outbox.Trace(new TraceEvent.BucketsDiffer(id, goal.Peer, _descent.Leaves.Count, _descent.HashesCompared));
        }

        if (_stepNumber % options.BatchesPerStep == 0)
        {
            scope.Outbox.Schedule(options.StepEvery, new NodeTimer.ExchangeRested(id, _stepNumber));
        }
        else
        {
            SendNextRequest();
        }
    }

    private void SendNextRequest()
    {
        _stepNumber++;
        _retryCount = 0;
        _pendingRequest = !_descent.IsOver ? new Message.CompareHashes(id, _stepNumber, _terms, _descent.Next(options.BatchKeys))
            : !_remainingRequestedKeys.IsEmpty ? new Message.SwapVersions(id, _stepNumber, _terms, [], _remainingRequestedKeys)
            : _keysToSynchronize.Count > 0 ? BuildSwapRequest()
            : _nextLeafIndex < _descent.Leaves.Count ? new Message.ListKeys(id, _stepNumber, _terms, GetNextLeafBatch(), _keyCursor)
            : null;
        IsComplete = _pendingRequest is null;
        if (!IsComplete)
        {
            SendPendingRequest();
        }
    }

    private void SendPendingRequest()
    {
        RecordMessageSize(_pendingRequest!);
        scope.Outbox.Send(goal.Peer, _pendingRequest!);
        scope.Outbox.Schedule(options.AnswerWithin, new NodeTimer.ExchangeTimeout(id, _stepNumber));
    }

    private ImmutableArray<MerkleAddress> GetNextLeafBatch() => [.. _descent.Leaves.Skip(_nextLeafIndex).Take(options.BatchKeys)];

    private Message.SwapVersions BuildSwapRequest()
    {
        var offered = ImmutableArray.CreateBuilder<KeyVersions>();
        var wanted = ImmutableArray.CreateBuilder<Key>();
        var remainingBytes = scope.ScanThrottle.PageBytes;
        for (var taken = 0; taken < options.BatchKeys && remainingBytes > 0 && _keysToSynchronize.TryDequeue(out var differing); taken++)
        {
            var (key, difference) = differing;
            if (goal.ShouldPull(difference))
            {
                wanted.Add(key);
            }

            if (goal.ShouldPush(difference) && local.Read(key) is { IsEmpty: false } held)
            {
                offered.Add(new KeyVersions(key, held));
                remainingBytes -= RowWeight.FromVersions(key, held).Bytes;
            }
        }

        return new Message.SwapVersions(id, _stepNumber, _terms, offered.ToImmutable(), wanted.ToImmutable());
    }

    private void ProcessResponse(Message.KeysListed listed, Message.ListKeys request)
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

    private void CompareDigests(List<KeyDigest> localDigests, ImmutableArray<KeyDigest> peerDigests)
    {
        var unmatched = localDigests.ToDictionary(entry => entry.Key, entry => entry.Digest);
        foreach (var (key, digest) in peerDigests)
        {
            if (!unmatched.Remove(key, out var held))
            {
                RecordDifference(new DifferingKey(key, KeyDifference.Missing));
            }
            else if (held != digest)
            {
                RecordDifference(new DifferingKey(key, KeyDifference.Mismatched));
            }
        }

        foreach (var (key, _) in localDigests)
        {
            if (unmatched.ContainsKey(key))
            {
                RecordDifference(new DifferingKey(key, KeyDifference.Extra));
            }
        }
    }

    private void RecordDifference(DifferingKey differing)
    {
        if (_statistics.RecordDifference(differing) && scope.Outbox.IsNotingChanges)
        {
            scope.Outbox.Trace(new TraceEvent.KeyDiffers(id, goal.Peer, differing.Key, differing.Difference));
        }

        if (goal.ShouldPull(differing.Difference) || goal.ShouldPush(differing.Difference))
        {
            _keysToSynchronize.Enqueue(differing);
        }
    }

    private void ProcessResponse(Message.VersionsSwapped swapped, Message.SwapVersions request)
    {
        var isFull = swapped.Rows.Sum(row => RowWeight.FromVersions(row.Key, row.Versions).Bytes) >= scope.ScanThrottle.PageBytes;
        _remainingRequestedKeys = isFull ? request.Wanted[(request.Wanted.IndexOf(swapped.Rows[^1].Key) + 1)..] : [];
        var refused = responder.RejectedRowCount;
        var pulled = swapped.Rows.Count(row => responder.MergeFromPeer(row.Key, row.Versions));
        _rejectedPulls += responder.RejectedRowCount - refused;
        _rejectedPushes += swapped.Rejected;
        _statistics.Counts = _statistics.Counts with { Pulled = _statistics.Counts.Pulled + pulled, Pushed = _statistics.Counts.Pushed + swapped.Merged };
    }

    private void RecordMessageSize(Message.OfAntiEntropy message) =>
        _statistics.Counts = _statistics.Counts with { Bytes = _statistics.Counts.Bytes + ExchangeMessageSize.GetByteCount(message) };
}
