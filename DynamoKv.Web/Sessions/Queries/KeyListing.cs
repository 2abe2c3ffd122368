// Paginated listing of a cluster's keys.

namespace DynamoKv.Web.Sessions.Queries;

/// <summary>One page of keys, in UTF-8 byte order.</summary>
/// <param name="Rows">The keys that have a live value, with versions merged across the responding nodes.</param>
/// <param name="UnresponsiveNodes">The nodes that did not respond. Keys stored only on those nodes are absent.</param>
public sealed record KeyListPage(ImmutableArray<NodeRow> Rows, bool IsLastPage, int RespondingNodeCount, ImmutableArray<NodeId> UnresponsiveNodes, int TotalNodeCount)
{
    /// <summary>True if every node responded, so no keys are missing.</summary>
    public bool IsComplete => UnresponsiveNodes.IsEmpty;
}

/// <summary>Lists the live keys of a cluster, one page at a time.</summary>
public static class KeyListing
{
    /// <summary>
    /// Returns a page of live keys. Versions are merged across nodes first, because a tombstone on one node may
    /// supersede a value on another.
    /// </summary>
    /// <param name="head">The latest snapshot, which determines the nodes to query.</param>
    /// <param name="after">The exclusive start key, or null to start at the first key.</param>
    public static async Task<KeyListPage> ListAsync(
        IClusterStorage session, ClusterSnapshot head, string prefix, Key? after, int limit, CancellationToken cancellation)
    {
        var up = head.Nodes.Values.Where(node => node.Condition == NodeCondition.Up).Select(node => node.Id).ToList();
        var unresponsive = new List<NodeId>();
        var live = ImmutableArray.CreateBuilder<NodeRow>();
        var rules = VersionRules.For(session.Options.VersionMode);
        var query = new RowQuery(after, prefix, limit + 1);
        await foreach (var row in RowScanner.ScanMergedAsync(session.Rows, up, rules, session.Now, query, unresponsive, cancellation))
        {
            if (row.Versions.HasLiveValue)
            {
                live.Add(row);
            }

            if (live.Count > limit)
            {
                break;
            }
        }

        var isLast = live.Count <= limit;
        live.Count = Math.Min(live.Count, limit);
        return new KeyListPage(live.ToImmutable(), isLast, up.Count - unresponsive.Count, [.. head.Nodes.Keys.Except(up).Concat(unresponsive).Order()], head.Nodes.Count);
    }
}
