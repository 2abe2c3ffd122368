using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Drives one anti-entropy exchange from the initiator's side (Dynamo paper, section 4.7).</summary>
/// <remarks>
/// <para>The initiator sends requests, and the peer's <see cref="AntiEntropyResponder"/> responds.</para>
/// <list type="number">
/// <item>Compare hashes from the root down (<see cref="MerkleDescent"/>). Equal roots end the exchange.</item>
/// <item>List the keys in the leaves that differ, and find the keys whose versions differ.</item>
/// <item>Swap the versions of those keys, and merge them on both nodes (<see cref="VersionSwap"/>).</item>
/// </list>
/// <para>
/// Hashes do not show which node is ahead. The merge decides that: it drops superseded versions, and keeps concurrent
/// versions as siblings (section 4.4). A tombstone is a version too, so deletes spread in the same way.
/// </para>
/// <para>The plain protocol sends one request at a time. A real node keeps several in flight (docs/adr/0076).</para>
/// </remarks>
internal sealed class AntiEntropyExchange
{
    // A response rarely has space for the keys of more leaves.
    private const int MaxLeavesPerRequest = 256;

    private readonly NodeScope _scope;
    private readonly LocalReplica _localReplica;
    private readonly AntiEntropyOptions _options;
    private readonly MerkleView _view;
    private readonly FutureReplicaFilter _filter;
    private readonly ExchangeTerms _terms;
    private readonly ExchangeStatistics _statistics = new();
    private readonly MerkleDescent _descent;
    private readonly VersionSwap _swap;
    private readonly RecoveryWindow _window;
    private readonly PendingExchangeRequests _requests;

    // The leaves that did not fit in a response, and the key after which the first of them resumes.
    private readonly Queue<(ImmutableArray<MerkleAddress> Leaves, Key? After)> _unfinishedListings = new();
    private int _requestNumber;
    private int _nextLeafIndex;
    private int _listedLeafCount;
    private bool _hasTracedDifferingBuckets;

    /// <param name="view">The trees of all ranges that the two nodes share, joined under one root.</param>
    public AntiEntropyExchange(
        NodeScope scope, LocalReplica local, AntiEntropyResponder responder, AntiEntropyOptions options,
        MerkleView view, ExchangeParameters parameters, FutureReplicaFilter filter, ExchangeId id,
        RecoveryWindow window)
    {
        (_scope, _localReplica, _options, _view, _filter) = (scope, local, options, view, filter);
        (Id, Parameters, _window) = (id, parameters, window);
        _terms = new ExchangeTerms(scope.RingEpoch, view.Shape, IsByHand: parameters.CommandNumber is not null);
        _descent = new MerkleDescent(view) { SkipsRange = filter.Skips };
        _swap = new VersionSwap(scope, local, responder, parameters, filter, _statistics, window);
        _requests = new PendingExchangeRequests(scope, options, parameters.Peer, window, _swap, _statistics);
    }

    public ExchangeId Id { get; }

    public ExchangeParameters Parameters { get; }

    public ComparisonCounts Counts => _statistics.Counts;

    /// <summary>True once no request remains, and the response to every request has been merged.</summary>
    public bool IsComplete { get; private set; }

    /// <summary>True if this node will hold all the data found on the peer once the exchange completes.</summary>
    public bool PullsAllPeerData =>
        Parameters.ShouldPull(KeyDifference.Missing) && _swap.RejectedPulls == 0 && !_descent.HasSkippedDifferences;

    /// <inheritdoc cref="VersionSwap.PulledBytes"/>
    public long PulledBytes => _swap.PulledBytes;

    /// <inheritdoc cref="VersionSwap.CompletedPulls"/>
    public long CompletedPulls => _swap.CompletedPulls;

    /// <summary>The keys to pull in all, extrapolated from the leaves listed so far. Null before the first.</summary>
    public long? EstimatedPulls => _listedLeafCount == 0
        ? null
        : (long)((double)(Counts.Missing + Counts.Mismatched) * _descent.Leaves.Count / _listedLeafCount);

    private bool HasFoundAllLeaves => _descent.IsOver && !_requests.AwaitsHashes;

    private int MaxKeys => _options.ExplicitBatchKeys ?? _scope.RecoveryPolicy.Limits.Keys;

    public void Start()
    {
        _scope.Outbox.Trace(new TraceEvent.ExchangeStarted(
            Id, Parameters.Peer, _view.RangeCount, _view.KeyCount, _terms.IsByHand, Parameters.IsDryRun));
        _window.Clear();
        SendRequests();
    }

    private void SendRequests()
    {
        _requests.ResendLost();
        while (_requests.HasCapacity && CreateRequest(_requestNumber + 1) is { } request)
        {
            _requestNumber++;
            _requests.Send(request);
        }

        IsComplete = _requests.IsEmpty;
    }

    // Step 3 goes before step 2, so that few differing keys are in memory. Returns null if nothing can be requested.
    private Message.OfExchange? CreateRequest(int step)
    {
        if (!HasFoundAllLeaves)
        {
            return _descent.IsOver ? null : new Message.CompareHashes(Id, step, _terms, _descent.Next(MaxKeys));
        }

        if (!_swap.HasKeys)
        {
            return CreateListRequest(step);
        }

        var (offered, wanted) = _swap.TakeBatch(MaxKeys);
        return new Message.SwapVersions(Id, step, _terms, offered, wanted);
    }

