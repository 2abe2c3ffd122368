namespace DynamoKv.Engine.Projections.Series;

/// <summary>Cluster-wide gauges at a given position in the event log.</summary>
/// <param name="Hints">The number of hints stored on all nodes.</param>
/// <param name="Divergent">The number of keys whose primary replicas differ, based on the known rows.</param>
/// <param name="WithSiblings">The number of keys that have siblings on at least one disk.</param>
/// <param name="MostSiblings">The largest number of versions of a key on any one disk.</param>
internal readonly record struct ClusterGauges(int Hints, int Divergent, int WithSiblings, int MostSiblings)
{
    /// <summary>Computes the gauges for a snapshot.</summary>
    /// <param name="count">The replication factor (N).</param>
    public static ClusterGauges Of(ClusterSnapshot snapshot, Placement placement, int count)
    {
        var (divergent, withSiblings, maxSiblings) = (0, 0, 0);
        foreach (var key in snapshot.Nodes.Values.SelectMany(node => node.Rows.Keys).ToHashSet())
        {
            divergent += IsDivergent(snapshot, placement.Current.PreferenceListOf(key, count), key) ? 1 : 0;
            var siblings = snapshot.Nodes.Values.Max(node => node.Rows.GetValueOrDefault(key)?.Count ?? 0);
            withSiblings += siblings > 1 ? 1 : 0;
            maxSiblings = Math.Max(maxSiblings, siblings);
        }

        return new ClusterGauges(snapshot.Nodes.Values.Sum(node => node.HintCount), divergent, withSiblings, maxSiblings);
    }

    private static bool IsDivergent(ClusterSnapshot snapshot, IEnumerable<NodeId> replicas, Key key)
    {
        SiblingSet? first = null;
        var isFirst = true;
        foreach (var replica in replicas)
        {
            var node = snapshot.Nodes.GetValueOrDefault(replica);
            var held = node?.Rows.GetValueOrDefault(key);
            if (held is null && node is { IsWhole: false })
            {
                continue; // Skip this node, because the snapshot may not include all its rows.
            }

            if (!isFirst && !Equals(first, held))
            {
                return true;
            }

            (first, isFirst) = (held, false);
        }

        return false;
    }
}
