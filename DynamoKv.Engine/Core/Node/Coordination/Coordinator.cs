using DynamoKv.Engine.Node.AntiEntropy;
using DynamoKv.Engine.Node.Bulk;
using DynamoKv.Engine.Node.FailureDetection;
using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Engine.Node.Reads;
using DynamoKv.Engine.Node.Replicas;
using DynamoKv.Engine.Node.Routing;
using DynamoKv.Engine.Node.Writes;

namespace DynamoKv.Engine.Node.Coordination;

/// <summary>Coordinates get, put and delete requests (Dynamo paper, section 4.5).</summary>
/// <remarks>A put-if-absent and a delete without a context read the key before they write.</remarks>
internal sealed class Coordinator
{
    private static readonly WriteContent EmptyContent = new(ReadOnlyMemory<byte>.Empty, "");

    internal const string ForeignContextMessage =
        "The context refers to writes that this cluster never made, so it is from another run or from before a reset. "
        + "Read the key again and use the context from that response.";

    private readonly NodeScope _scope;
    private readonly LocalReplica _localReplica;
    private readonly HintManager _hintManager;
    private readonly ResponseRouter _responseRouter;
    private readonly ReplicaSelector _replicaSelector;
    private readonly ReadCoordinator _readCoordinator;
    private readonly WriteCoordinator _writeCoordinator;
    private readonly BulkWriteCoordinator _bulkWriteCoordinator;
    private readonly BulkWriteBatcher _bulkBatcher;
    private readonly ForwardedRequestDeduplicator _deduplicator;
    private bool _groupsDeletes; // Also applies to puts-if-absent.

    public Coordinator(
        NodeScope scope, LocalReplica local, HintManager hints, PeerProber peers, ResponseRouter responses,
        ReplicaRebuild rebuild)
    {
        _scope = scope;
        _responseRouter = responses;
        _localReplica = local;
        _hintManager = hints;
        _replicaSelector = new ReplicaSelector(scope, hints.Policy);
        _readCoordinator = new ReadCoordinator(scope, local, hints, _replicaSelector, peers, responses, rebuild, OnReadQuorumReached);
        var versionFactory = new VersionFactory(scope, local, hints, _replicaSelector, responses);
        _writeCoordinator = new WriteCoordinator(scope, versionFactory, _replicaSelector, peers, responses);
        _bulkWriteCoordinator = new BulkWriteCoordinator(scope, _writeCoordinator, responses);
        _bulkBatcher = new BulkWriteBatcher(scope, _replicaSelector, versionFactory, _bulkWriteCoordinator);
        _deduplicator = new ForwardedRequestDeduplicator(scope);
    }

    public ReadCoordinator Reads => _readCoordinator;

    public WriteCoordinator Writes => _writeCoordinator;

    public BulkWriteCoordinator BulkWrites => _bulkWriteCoordinator;

    public int PendingCount => _readCoordinator.PendingCount + _writeCoordinator.PendingCount + _bulkWriteCoordinator.PendingCount;

    /// <summary>The number of operations whose clients are still waiting for a response.</summary>
    public int InFlightCount => _readCoordinator.InFlightCount + _writeCoordinator.InFlightCount + _bulkWriteCoordinator.InFlightCount + _bulkBatcher.UnsentPutCount;

    /// <inheritdoc cref="LocalReplica.IsDiskFull"/>
    public bool IsDiskFull => _localReplica.IsDiskFull;

    /// <summary>True while writes may be waiting for <see cref="SendBulkWrites"/>.</summary>
    public bool IsBatchOpen { get; private set; }

    private bool IsOverloaded => InFlightCount >= _scope.Options.MaxPendingOperations;

    /// <summary>Lets writes share messages until <see cref="SendBulkWrites"/>.</summary>
    public void AllowBulkWrites() => IsBatchOpen = true;

    public void BeginBatch(RequestBatch batch)
    {
        AllowBulkWrites();
        _groupsDeletes = _scope.Environment.Profile.Has(ProtocolFeatures.BulkPuts | ProtocolFeatures.BulkDeletes)
            && CountGroupable(batch) > 1;
    }

