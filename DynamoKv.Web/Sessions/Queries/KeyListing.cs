// Paginated listing of a cluster's keys.

using DynamoKv.Engine.Node.Reads;

namespace DynamoKv.Web.Sessions.Queries;

/// <summary>One page of keys, in UTF-8 byte order.</summary>
/// <param name="Rows">
/// The keys that have a live value, with versions merged across the responding nodes. A key whose copies are all
/// corrupt has no versions.
/// </param>
/// <param name="UnresponsiveNodes">The nodes that did not respond, or that withhold their rows.</param>
public sealed record KeyListPage(ImmutableArray<NodeRow> Rows, bool IsLastPage, int RespondingNodeCount, ImmutableArray<NodeId> UnresponsiveNodes, int TotalNodeCount)
{
    /// <summary>True if the responding nodes include a member of every write quorum.</summary>
    public bool IsComplete { get; init; }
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
        IReadOnlyCluster session, ClusterSnapshot head, string prefix, Key? after, int limit, CancellationToken cancellation)
    {
        var up = head.Nodes.Values.Where(node => node.Condition == NodeCondition.Up).Select(node => node.Id)
            .Where(node => session.GetNodeStatus(node) is not { Audit: not null }).ToList();
        var unresponsive = new List<NodeId>();
        var live = ImmutableArray.CreateBuilder<NodeRow>();
        var rules = VersionRules.For(session.Options.VersionMode);
        var query = new RowQuery(after, prefix, limit + 1) { IsKeyListing = true };
        await foreach (var row in RowScanner.ScanMergedAsync(session.Rows, up, rules, session.Now, query, unresponsive, cancellation))
        {
            if (row.Versions.HasLiveValue || row.Versions.IsEmpty)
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
        up.RemoveAll(unresponsive.Contains);
        ImmutableArray<NodeId> missing = [.. head.Nodes.Keys.Except(up).Order()];
        return new KeyListPage(live.ToImmutable(), isLast, up.Count, missing, head.Nodes.Count)
        {
            IsComplete = missing.IsEmpty || KeyListingCoverage.OverlapsWriteQuorums(
                session.Ring, session.Options.Quorum, [.. up.Select(session.GetNodeStatus).OfType<NodeSnapshot>()]),
        };
    }
}
