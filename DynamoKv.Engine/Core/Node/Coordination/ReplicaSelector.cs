using System.Runtime.InteropServices;
using DynamoKv.Engine.Node.Handoff;

namespace DynamoKv.Engine.Node.Coordination;

/// <summary>Selects the nodes that an operation contacts (Dynamo paper, section 4.6).</summary>
/// <remarks>
/// A strict quorum uses the primary replicas. A sloppy quorum replaces each unreachable primary replica with the next
/// healthy node in the preference list, as <see cref="FallbackRules"/> describes. Such a fallback node stores writes as
/// hints, which <see cref="HintedHandoffRole"/> delivers later.
/// </remarks>
internal sealed class ReplicaSelector(NodeScope scope, IHintPolicy hintPolicy)
{
    private const int CacheSize = 1024; // The cache size must be a power of two.

    private readonly AskedReplicas?[] _replicaSetCache = new AskedReplicas?[CacheSize];

    public CoordinatedOperation CreateOperation(ClientRequest request, NodeId entry, Instant startedAt)
    {
        var isSloppy = scope.Options.IsSloppy(request.Options);
        var primaries = SelectPrimaries(request);
        var replicas = isSloppy ? WithFallbacks(primaries, request.Key) : primaries;
        var (quorum, next) = GetQuorums(request.Options, scope.Placement!);
        return new CoordinatedOperation(request, entry, replicas, quorum, next, isSloppy, startedAt, scope.RingEpoch)
        {
            CountsEachReplicaOnce = hintPolicy.CountsEachReplicaOnce,
        };
    }

    /// <summary>Returns the first healthy, unused node in the preference list, or null if there is none.</summary>
    public NodeId? FindNextFallback(AskedReplicas selected, Key key) =>
        GetFallbackRules().FindNextFallback(selected, scope.GetRingPosition(key));

    private AskedReplicas WithFallbacks(AskedReplicas primaries, Key key) =>
        scope.CountReachable(primaries.Nodes) == primaries.Nodes.Length
            ? primaries
            : GetFallbackRules().ReplaceUnreachable(primaries, scope.GetRingPosition(key));

    private FallbackRules GetFallbackRules() =>
        new(scope.Placement!.Current, scope.Environment.Profile, scope.IsReachable);

    // The primary replicas are the first N nodes in the key's preference list. A request may use fewer.
    private AskedReplicas SelectPrimaries(ClientRequest request)
    {
        var group = TruncateGroup(scope.GetReplicaGroup(request.Key), request.Options.Replicas ?? int.MaxValue);
        return group.IsMoving ? SelectCurrentAndNextReplicas(group) : GetCachedReplicaSet(group.Primaries);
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
            var isOtherPrimary = candidate != scope.Self && replicas.IntendedOf(candidate) is null;
            if (isOtherPrimary && scope.IsReachable(candidate))
            {
                return candidate == replica;
            }
        }

        return replica == scope.Self;
    }

    /// <summary>During a membership change, both the old and the new replicas need a quorum (docs/adr/0011).</summary>
    public static AskedReplicas SelectCurrentAndNextReplicas(ReplicaGroup group)
    {
        var nodes = group.Primaries;
        foreach (var node in group.Next)
        {
            nodes = nodes.Contains(node) ? nodes : nodes.Add(node);
        }

        return new AskedReplicas(nodes, group.Primaries, group.Next, []);
    }

    public static (Quorum Current, Quorum Next) GetQuorums(RequestOptions request, Placement placement)
    {
        var current = placement.Quorum.GetEffectiveQuorum(request, placement.Current.Members.Length);
        return placement.Next is { } ring
            ? (current, placement.NextQuorum.GetEffectiveQuorum(request, ring.Members.Length))
            : (current, current);
    }

    /// <summary>Returns true if the membership has changed since the operation's replicas were selected.</summary>
    /// <remarks>The epoch decreases if a new node was configured with the wrong initial members.</remarks>
    public bool IsOutdated(CoordinatedOperation operation) => operation.RingEpoch != scope.RingEpoch;

    public CoordinatedOperation ReselectReplicas(CoordinatedOperation operation) =>
        CreateOperation(operation.Request, operation.Entry, operation.StartedAt);

    // A healthy cluster reuses the same few replica lists, so they are cached.
    private AskedReplicas GetCachedReplicaSet(ImmutableArray<NodeId> primaries)
    {
        var hash = NodeListComparer.Instance.GetHashCode(ImmutableCollectionsMarshal.AsArray(primaries)!);
        ref var slot = ref _replicaSetCache[hash & (CacheSize - 1)];
        if (slot is null || !slot.Primaries.AsSpan().SequenceEqual(primaries.AsSpan()))
        {
            slot = new AskedReplicas(primaries, primaries, primaries, []);
        }

        return slot;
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
}