    /// <summary>
    /// Queues a request for <see cref="SendBulkWrites"/>. Returns false if the request must be passed to
    /// <see cref="Start"/> instead.
    /// </summary>
    public bool TryAddToBulkWrite(ClientRequest request, NodeId entry, ImmutableArray<NodeId> primaries)
    {
        var isForwarded = entry != _scope.Self;
        var isAdded = request is ClientRequest.Put put && !IsOverloaded
            && !(isForwarded && _deduplicator.Contains(put.Operation))
            && (put.Context is null || _localReplica.DotGenerator.IsValidContext(put.Context.Clock))
            && _bulkBatcher.TryAdd(put, entry, primaries);
        if (isAdded && isForwarded)
        {
            _deduplicator.AddBatched(request.Operation);
        }

        return isAdded;
    }

    public void SendBulkWrites()
    {
        _bulkBatcher.Send();
        _deduplicator.EndBatch();
        (IsBatchOpen, _groupsDeletes) = (false, false);
    }

    /// <summary>Returns true if this replica would refuse to coordinate the delete, because it frees nothing.</summary>
    public bool LacksSpaceFor(ClientRequest.Delete delete)
    {
        var level = _localReplica.ReserveLevel;
        if (level < ReserveLevel.Low)
        {
            return false;
        }

        var row = _localReplica.Read(delete.Key) ?? SiblingSet.Empty;
        var seen = _localReplica.Rules.Mode == VersionMode.LastWriteWins ? null : delete.Context?.Clock;
        var kept = _hintManager.MergeWithHints(row, delete.Key).Siblings
            .Where(sibling => seen is not null && !seen.Covers(sibling.Dot));
        return !DiskReserveRules.MayCoordinateDelete(level, row, kept);
    }

    /// <summary>Records a forwarded request that another node will coordinate. Returns false for a duplicate.</summary>
    public bool TryClaim(ClientRequest request)
    {
        _scope.Outbox.Schedule(_scope.Options.GetTimeout(request.Options), new NodeTimer.OperationTimeout(request.Operation));
        return _deduplicator.TryAdd(request.Operation);
    }

    /// <summary>Starts coordinating a request. The request's options must already be validated.</summary>
    public void Start(ClientRequest request, NodeId entry)
    {
        var operation = _replicaSelector.CreateOperation(request, entry, _scope.Now);
        var replicas = operation.Replicas;
        if (entry != _scope.Self && !_deduplicator.TryAdd(operation.Id))
        {
            return; // Ignore a duplicate of a forwarded request.
        }

        _scope.Outbox.Schedule(_scope.Options.GetTimeout(request.Options), new NodeTimer.OperationTimeout(operation.Id));
        if (IsOverloaded)
        {
            var notContacted = Participation.NotAsked(replicas.Nodes, operation.RequiredResponses);
            _responseRouter.Complete(operation, new ClientResponse.Overloaded(operation.Id, _scope.Self, notContacted, _scope.Options.MaxPendingOperations));
            return;
        }

        if (GetContext(request) is { } context && !_localReplica.DotGenerator.IsValidContext(context.Clock))
        {
            var notContacted = Participation.NotAsked(replicas.Nodes, operation.RequiredResponses);
            _responseRouter.Complete(operation, new ClientResponse.Refused(operation.Id, _scope.Self, notContacted, ForeignContextMessage));
            return;
        }

        if (_scope.Outbox.IsTracing)
        {
            var asked = _readCoordinator.FanOut.SelectFirst(operation);
            _scope.Outbox.Trace(new TraceEvent.Coordinating(operation.Id, request.Kind, request.Key, asked, operation.RequiredResponses));
        }

        Execute(_groupsDeletes && IsGroupable(request) ? operation with { MayJoinBulkWrite = true } : operation);
    }

    public void Handle(NodeTimer.OperationTimeout timer)
    {
        _deduplicator.Handle(timer);
        _readCoordinator.Handle(timer);
        _bulkWriteCoordinator.Handle(timer);
    }

    // The bulk coordinator passes the timer on to the write coordinator, once for each write that shares the timer.
    public void Handle(NodeTimer.FallbackDue timer) => _bulkWriteCoordinator.Handle(timer);

