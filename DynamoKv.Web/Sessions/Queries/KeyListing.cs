// Paginated listing of a cluster's keys.

using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Node.Reads;

namespace DynamoKv.Web.Sessions.Queries;

/// <summary>One page of keys, in UTF-8 byte order.</summary>
/// <param name="Rows">
/// The selected keys, with versions merged across the responding nodes. A key whose copies are all
/// corrupt has no versions. Only <see cref="KeyListing.ListWithValuesAsync"/> guarantees their content.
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

/// <summary>The work of one node after which a page of keys ends, even if the page is short or empty.</summary>
/// <param name="Keys">The number of rows to read, including deleted and expired ones.</param>
/// <param name="Bytes">The size of their values.</param>
public sealed record ListingBudget(long Keys, long Bytes)
{
    public static ListingBudget Unlimited { get; } = new(long.MaxValue, long.MaxValue);

    /// <summary>The budget of a short page, which also bounds a node's work for one request.</summary>
    public static ListingBudget Bounded { get; } = new(Keys: 5_000, Bytes: 16 << 20);

    public bool IsSpent(long keys, long bytes) => keys >= Keys || bytes >= Bytes;
}

/// <summary>Lists the live or the changed keys of a cluster, one page at a time.</summary>
public static class KeyListing
{
    private const int MaxValueBytes = 16 << 20;

    /// <summary>Returns a page of live keys and their values. Only large values make the page short.</summary>
    /// <param name="head">The latest snapshot, which determines the nodes to query.</param>
    /// <param name="after">The exclusive start key, or null to start at the first key.</param>
    public static Task<KeyListPage> ListWithValuesAsync(
        IReadOnlyCluster session, ClusterSnapshot head, string prefix, Key? after, int limit,
        CancellationToken cancellation) => ReadPageAsync(
            session, head, prefix, new RowFilter(session.Now, null, null, KeepsValues: true), after, limit,
            ListingBudget.Unlimited, cancellation);

    /// <summary>
    /// Returns a page of the keys that have a version or a tombstone from a period, or of the live keys if the period
    /// is null. With a period, expired values are not replaced by tombstones.
    /// </summary>
    internal static Task<KeyListPage> ListAsync(
        IReadOnlyCluster session, ClusterSnapshot head, string prefix, ChangePeriod? period, Key? after, int limit,
        ListingBudget budget, CancellationToken cancellation)
    {
        var now = period is null ? session.Now : Instant.Zero;
        var filter = new RowFilter(now, period?.From, period?.Until, KeepsValues: false);
        return ReadPageAsync(session, head, prefix, filter, after, limit, budget, cancellation);
    }

    private static async Task<KeyListPage> ReadPageAsync(
        IReadOnlyCluster session, ClusterSnapshot head, string prefix, RowFilter filter, Key? after, int limit,
        ListingBudget budget, CancellationToken cancellation)
    {
        var up = head.Nodes.Values.Where(node => node.Condition == NodeCondition.Up).Select(node => node.Id)
            .Where(node => session.GetNodeStatus(node) is not { Audit: not null });
        var query = new RowQuery(after, prefix, limit + 1) { IsKeyListing = true, Filter = filter };
        var merge = new KeyListingMerge(session.Rows, up, VersionRules.For(session.Options.VersionMode), query, budget);
        var selected = ImmutableArray.CreateBuilder<NodeRow>();
        var bytes = 0L;
        Key? nextAfter = null;
        await foreach (var (key, versions) in merge.ReadAsync(cancellation))
        {
            // A tombstone on one node may supersede the value that another node selected.
            if (!filter.Selects(versions))
            {
                continue;
            }

            if (selected.Count == limit || (filter.KeepsValues && bytes >= MaxValueBytes))
            {
                nextAfter = selected[^1].Key;
                break;
            }

            selected.Add(new NodeRow(key, versions.AsOf(filter.Now)));
            bytes += versions.TotalValueBytes;
        }

        NodeId[] responding = [.. merge.RespondingNodes];
        ImmutableArray<NodeId> missing = [.. head.Nodes.Keys.Except(responding).Order()];
        return new(selected.ToImmutable(), nextAfter ?? merge.StoppedAt, responding.Length, missing, head.Nodes.Count)
        {
            IsComplete = missing.IsEmpty || KeyListingCoverage.OverlapsWriteQuorums(
                session.Ring, session.Options.Quorum,
                [.. responding.Select(session.GetNodeStatus).OfType<NodeSnapshot>()]),
        };
    }
}
