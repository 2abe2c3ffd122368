using System.Runtime.InteropServices;
using DynamoKv.Engine.Node.Coordination;
using DynamoKv.Engine.Node.Writes;

namespace DynamoKv.Engine.Node.Bulk;

/// <summary>Groups the writes of a <see cref="RequestBatch"/> into bulk writes by replica set and start time.</summary>
/// <remarks>
/// Only writes with default options are grouped, and only while the ring is stable and the reachable replicas and
/// fallback nodes suffice for the quorum. To a replica, a delete is a put of a tombstone.
/// </remarks>
internal sealed class BulkWriteBatcher(NodeScope scope, ReplicaSelector selector, VersionFactory versionFactory, BulkWriteCoordinator bulkWrites)
{
    /// <summary>The number of puts at which a bulk write is sent.</summary>
    public const int MaxPuts = 256;

    /// <summary>The total size of values at which a bulk write is sent.</summary>
    public const int MaxBytes = 64 * 1024;

    // A null value means that puts for that preference list must be sent individually.
    private readonly Dictionary<GroupKey, PreferenceListGroup?> _groups = [];
    private readonly List<PendingBulkWrite> _openBulkWrites = [];
    private int _lastBulkWriteSize; // The initial capacity for the next bulk write.

    /// <summary>The number of puts stored locally but not yet sent.</summary>
    public int UnsentPutCount { get; private set; }

    /// <summary>
    /// Stores a put and adds it to a bulk write. Returns false, without storing it, if the put must be sent
    /// individually or must read first.
    /// </summary>
    public bool TryAdd(ClientRequest.Put put, NodeId entry, ImmutableArray<NodeId> primaries)
    {
        if (put.OnlyIfAbsent || put.Options != RequestOptions.None
            || FindGroup(put, entry, primaries, scope.Now) is not { } group)
        {
            return false;
        }

        if (scope.Outbox.IsTracing)
        {
            var (asked, required) = (group.FirstOperation.Replicas.Nodes, group.FirstOperation.RequiredResponses);
            scope.Outbox.Trace(new TraceEvent.Coordinating(put.Operation, put.Kind, put.Key, asked, required));
        }

        Add(put, group, new WriteIntent(put.Content, put.Context?.Clock, IsTombstone: false));
        return true;
    }

    /// <summary>Does the same for an operation with default options that has started, and has read if needed.</summary>
    public bool TryAdd(CoordinatedOperation operation, WriteIntent write)
    {
        // The ring may have changed during the read.
        var primaries = scope.GetPrimaryReplicas(operation.Key);
        if (FindGroup(operation.Request, operation.Entry, primaries, operation.StartedAt) is not { } group)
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
            Send(bulk);
        }