    private void Execute(CoordinatedOperation operation)
    {
        switch (operation.Request)
        {
            case ClientRequest.Get or ClientRequest.Put { OnlyIfAbsent: true } or ClientRequest.Delete { Context: null }:
                _readCoordinator.Start(operation);
                break;
            case ClientRequest.Put put:
                Write(operation, new WriteIntent(put.Content, put.Context?.Clock, IsTombstone: false));
                break;
            case ClientRequest.Delete delete:
                Write(operation, CreateTombstone(delete, delete.Context!.Clock));
                break;
            default:
                throw new InvalidOperationException($"Node {_scope.Self} cannot handle the request type {operation.Request.GetType().Name}.");
        }
    }

    private void OnReadQuorumReached(ReadOutcome read)
    {
        var (id, self, seen) = (read.Operation.Id, _scope.Self, read.Merged.Context);
        switch (read.Operation.Request)
        {
            case ClientRequest.Put put when Exists(put, read.Merged):
                _responseRouter.Complete(read.Operation, new ClientResponse.AlreadyExists(id, self, read.Replicas, read.Context));
                break;
            case ClientRequest.Put put:
                Write(read.Operation, new WriteIntent(put.Content, seen, IsTombstone: false));
                break;
            case ClientRequest.Delete when !read.Merged.HasLiveValue:
                _responseRouter.Complete(read.Operation, new ClientResponse.NothingToDelete(id, self, read.Replicas, read.Context));
                break;
            case ClientRequest.Delete delete:
                Write(read.Operation, CreateTombstone(delete, seen));
                break;
            default:
                _responseRouter.Complete(read.Operation, new ClientResponse.Read(id, self, read.Replicas, read.Merged, read.Context, read.Repaired));
                break;
        }
    }

    // The context check and the write happen in one step, so only one of several conditional writes with the same
    // context succeeds.
    private void Write(CoordinatedOperation operation, WriteIntent write)
    {
        if (operation.Request.Options.OnlyIfUnchanged
            && _hintManager.MergeWithHints(_localReplica.Read(operation.Key) ?? SiblingSet.Empty, operation.Key) is var held && !IsUnchanged(held, write))
        {
            var notContacted = Participation.NotAsked(operation.Replicas.Nodes, operation.Quorum.W);
            _responseRouter.Complete(operation, new ClientResponse.Changed(operation.Id, _scope.Self, notContacted, new CausalContext(held.Context, _scope.Self)));
            return;
        }

        if (operation.MayJoinBulkWrite && IsBatchOpen && _bulkBatcher.TryAdd(operation, write))
        {
            return;
        }

        // The ring may have changed during a preceding read.
        _writeCoordinator.Start(_replicaSelector.IsOutdated(operation) ? _replicaSelector.ReselectReplicas(operation) : operation, write);
    }

    private static WriteIntent CreateTombstone(ClientRequest.Delete delete, VectorClock seen) => new(
        delete.Metadata.Length == 0 ? EmptyContent : EmptyContent with { Metadata = delete.Metadata }, seen,
        IsTombstone: true);

    // An import writes a key's siblings one at a time with the same context, so its own writes are not a change.
    private static bool IsUnchanged(SiblingSet held, WriteIntent write) => held.IsCoveredBy(write.Context)
        || (ImportOrigin.Read(write.Content.Metadata) is { } origin
            && SiblingSet.Of(held.Siblings.Where(version => !origin.IsSiblingOf(version))).IsCoveredBy(write.Context));

    // A concurrent put-if-absent may have stored a value during this operation's read.
    private bool Exists(ClientRequest.Put put, SiblingSet found) => put.OnlyIfNew
        ? !found.IsEmpty || _localReplica.Read(put.Key) is { IsEmpty: false }
        : found.HasLiveValue || _localReplica.Read(put.Key)?.AsOf(_scope.WallTime).HasLiveValue == true;

    private static bool IsGroupable(ClientRequest request) =>
        request is ClientRequest.Delete or ClientRequest.Put { OnlyIfAbsent: true }
        && request.Options == RequestOptions.None;

    private static int CountGroupable(RequestBatch batch)
    {
        var count = 0;
        foreach (var request in batch.Requests)
        {
            count += IsGroupable(request) ? 1 : 0;
        }

        foreach (var forwarded in batch.Forwarded)
        {
            count += IsGroupable(forwarded.Request) ? 1 : 0;
        }

        return count;
    }

    private static CausalContext? GetContext(ClientRequest request) => request switch
    {
        ClientRequest.Put put => put.Context,
        ClientRequest.Delete delete => delete.Context,
        _ => null,
    };
}