    /// <inheritdoc cref="PendingExchangeRequests.IsTooLate"/>
    public bool IsTooLate(Message.OfAntiEntropy response) => _requests.IsTooLate(response.Step);

    /// <summary>Handles a response from the peer. Late and duplicate responses are ignored.</summary>
    public void Handle(Message.OfAntiEntropy response)
    {
        switch (_requests.FindRequest(response.Step), response)
        {
            case (Message.CompareHashes, Message.HashesCompared compared):
                Descend(compared);
                break;
            case (Message.ListKeys request, Message.KeysListed listed):
                FindDifferingKeys(listed, request);
                break;
            case (Message.SwapVersions request, Message.VersionsSwapped swapped):
                _swap.Merge(swapped, request);
                break;
            default:
                _window.RecordLateResponse();
                return;
        }

        _requests.RecordResponse(response);
        Advance();
    }

    // Step 1: continue only below the tree nodes whose hashes differ, and collect the leaves that differ.
    private void Descend(Message.HashesCompared compared)
    {
        _descent.Take(compared.Differing);
        _statistics.Counts = Counts with { Hashes = _descent.HashesCompared, Buckets = _descent.Leaves.Count };
    }

    // Step 2: request the peer's keys in those leaves, each with a digest (a hash) of its versions.
    private Message.ListKeys? CreateListRequest(int step)
    {
        if (!_unfinishedListings.TryDequeue(out var unfinished))
        {
            unfinished = ([], null);
        }

        var maxLeaves = _options.ExplicitBatchKeys ?? Math.Min(MaxKeys, MaxLeavesPerRequest);
        var added = _descent.Leaves.Skip(_nextLeafIndex).Take(maxLeaves - unfinished.Leaves.Length).ToList();
        _nextLeafIndex += added.Count;
        var leaves = unfinished.Leaves.AddRange(added);
        return leaves.IsEmpty ? null : new Message.ListKeys(Id, step, _terms, leaves, unfinished.After);
    }

    // A full response ends within a leaf, at the key Reached, and a later request resumes After that key. This node
    // lists its own keys between the same two points.
    private void FindDifferingKeys(Message.KeysListed listed, Message.ListKeys request)
    {
        var localDigests = new List<KeyDigest>();
        var complete = Math.Min(listed.CompleteLeaves, request.Leaves.Length);
        _listedLeafCount += complete;
        for (var index = 0; index < complete; index++)
        {
            localDigests.AddRange(_view.KeysOf(request.Leaves[index], index == 0 ? request.After : null));
        }

        if (complete < request.Leaves.Length)
        {
            _unfinishedListings.Enqueue((request.Leaves[complete..], listed.Reached));
            if (listed.Reached is { } reached)
            {
                var partialLeaf = _view.KeysOf(request.Leaves[complete], complete == 0 ? request.After : null);
                localDigests.AddRange(partialLeaf.TakeWhile(entry => entry.Key.CompareTo(reached) <= 0));
            }
        }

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
            if (unmatched.ContainsKey(key) && _filter.MayPush(key))
            {
                RecordDifference(new DifferingKey(key, KeyDifference.Extra));
            }
        }
    }

    private void RecordDifference(DifferingKey differing)
    {
        var isReported = _statistics.RecordDifference(differing);
        if (isReported && _scope.Outbox.IsNotingChanges)
        {
            _scope.Outbox.Trace(new TraceEvent.KeyDiffers(Id, Parameters.Peer, differing.Key, differing.Difference));
        }

        _swap.Add(differing);
    }

    private void Advance()
    {
        if (!_hasTracedDifferingBuckets && HasFoundAllLeaves && _descent.Leaves.Count > 0)
        {
            _hasTracedDifferingBuckets = true;
            _scope.Outbox.Trace(
                new TraceEvent.BucketsDiffer(Id, Parameters.Peer, _descent.Leaves.Count, _descent.HashesCompared));
        }

        var pause = _scope.RecoveryPolicy.GetExchangePause(_requestNumber, _options);
        if (!_window.TryRest(new NodeTimer.ExchangeRested(Id, _requestNumber), pause))
        {
            SendRequests();
        }
    }

    public void Handle(NodeTimer.ExchangeRested timer)
    {
        if (_window.IsResting && timer.Step == _requestNumber)
        {
            _window.EndRest();
            SendRequests();
        }
    }

    /// <summary>Resends a request that has no response. Returns false if its retries are exhausted.</summary>
    public bool Handle(NodeTimer.ExchangeTimeout timer) => _requests.Handle(timer);

    public Comparison BuildResult()
    {
        var counts = _statistics.Counts;
        var keys = _view.KeyCount + (Parameters.IsDryRun || Parameters.Mode == SyncMode.Push ? counts.Missing : 0);
        var stored = _localReplica.Statistics;
        var bytes = stored.Keys == 0 ? 0 : keys * stored.Bytes / stored.Keys;
        var listed = _statistics.DifferingKeys;
        return new Comparison(
            _scope.Self, Parameters.Peer, Parameters.IsDryRun, Parameters.Mode, _view.RangeCount, counts, listed,
            listed.Length < counts.Differing, keys, bytes)
        {
            RejectedPulls = _swap.RejectedPulls,
            RejectedPushes = _swap.RejectedPushes,
        };
    }
}
