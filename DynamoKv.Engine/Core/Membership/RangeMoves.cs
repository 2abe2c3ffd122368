namespace DynamoKv.Engine.Membership;

/// <summary>
/// Computes the range transfers needed to move from one ring to the next (Dynamo paper, section 4.9).
/// </summary>
internal static class RangeMoves
{
    /// <summary>Returns the transfers between two rings, sorted by source and then by target.</summary>
    /// <remarks>
    /// For each range, a new replica copies from a departing replica, so every old quorum still overlaps every new
    /// quorum. A new replica that has no departing counterpart, as when the ring had fewer than N nodes, copies from
    /// all old replicas.
    /// </remarks>
    /// <param name="count">The replication factor (N).</param>
    public static ImmutableArray<RangeMove> Of(HashRing current, HashRing next, int count) =>
        Of(current, next, (count, count), preservesOverlap: true);

    /// <summary>Returns the transfers for the pending change, or none if no change is in progress.</summary>
    /// <remarks>
    /// If R decreases, fewer replicas must suffice to see every write. Each replica then copies from all old replicas,
    /// so that it holds every acknowledged write.
    /// </remarks>
    public static ImmutableArray<RangeMove> Of(Placement placement) => placement.Next is { } next
        ? Of(placement.Current, next, (placement.Quorum.N, placement.NextQuorum.N), PreservesQuorumOverlap(placement, next))
        : [];

    // Any R old replicas together hold every acknowledged write. Each new replica holds either all writes or the data
    // of a distinct old replica (itself or its source), so any R new replicas also see every write.
    private static bool PreservesQuorumOverlap(Placement placement, HashRing next)
    {
        if (!placement.NextQuorum.Overlaps)
        {
            return true; // The new read and write quorums do not overlap, so they promise no consistency anyway.
        }

        return placement.Quorum.Overlaps
            && placement.NextQuorum.LimitTo(next.Members.Length).R >= placement.Quorum.LimitTo(placement.Current.Members.Length).R;
    }

    private static ImmutableArray<RangeMove> Of(HashRing current, HashRing next, (int Before, int After) count, bool preservesOverlap)
    {
        var builders = new SortedDictionary<(NodeId Source, NodeId Target), RangeMoveBuilder>();
        var ends = GetRangeBoundaries(current, next);
        for (var i = 0; i < ends.Length; i++)
        {
            var range = new RingRange(ends[i == 0 ? ^1 : i - 1], ends[i]);
            var (before, after) = (current.PreferenceList(range.End, count.Before), next.PreferenceList(range.End, count.After));
            if (preservesOverlap)
            {
                AddPairwiseMoves(range, before, after, builders);
            }
            else
            {
                AddMovesFromAllReplicas(range, before, after, builders);
            }
        }

        return [.. builders.Select(pair => pair.Value.ToMove(pair.Key.Source, pair.Key.Target))];
    }

    /// <summary>Returns the boundaries of both rings. No preference list changes between adjacent ones.</summary>
    internal static RingPosition[] GetRangeBoundaries(HashRing current, HashRing next)
    {
        uint[] all = [.. current.Partitions().Select(range => range.End.Value), .. next.Partitions().Select(range => range.End.Value)];
        Array.Sort(all);
        var count = 0;
        foreach (var end in all)
        {
            if (count == 0 || all[count - 1] != end)
            {
                all[count++] = end;
            }
        }

        return Array.ConvertAll(all[..count], end => new RingPosition(end));
    }

    private static void AddPairwiseMoves(
        RingRange range, ImmutableArray<NodeId> before, ImmutableArray<NodeId> after,
        SortedDictionary<(NodeId, NodeId), RangeMoveBuilder> builders)
    {
        if (before.AsSpan().SequenceEqual(after.AsSpan()))
        {
            return;
        }

        var departing = before.RemoveRange(after);
        var arriving = after.RemoveRange(before);
        for (var i = 0; i < arriving.Length; i++)
        {
            foreach (var source in i < departing.Length ? [departing[i]] : before)
            {
                GetOrAddBuilder(builders, (source, arriving[i])).Add(range, before);
            }
        }
    }

    private static void AddMovesFromAllReplicas(
        RingRange range, ImmutableArray<NodeId> before, ImmutableArray<NodeId> after,
        SortedDictionary<(NodeId, NodeId), RangeMoveBuilder> builders)
    {
        foreach (var target in after)
        {
            foreach (var source in before.Remove(target))
            {
                GetOrAddBuilder(builders, (source, target)).Add(range, before);
            }
        }
    }

    private static RangeMoveBuilder GetOrAddBuilder(SortedDictionary<(NodeId, NodeId), RangeMoveBuilder> builders, (NodeId, NodeId) pair) =>
        builders.TryGetValue(pair, out var known) ? known : builders[pair] = new RangeMoveBuilder();

    private sealed class RangeMoveBuilder
    {
        private readonly List<RingRange> _ranges = [];
        private readonly SortedSet<NodeId> _previousReplicas = [];

        public void Add(RingRange range, ImmutableArray<NodeId> previousReplicas)
        {
            _previousReplicas.UnionWith(previousReplicas);
            if (_ranges.Count > 0 && _ranges[^1].End == range.Start)
            {
                _ranges[^1] = new RingRange(_ranges[^1].Start, range.End);
            }
            else
            {
                _ranges.Add(range);
            }
        }

        public RangeMove ToMove(NodeId source, NodeId target)
        {
            if (_ranges.Count > 1 && _ranges[^1].End == _ranges[0].Start)
            {
                _ranges[0] = new RingRange(_ranges[^1].Start, _ranges[0].End);
                _ranges.RemoveAt(_ranges.Count - 1);
            }

            return new RangeMove(source, target, [.. _ranges], [.. _previousReplicas]);
        }
    }
}
