// Paginated listing of a cluster's keys.

using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Node.Reads;

namespace DynamoKv.Web.Sessions.Queries;

/// <summary>One page of keys, in UTF-8 byte order.</summary>
/// <param name="Rows">
/// The selected keys, with versions merged across the responding nodes. A key whose copies are all
/// corrupt has no versions.
/// </param>
/// <param name="NextAfter">The live or deleted key after which the next page starts, or null on the last page.</param>
/// <param name="UnresponsiveNodes">The nodes that did not respond, or that withhold their rows.</param>
public sealed record KeyListPage(
    ImmutableArray<NodeRow> Rows, Key? NextAfter, int RespondingNodeCount, ImmutableArray<NodeId> UnresponsiveNodes,
    int TotalNodeCount)
{
    /// <summary>True if the responding nodes include a member of every write quorum.</summary>
    public bool IsComplete { get; init; }
}

/// <summary>The work after which a page of keys ends, even if it is short or empty.</summary>
/// <param name="Keys">The number of keys to examine, including deleted and expired ones.</param>
/// <param name="Bytes">The size of the values to read, counting the largest copy of each key.</param>
public sealed record ListingBudget(long Keys, long Bytes)
{
    public static ListingBudget Unlimited { get; } = new(long.MaxValue, long.MaxValue);

    public static ListingBudget Bounded { get; } = new(Keys: 5_000, Bytes: 16 << 20);
}

/// <summary>Lists the live or the changed keys of a cluster, one page at a time.</summary>
public static class KeyListing
{
    /// <summary>
    /// Returns a page of live keys. Versions are merged across nodes first, because a tombstone on one node may
    /// supersede a value on another.
    /// </summary>
    /// <remarks>This node enforces the budget as it merges, so its peers need no support for it.</remarks>
    /// <param name="head">The latest snapshot, which determines the nodes to query.</param>
    /// <param name="after">The exclusive start key, or null to start at the first key.</param>
    public static Task<KeyListPage> ListAsync(
        IReadOnlyCluster session, ClusterSnapshot head, string prefix, Key? after, int limit, ListingBudget budget,
        CancellationToken cancellation) =>
        ListAsync(session, head, prefix, period: null, after, limit, budget, cancellation);

    /// <summary>
    /// Returns a page of the keys that have a version or a tombstone from a period, or of the live keys if the period
    /// is null. With a period, expired values are not replaced by tombstones.
    /// </summary>
    internal static async Task<KeyListPage> ListAsync(
        IReadOnlyCluster session, ClusterSnapshot head, string prefix, ChangePeriod? period, Key? after, int limit,
        ListingBudget budget, CancellationToken cancellation)
    {
        var up = head.Nodes.Values.Where(node => node.Condition == NodeCondition.Up).Select(node => node.Id)
            .Where(node => session.GetNodeStatus(node) is not { Audit: not null }).ToList();
        var unresponsive = new List<NodeId>();
        var selected = ImmutableArray.CreateBuilder<NodeRow>();
        var rules = VersionRules.For(session.Options.VersionMode);
        var query = new RowQuery(after, prefix, limit + 1) { IsKeyListing = true };
        var rows = RowScanner.ScanWithSizesAsync(
            session.Rows, up, rules, period is null ? session.Now : Instant.Zero, query, unresponsive, cancellation);
        var (keys, bytes) = (0L, 0L);
        Key? nextAfter = null;
        await foreach (var (row, storedBytes) in rows)
        {
            var isSelected = period is null ? row.Versions.HasLiveValue : period.FindLatest(row.Versions) is not null;
            if (isSelected || row.Versions.IsEmpty)
            {
                if (selected.Count == limit)
                {
                    nextAfter = selected[^1].Key;
                    break;
                }

                selected.Add(row);
            }

            (keys, bytes) = (keys + 1, bytes + storedBytes);
            if (keys >= budget.Keys || bytes >= budget.Bytes)
            {
                nextAfter = row.Key;
                break;
            }
        }

        up.RemoveAll(unresponsive.Contains);
        ImmutableArray<NodeId> missing = [.. head.Nodes.Keys.Except(up).Order()];
        return new KeyListPage(selected.ToImmutable(), nextAfter, up.Count, missing, head.Nodes.Count)
        {
            IsComplete = missing.IsEmpty || KeyListingCoverage.OverlapsWriteQuorums(
                session.Ring, session.Options.Quorum, [.. up.Select(session.GetNodeStatus).OfType<NodeSnapshot>()]),
        };
    }
}
