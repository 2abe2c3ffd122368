using DynamoKv.Tests.Api;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Tests.Sessions;

/// <summary>Serves prepared rows to a key listing, and records the pages that it receives.</summary>
/// <param name="rowsOf">Returns a node's rows in key order, or null if the node is down.</param>
internal sealed class ListingRows(Func<NodeId, NodeRow[]?> rowsOf)
{
    public List<RowPage> Pages { get; } = [];

    /// <summary>Returns true for a node that ignores filters, like a member of 0.11.0.</summary>
    public Func<NodeId, bool> IgnoresFilters { get; init; } = _ => false;

    /// <summary>Returns the number of rows after which the next page ends early.</summary>
    public Func<int> NextScanLength { get; init; } = () => int.MaxValue;

    public static SiblingSet CreateExpired(int bytes = 1) => SiblingSet.Of([new Sibling(
        new Dot(new VersionActor(TestRows.NodeA, 1), 1), VectorClock.Empty, new byte[bytes],
        WriteContent.TextContentType, Instant.Zero, false) { ExpiresAt = Instant.Zero }]);

    /// <summary>Gives every node the live key "a", then expired keys, and then the live key "z".</summary>
    public static ListingRows CreateAroundExpired(long count, int valueBytes = 1)
    {
        var (live, expired) = (TestRows.CreateValue("v"), CreateExpired(valueBytes));
        NodeRow[] rows =
        [
            new(Key.Of("a"), live),
            .. Enumerable.Range(0, (int)count).Select(number => new NodeRow(Key.Of($"m{number:000000}"), expired)),
            new(Key.Of("z"), live),
        ];
        return new ListingRows(_ => rows);
    }

    public ScriptedSession Attach(IClusterSession session) => new(session, _ => throw new NotSupportedException())
    {
        Rows = new ClusterRowsStub((node, query, _) => Task.FromResult(Read(node, query))),
    };

    private RowPage? Read(NodeId node, RowQuery query)
    {
        if (rowsOf(node) is not { } rows)
        {
            return null;
        }

        query = IgnoresFilters(node) ? query with { Filter = null, Keys = null } : query;
        var stored = rows.ToDictionary(row => row.Key, row => row.Versions);
        var found = query.Keys?.Select(key => new NodeRow(key, stored.GetValueOrDefault(key, SiblingSet.Empty))) ?? rows
            .SkipWhile(row => query.After is { } after && Utf8KeyOrder.Instance.Compare(row.Key, after) <= 0)
            .Where(row => row.Key.Text.StartsWith(query.Prefix, StringComparison.Ordinal));
        var (page, remaining) = (new RowPageBuilder(query), NextScanLength());
        foreach (var (key, versions) in found.TakeWhile(_ => !page.IsFull && remaining > 0))
        {
            page.Add(key, versions);
            remaining--;
        }

        Pages.Add(page.Build(isLast: !page.IsFull && remaining > 0));
        return Pages[^1];
    }
}
