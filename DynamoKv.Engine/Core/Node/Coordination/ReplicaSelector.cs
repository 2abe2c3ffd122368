using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Node.Coordination;

/// <summary>Selects the nodes that an operation contacts (Dynamo paper, section 4.6).</summary>
/// <remarks>
/// A strict quorum uses the primary replicas. A sloppy quorum replaces each unreachable primary replica with the next
/// healthy node in the preference list.
/// </remarks>
internal sealed class ReplicaSelector(NodeScope scope)
{
    private const int CacheSize = 1024; // The cache size must be a power of two.

    private readonly AskedReplicas?[] _replicaSetCache = new AskedReplicas?[CacheSize];

    public CoordinatedOperation CreateOperation(ClientRequest request, NodeId entry, Instant startedAt)
    {
        var isSloppy = scope.Options.IsSloppy(request.Options);
        var replicas = SelectReplicas(request.Key, isSloppy, request.Options.Replicas);
        var quorum = scope.Quorum.GetEffectiveQuorum(request.Options, scope.Placement!.Current.Members.Length);
        var next = scope.Placement.Next is { } ring ? scope.Placement.NextQuorum.GetEffectiveQuorum(request.Options, ring.Members.Length) : quorum;
        return new CoordinatedOperation(request, entry, replicas, quorum, next, isSloppy, startedAt, scope.RingEpoch);
    }

    /// <summary>Returns true if the membership has changed since the operation's replicas were selected.</summary>
    /// <remarks>The epoch decreases when a node replaces its list of founders with the cluster's.</remarks>
    public bool IsOutdated(CoordinatedOperation operation) => operation.RingEpoch != scope.RingEpoch;

    public CoordinatedOperation ReselectReplicas(CoordinatedOperation operation) =>
        CreateOperation(operation.Request, operation.Entry, operation.StartedAt);

    // A request may use fewer than N replicas.
    private AskedReplicas SelectReplicas(Key key, bool isSloppy, int? maxReplicas)
    {
        var group = TruncateGroup(scope.GetReplicaGroup(key), maxReplicas ?? int.MaxValue);
        if (!group.IsMoving && (!isSloppy || scope.CountReachable(group.Primaries) == group.Primaries.Length))
        {
            return GetCachedReplicaSet(group.Primaries);
        }

        var owners = GetCurrentAndNextReplicas(group);
        var selected = new AskedReplicas(owners, group.Primaries, group.Next, []);
        return isSloppy ? WithFallbacks(selected, key) : selected;
    }

    // A healthy cluster reuses the same few replica lists, so they are cached.
    private AskedReplicas GetCachedReplicaSet(ImmutableArray<NodeId> primaries)
    {
        ref var slot = ref _replicaSetCache[NodeListComparer.Instance.GetHashCode(ImmutableCollectionsMarshal.AsArray(primaries)!) & (CacheSize - 1)];
        if (slot is null || !slot.Primaries.AsSpan().SequenceEqual(primaries.AsSpan()))
        {
            slot = new AskedReplicas(primaries, primaries, primaries, []);
        }

        return slot;
    }

    /// <summary>Returns the first healthy, unused node in the preference list, or null if there is none.</summary>
    public NodeId? FindNextFallback(AskedReplicas selected, Key key)
    {
        if (selected.Nodes.Length >= Tally.MaxAsked || scope.Placement is not { } placement)
        {
            return null;
        }

        foreach (var node in placement.Current.PreferenceList(scope.GetRingPosition(key), placement.Current.Members.Length))
        {
            if (!selected.Nodes.Contains(node) && !selected.IsOwner(node) && scope.IsReachable(node))
            {
                return node;
            }
        }

        return null;
    }

    /// <summary>Returns true if a replica must write to disk before it acknowledges.</summary>
    /// <remarks>
    /// With buffered writes, only the last reachable replica must do so, and the W acknowledgements need not wait for
    /// its disk (Dynamo paper, section 6.1). If no other replica is reachable, the coordinator writes durably. Hints
    /// are always durable.
    /// </remarks>
    public bool RequiresDurableWrite(NodeId replica, AskedReplicas replicas)
    {
        if (scope.Options.BufferedWrites is null || replicas.IntendedOf(replica) is not null)
        {
            return true;
        }

        for (var i = replicas.Nodes.Length - 1; i >= 0; i--)
        {
            var candidate = replicas.Nodes[i];
            if (candidate != scope.Self && replicas.IntendedOf(candidate) is null && scope.IsReachable(candidate))
            {
                return candidate == replica;
            }
        }

        return replica == scope.Self;
    }

    private AskedReplicas WithFallbacks(AskedReplicas selected, Key key)
    {
        foreach (var owner in selected.Nodes)
        {
            if (scope.IsReachable(owner) || FindNextFallback(selected, key) is not { } fallback)
            {
                continue; // No fallback node is available, so try the unreachable replica anyway.
            }

            selected = selected.With(new StandIn(fallback, owner));
            selected = selected with { Nodes = selected.Nodes.Remove(owner) };
        }

        return selected;
    }

    private static ReplicaGroup TruncateGroup(ReplicaGroup group, int count)
    {
        if (group.Primaries.Length <= count)
        {
            return group;
        }

        var primaries = group.Primaries[..count];
        return new ReplicaGroup(primaries, group.IsMoving ? [.. group.Next.Take(count)] : primaries);
    }

    private static ImmutableArray<NodeId> GetCurrentAndNextReplicas(ReplicaGroup group)
    {
        var owners = group.Primaries;
        foreach (var node in group.IsMoving ? group.Next : [])
        {
            owners = owners.Contains(node) ? owners : owners.Add(node);
        }

        return owners;
    }
}
