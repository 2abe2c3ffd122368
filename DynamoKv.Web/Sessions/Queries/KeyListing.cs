// Paginated listing of a cluster's keys.

using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Listings;

namespace DynamoKv.Web.Sessions.Queries;

/// <summary>One page of keys, in UTF-8 byte order.</summary>
/// <param name="Rows">
/// The selected keys, with versions merged across the responding nodes. A key whose copies are all
/// corrupt has no versions. Only <see cref="KeyListing.ListWithValuesAsync"/> guarantees their content.
/// </param>
/// <param name="NextAfter">The live or deleted key after which the next page starts, or null on the last page.</param>
/// <param name="UnresponsiveNodes">The members that did not respond, or that withhold their rows.</param>
internal sealed record KeyListPage(
    ImmutableArray<NodeRow> Rows, Key? NextAfter, int RespondingNodeCount, ImmutableArray<NodeId> UnresponsiveNodes,
    int TotalNodeCount)
{
    /// <summary>True if the responding nodes include a member of every write quorum.</summary>
    public bool IsComplete { get; init; }

    /// <summary>Those of the unresponsive members that are running, but did not respond in time.</summary>
    public ImmutableArray<NodeId> TimedOutNodes { get; init; } = [];
}

/// <summary>Lists the live or the changed keys of a cluster, one page at a time.</summary>
internal static class KeyListing
{
    /// <summary>Returns a page of live keys and their values. Only large values make the page short.</summary>
    /// <param name="head">The latest snapshot, which determines the nodes to query.</param>
    /// <param name="after">The exclusive start key, or null to start at the first key.</param>
    public static Task<KeyListPage> ListWithValuesAsync(
        IReadOnlyCluster session, ClusterSnapshot head, string prefix, Key? after, int limit,
        CancellationToken cancellation)
    {
        var filter = new RowFilter(session.Now, null, null, KeepsValues: true);
        return ReadPageAsync(session, head, new(prefix, filter, after, limit, ListingBudget.Unlimited), cancellation);
    }

    /// <summary>
    /// Returns a page of the keys that have a version or a tombstone from a period, or of the live keys if the period
    /// is null. With a period, expired values are not replaced by tombstones.
    /// </summary>
    public static Task<KeyListPage> ListAsync(
        IReadOnlyCluster session, ClusterSnapshot head, string prefix, ChangePeriod? period, Key? after, int limit,
        ListingBudget budget, CancellationToken cancellation)
    {
        var now = period is null ? session.Now : Instant.Zero;
        var filter = new RowFilter(now, period?.From, period?.Until, KeepsValues: false);
        return ReadPageAsync(session, head, new(prefix, filter, after, limit, budget), cancellation);
    }

    private static async Task<KeyListPage> ReadPageAsync(
        IReadOnlyCluster session, ClusterSnapshot head, KeyPageQuery query, CancellationToken cancellation)
    {
        var scan = await ClusterScan.StartAsync(session, head, cancellation);
        var coverage = scan.Coverage;
        var page = new KeyPageBuilder(coverage.Sources, session.Options.VersionRules, query);
        var rows = RowScanner.ScanMergedAsync(scan.ReadRowsAsync, page.Merge, coverage.Remove, cancellation);
        await foreach (var row in rows)
        {
            if (!page.TryAdd(row))
            {
                break;
            }
        }

        var (missing, memberCount) = (coverage.Missing, coverage.Members.Length);
        return new([.. page.Rows], page.NextAfter, memberCount - missing.Length, missing, memberCount)
        {
            IsComplete = coverage.IsComplete,
            TimedOutNodes = scan.TimedOut,
        };
    }
}
