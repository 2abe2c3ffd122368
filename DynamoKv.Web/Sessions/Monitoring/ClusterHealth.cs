namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Decides which keys have enough available nodes for requests with the default quorums.</summary>
internal static class ClusterHealth
{
    /// <summary>Returns the number of available primary replicas of the worst-affected key.</summary>
    public static int GetMinAvailableReplicas(Placement placement, IReadOnlySet<NodeId> unavailable, int replicas)
    {
        var ring = placement.Current;
        return unavailable.Count == 0
            ? Math.Min(replicas, ring.Members.Length)
            : ring.Partitions().Min(range =>
                ring.PreferenceList(range.End, replicas).Count(replica => !unavailable.Contains(replica)));
    }

    /// <summary>Returns which keys can be read and written after any one member of a healthy cluster stops.</summary>
    public static (KeyCoverage Reads, KeyCoverage Writes) GetCoverageAfterStop(Placement placement, NodeOptions options)
    {
        var members = placement.Current.Members.Length;
        var quorum = placement.Quorum.LimitTo(members);
        return GetCoverage(quorum, options.Handoff is { IsSloppy: true }, members - 1, quorum.N - 1);
    }

    /// <summary>Returns which keys can be read and written.</summary>
    /// <param name="members">The number of available members.</param>
    /// <param name="replicas">The number of available primary replicas of the worst-affected key.</param>
    public static (KeyCoverage Reads, KeyCoverage Writes) GetCoverage(
        Quorum quorum, bool isSloppy, int members, int replicas)
    {
        // Fallback nodes complete a sloppy quorum, but only a primary replica has the key's earlier writes.
        return (Cover(quorum.R, Math.Max(1, quorum.PrimariesRead)), Cover(quorum.W, quorum.PrimariesWrite));

        KeyCoverage Cover(int responses, int primaries) =>
            members < responses ? KeyCoverage.None
            : replicas < (isSloppy ? primaries : responses) ? KeyCoverage.NotAll
            : KeyCoverage.All;
    }
}
