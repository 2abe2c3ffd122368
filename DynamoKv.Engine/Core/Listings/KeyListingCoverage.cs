namespace DynamoKv.Engine.Listings;

/// <summary>Decides whether a key listing or an export has every acknowledged write.</summary>
internal static class KeyListingCoverage
{
    /// <summary>Returns the nodes that own keys now or after the pending change, sorted by ID.</summary>
    public static ImmutableArray<NodeId> GetMembers(Placement placement) =>
        [.. placement.Current.Members.Concat(placement.Next?.Members ?? []).Select(one => one.Id).Distinct().Order()];

    /// <summary>Returns true if every member responded, or a member of every write quorum did.</summary>
    /// <remarks>The next ring is checked too, because some coordinators may already have switched to it.</remarks>
    /// <param name="responding">The nodes that supplied their rows, each with its status if that is known.</param>
    public static bool IsComplete(Placement placement, IReadOnlyDictionary<NodeId, NodeSnapshot?> responding)
    {
        if (GetMembers(placement).All(responding.ContainsKey))
        {
            return true;
        }

        var statuses = responding.Values.OfType<NodeSnapshot>().ToList();
        var intact = statuses.Where(IsIntact).Select(node => node.Self).ToHashSet();
        return Overlaps(placement.Current, placement.Quorum, intact) && statuses.TrueForAll(
            node => node.Placement is not { Next: { } next } known || Overlaps(next, known.NextQuorum, intact));
    }

    /// <summary>
    /// Returns false if a node may have lost writes that it acknowledged. A node with an empty disk starts to rebuild
    /// only after it has learned the ring.
    /// </summary>
    public static bool IsIntact(NodeSnapshot node) => node is { Placement: not null, IsRebuilding: false };

    private static bool Overlaps(HashRing ring, Quorum configured, HashSet<NodeId> intact) =>
        configured.LimitTo(ring.Members.Length) is var quorum && ring.Partitions().All(
            range => ring.PreferenceList(range.End, quorum.N).Count(intact.Contains) > quorum.N - quorum.W);
}
