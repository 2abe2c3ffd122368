namespace DynamoKv.Engine.Membership;

/// <summary>Estimates the fraction of keys that have too few available replicas for a read quorum.</summary>
/// <remarks>The estimate uses only the ring layout, so it sends no requests and reads no data.</remarks>
internal static class FewCopies
{
    /// <summary>Returns the fraction of the ring (0 to 1) that has fewer than R available primary replicas.</summary>
    /// <param name="away">The unreachable nodes.</param>
    public static double Share(Placement placement, IReadOnlySet<NodeId> away) =>
        away.Count == 0 ? 0 : ComputeUnderReplicatedShare(placement, away, _ => true);

    /// <summary>Returns the same fraction for only the ranges of the member <paramref name="home"/>.</summary>
    public static double ShareAt(Placement placement, IReadOnlySet<NodeId> away, NodeId home) =>
        away.Count == 0 ? 0 : ComputeUnderReplicatedShare(placement, away, replicas => replicas.Contains(home));

    private static double ComputeUnderReplicatedShare(Placement placement, IReadOnlySet<NodeId> unreachable, Func<ImmutableArray<NodeId>, bool> includeRange)
    {
        var needed = placement.Quorum.LimitTo(placement.Current.Members.Length).R;
        var (underReplicated, all) = (0L, 0L);
        foreach (var range in placement.Current.Partitions())
        {
            var replicas = placement.Current.PreferenceList(range.End, placement.Quorum.N);
            if (includeRange(replicas))
            {
                all += range.Length;
                underReplicated += replicas.Count(replica => !unreachable.Contains(replica)) < needed ? range.Length : 0;
            }
        }

        return all == 0 ? 0 : (double)underReplicated / all;
    }
}
