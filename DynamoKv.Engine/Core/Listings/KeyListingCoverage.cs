namespace DynamoKv.Engine.Listings;

/// <summary>Decides whether a key listing that some members did not answer has every acknowledged write.</summary>
internal static class KeyListingCoverage
{
    /// <summary>Returns true if the responding nodes include a member of every write quorum.</summary>
    /// <remarks>
    /// A rebuilding replica may have lost writes that it acknowledged, so it does not count. The next ring is checked
    /// too, because some coordinators may already have switched to it.
    /// </remarks>
    public static bool OverlapsWriteQuorums(HashRing ring, Quorum quorum, List<NodeSnapshot> responding)
    {
        var intact = responding.Where(node => !node.IsRebuilding).Select(node => node.Self).ToHashSet();
        return intact.Count > 0 && Overlaps(ring, quorum, intact) && responding.TrueForAll(
            node => node.Placement is not { Next: { } next } placement || Overlaps(next, placement.NextQuorum, intact));
    }

    private static bool Overlaps(HashRing ring, Quorum configured, HashSet<NodeId> intact) =>
        configured.LimitTo(ring.Members.Length) is var quorum && ring.Partitions().All(
            range => ring.PreferenceList(range.End, quorum.N).Count(intact.Contains) > quorum.N - quorum.W);
}
