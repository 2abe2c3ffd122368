namespace DynamoKv.Web.UI.Views;

/// <summary>Finds the key that gives the four pictures the most to show.</summary>
internal static class InformativeKeyFinder
{
    /// <summary>Returns the best recently used key, or else any stored key. Returns null if there is none.</summary>
    public static Key? Find(IClusterSession session, ClusterSnapshot snapshot)
    {
        var ring = session.PlacementAt(snapshot.EventNumber).Current;
        var recent = snapshot.Operations.Where(one => one.State != OperationState.Running).Select(one => one.Key);
        var stored = snapshot.Nodes.Values.SelectMany(node => node.Rows.Keys).Take(1);

        // Among equals, a key with many neighbors has the fuller Merkle tree.
        return (from key in recent.Union(stored)
                group key by ring.PartitionOf(RingPosition.OfKey(key)) into neighbors
                from key in neighbors
                orderby Rate(session, snapshot, key) descending, neighbors.Count() descending
                select (Key?)key).FirstOrDefault();
    }

    /// <summary>Rates a stale replica highest, then siblings, then any value. A key that no node stores is 0.</summary>
    public static int Rate(IClusterSession session, ClusterSnapshot snapshot, Key key)
    {
        var placement = session.PlacementAt(snapshot.EventNumber);
        var rows = placement.Current.PreferenceListOf(key, placement.Quorum.N)
            .Select(node => snapshot.Nodes.GetValueOrDefault(node)?.Rows.GetValueOrDefault(key)).ToArray();
        var isStale = rows.DistinctBy(row => row?.Digest).Count() > 1
            && !snapshot.InFlight.Values.Any(sent => MessageSubject.Names(sent.Message, key));
        return (isStale ? 3 : 0) + Math.Min(2, rows.Max(row => row?.Count) ?? 0);
    }
}