        _openBulkWrites.Clear();
        _groups.Clear();
    }

    private void Send(PendingBulkWrite bulk)
    {
        (bulk.IsSent, _lastBulkWriteSize) = (true, bulk.Puts.Count);
        UnsentPutCount -= bulk.Puts.Count;
        bulkWrites.Start(bulk);
    }

    private void Add(ClientRequest request, PreferenceListGroup group, WriteIntent write)
    {
        var (position, bulk) = (scope.GetRingPosition(request.Key), group.BulkWrite);
        if (versionFactory.CreateAndStore(request, group.FirstOperation, write) is { } version)
        {
            bulk.Puts.Add(new BulkWriteItem(request, group, position, version));
            bulk.ValueBytes += version.Versions.TotalValueBytes;
            UnsentPutCount++;
            if (bulk.Puts.Count == MaxPuts || bulk.ValueBytes >= MaxBytes)
            {
                _openBulkWrites.Remove(bulk);
                Send(bulk);
            }
        }
    }

    private PreferenceListGroup? FindGroup(
        ClientRequest request, NodeId entry, ImmutableArray<NodeId> primaries, Instant startedAt)
    {
        CoreInvariant.Assert(entry == request.Operation.Entry, "a relayed request must not join a bulk write", entry);
        var key = new GroupKey(ImmutableCollectionsMarshal.AsArray(primaries)!, [], startedAt);
        var group = GetOrCreateGroup(key, request);
        if (group is { FirstOperation.Replicas.StandIns.IsEmpty: false })
        {
            // Keys with the same primary replicas can have different fallback nodes.
            var ring = scope.Placement!.Current;
            var candidates = ring.PreferenceList(scope.GetRingPosition(request.Key), ring.Members.Length);
            key = key with { FallbackOrder = ImmutableCollectionsMarshal.AsArray(candidates)! };
            group = GetOrCreateGroup(key, request);
        }

        return group;
    }

    private PreferenceListGroup? GetOrCreateGroup(GroupKey key, ClientRequest request)
    {
        if (!_groups.TryGetValue(key, out var group) || group is { BulkWrite.IsSent: true })
        {
            var first = selector.CreateOperation(request, request.Operation.Entry, key.StartedAt);
            group = IsEligibleForBulk(first) ? new PreferenceListGroup(first, GetOrCreateBulkWrite(first)) : null;
            _groups[key] = group;
        }

        return group;
    }

    private bool IsEligibleForBulk(CoordinatedOperation operation)
    {
        var replicas = operation.Replicas;
        foreach (var node in replicas.Nodes)
        {
            if (node != scope.Self && !CanSendBulkPut(node, isFallback: replicas.IntendedOf(node) is not null))
            {
                return false;
            }
        }

        return scope.Placement!.Next is null && scope.Options.BufferedWrites is null
            && replicas.Primaries.Contains(scope.Self)
            && operation.CreateWriteQuorumCounter().CanBeReachedWith(scope.GetReachableMask(replicas.Nodes));
    }

    // A node that the write waits for must be connected. Nothing waits for an unreachable replica.
    private bool CanSendBulkPut(NodeId peer, bool isFallback) =>
        scope.Environment.Profile.Has(ProtocolFeatures.BulkPuts)
        && (scope.Environment.GetWireVersion(peer) is not null || (!isFallback && !scope.IsReachable(peer)));

    private PendingBulkWrite GetOrCreateBulkWrite(CoordinatedOperation operation)
    {
        var (replicas, fallbacks) = (operation.Replicas.Nodes, operation.Replicas.StandIns);
        foreach (var bulk in _openBulkWrites)
        {
            if (bulk.StartedAt == operation.StartedAt
                && NodeBitmask.GetMask(replicas, bulk.QuorumCounter.Asked) == NodeBitmask.GetFullMask(replicas)
                && AreSame(fallbacks, bulk.QuorumCounter.Replicas.StandIns))
            {
                return bulk;
            }
        }

        _openBulkWrites.Add(new PendingBulkWrite(operation.CreateWriteQuorumCounter(), _lastBulkWriteSize)
        {
            StartedAt = operation.StartedAt,
            AwaitedMask = scope.GetReachableMask(replicas),
        });
        return _openBulkWrites[^1];
    }

    // A message to a fallback node names one replica for all of its rows.
    private static bool AreSame(ImmutableArray<FallbackReplica> left, ImmutableArray<FallbackReplica> right) =>
        left.Length == right.Length && (left.IsEmpty || left.All(right.Contains));

    /// <summary>Identifies the puts that have the same preference order and start time.</summary>
    /// <param name="FallbackOrder">The preference list of all members, or empty without fallback nodes.</param>
    private readonly record struct GroupKey(NodeId[] PreferenceList, NodeId[] FallbackOrder, Instant StartedAt)
    {
        public bool Equals(GroupKey other) => StartedAt == other.StartedAt
            && NodeListComparer.Instance.Equals(PreferenceList, other.PreferenceList)
            && NodeListComparer.Instance.Equals(FallbackOrder, other.FallbackOrder);

        public override int GetHashCode() =>
            NodeListComparer.Instance.GetHashCode(FallbackOrder is [] ? PreferenceList : FallbackOrder)
            ^ StartedAt.GetHashCode();
    }
}
