namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>The replicas and fallback nodes of a request, according to its coordinator's view of the ring.</summary>
/// <param name="Primaries">The replicas in the current ring.</param>
/// <param name="Owners">The replicas, including those that a change of members or of N adds.</param>
/// <param name="Replaced">Maps each fallback node to the replica that it replaces.</param>
/// <param name="IsChanging">True if the request needs a quorum of both the old and the new replicas.</param>
internal sealed record RequestReplicas(
    ImmutableArray<NodeId> Primaries, ImmutableArray<NodeId> Owners, Dictionary<NodeId, NodeId> Replaced,
    bool IsChanging)
{
    /// <summary>The replicas that a hedged read did not ask at first.</summary>
    public ImmutableArray<NodeId> Spares { get; private init; } = [];

    /// <summary>True for a read that asks only as many replicas as it needs.</summary>
    public bool IsHedged { get; private init; }

    public static RequestReplicas Find(TracedRequest traced, IClusterSession log)
    {
        var (position, limit) = (RingPosition.OfKey(traced.Request.Key), traced.Request.Options.Replicas);
        var start = Math.Max(traced.CoordinatedAt, traced.Entries[0].Number);
        var groups = traced.RingEpochs.Select(epoch => FindPlacement(log, epoch, traced.Entries[^1].Number))
            .DefaultIfEmpty(log.PlacementAt(start)).Select(placement => placement.GroupOf(position)).ToArray();
        IEnumerable<NodeId> Limit(ImmutableArray<NodeId> nodes) => nodes.Take(limit ?? nodes.Length);
        IEnumerable<NodeId> GetOwners(ReplicaGroup group) => Limit(group.Primaries).Union(Limit(group.Next));

        // A read does not log which replica a fallback node replaces. The coordinator pairs them in preference order.
        var first = GetOwners(groups[0]).ToArray();
        var replaced = traced.Chosen.Except(first).Zip(first.Except(traced.Chosen)).ToDictionary();
        foreach (var (holder, intended) in traced.Fallbacks.Concat(traced.Decision?.Replicas.Hinted ?? []))
        {
            replaced[holder] = intended;
        }

        var isHedged = log.OptionsAt(start).HedgeAfter > TimeSpan.Zero
            && traced is { Request: ClientRequest.Get, Coordinator: not null };
        return new([.. Limit(groups[0].Primaries)], [.. groups.SelectMany(GetOwners).Distinct()], replaced,
            groups.Any(group => group.IsMoving))
        {
            IsHedged = isHedged,
            Spares = isHedged && replaced.Count == 0 ? [.. first.Except(traced.Chosen)] : [],
        };
    }

    /// <summary>Returns the placement of an epoch. A coordinator can be behind the newest placement.</summary>
    private static Placement FindPlacement(IClusterLog log, long epoch, long lastEvent)
    {
        var (low, high) = (log.PlacementAt(lastEvent).Epoch <= epoch ? lastEvent : 0, lastEvent);
        while (low < high)
        {
            var middle = (low + high + 1) / 2;
            (low, high) = log.PlacementAt(middle).Epoch <= epoch ? (middle, high) : (low, middle - 1);
        }

        return log.PlacementAt(low);
    }
}
