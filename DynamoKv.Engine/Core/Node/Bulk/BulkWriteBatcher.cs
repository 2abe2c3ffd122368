using System.Runtime.InteropServices;
using DynamoKv.Engine.Node.Coordination;
using DynamoKv.Engine.Node.Writes;

namespace DynamoKv.Engine.Node.Bulk;

/// <summary>Groups the writes of a <see cref="RequestBatch"/> into bulk writes by replica set.</summary>
/// <remarks>
/// Only writes with default options are grouped, and only while all their replicas are reachable and the ring is
/// stable. To a replica, a delete is a put of a tombstone.
/// </remarks>
internal sealed class BulkWriteBatcher(NodeScope scope, ReplicaSelector selector, VersionFactory versionFactory, BulkWriteCoordinator bulkWrites)
{
    /// <summary>The number of queued puts at which a bulk write is sent, so that replicas can start early.</summary>
    public const int MaxPuts = 256;

    /// <summary>The total size of queued values at which a bulk write is sent.</summary>
    public const int MaxBytes = 64 * 1024;

    // A null value means that puts for that preference list must be sent individually.
    private readonly Dictionary<NodeId[], PreferenceListGroup?> _groupsByPreferenceList = new(NodeListComparer.Instance);
    private readonly List<PendingBulkWrite> _openBulkWrites = [];
    // All puts must come from the same node, because a bulk message omits node IDs from its operations.
    private NodeId _entryNode;
    private Instant _startedAt; // The puts share a timeout, so they must have started together.
    private long _valueBytes;
    private int _lastBulkWriteSize; // The initial capacity for the next bulk write.

    /// <summary>The number of puts stored locally but not yet sent.</summary>
    public int UnsentPutCount { get; private set; }

    /// <summary>
    /// Stores a put and adds it to a bulk write. Returns false, without storing it, if the put must be sent
    /// individually or must read first.
    /// </summary>
    public bool TryAdd(ClientRequest.Put put, NodeId entry, ImmutableArray<NodeId> primaries)
    {
        SendUnlessSameOrigin(entry, scope.Now);
        if (put.OnlyIfAbsent || put.Options != RequestOptions.None
            || GetOrCreateGroup(put, primaries) is not { } group)
        {
            return false;
        }

        if (scope.Outbox.IsTracing)
        {
            var required = group.FirstOperation.RequiredResponses;
            scope.Outbox.Trace(new TraceEvent.Coordinating(put.Operation, put.Kind, put.Key, primaries, required));
        }

        Add(put, group, new WriteIntent(put.Content, put.Context?.Clock, IsTombstone: false));
        return true;
    }

    /// <summary>Does the same for an operation with default options that has started, and has read if needed.</summary>
    public bool TryAdd(CoordinatedOperation operation, WriteIntent write)
    {
        SendUnlessSameOrigin(operation.Entry, operation.StartedAt);

        // The ring may have changed during the read.
        if (GetOrCreateGroup(operation.Request, scope.GetPrimaryReplicas(operation.Key)) is not { } group)
        {
            return false;
        }

        Add(operation.Request, group, write);
        return true;
    }

    /// <summary>Sends the accumulated bulk writes. Must be called before the batch ends.</summary>
    public void Send()
    {
        foreach (var bulk in _openBulkWrites)
        {
            _lastBulkWriteSize = bulk.Puts.Count;
            bulkWrites.Start(bulk);
        }

        _openBulkWrites.Clear();
        _groupsByPreferenceList.Clear();
        (UnsentPutCount, _valueBytes) = (0, 0);
    }

    private void SendUnlessSameOrigin(NodeId entry, Instant startedAt)
    {
        if (entry != _entryNode || startedAt != _startedAt)
        {
            Send();
            (_entryNode, _startedAt) = (entry, startedAt);
        }
    }

    private void Add(ClientRequest request, PreferenceListGroup group, WriteIntent write)
    {
        var position = scope.GetRingPosition(request.Key);
        if (versionFactory.CreateAndStore(request, group.FirstOperation, write) is { } version)
        {
            group.BulkWrite.Puts.Add(new BulkWriteItem(request, group, position, version));
            _valueBytes += version.Versions.TotalValueBytes;
            if (++UnsentPutCount == MaxPuts || _valueBytes >= MaxBytes)
            {
                Send();
            }
        }
    }

    private PreferenceListGroup? GetOrCreateGroup(ClientRequest request, ImmutableArray<NodeId> primaries)
    {
        var list = ImmutableCollectionsMarshal.AsArray(primaries)!;
        if (!_groupsByPreferenceList.TryGetValue(list, out var group))
        {
            var first = selector.CreateOperation(request, _entryNode, _startedAt);
            group = IsEligibleForBulk(first) ? new PreferenceListGroup(first, GetOrCreateBulkWrite(first)) : null;
            _groupsByPreferenceList.Add(list, group);
        }

        return group;
    }

    private bool IsEligibleForBulk(CoordinatedOperation operation)
    {
        var replicas = operation.Replicas.Primaries;
        foreach (var replica in replicas)
        {
            if (replica != scope.Self && !(scope.IsReachable(replica) && CanSendBulkPut(replica)))
            {
                return false;
            }
        }

        return scope.Placement!.Next is null && scope.Options.BufferedWrites is null && replicas.Contains(scope.Self)
            && Math.Max(operation.RequiredResponses, operation.Quorum.PrimariesWrite) <= replicas.Length;
    }

    private bool CanSendBulkPut(NodeId peer) =>
        scope.Environment.Profile.Has(ProtocolFeatures.BulkPuts) && scope.Environment.GetWireVersion(peer) is not null;

    private PendingBulkWrite GetOrCreateBulkWrite(CoordinatedOperation operation)
    {
        var replicas = operation.Replicas.Nodes;
        foreach (var bulk in _openBulkWrites)
        {
            if (NodeBitmask.GetMask(replicas, bulk.QuorumCounter.Asked) == NodeBitmask.GetFullMask(replicas))
            {
                return bulk;
            }
        }

        _openBulkWrites.Add(new PendingBulkWrite(operation.CreateWriteQuorumCounter(), _lastBulkWriteSize));
        return _openBulkWrites[^1];
    }
}
