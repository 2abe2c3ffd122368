using DynamoKv.Tests.Api;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Sessions;

/// <summary>Serves prepared rows to a key listing, and counts the rows that it reads.</summary>
/// <param name="rowsOf">Returns a node's rows in key order, or null if the node is down.</param>
internal sealed class ListingRows(Func<NodeId, NodeRow[]?> rowsOf)
{
    public Dictionary<NodeId, int> RowsRead { get; } = [];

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

        ImmutableArray<NodeRow> page =
        [
            .. rows.SkipWhile(row => query.After is { } after && Utf8KeyOrder.Instance.Compare(row.Key, after) <= 0)
                .Where(row => row.Key.Text.StartsWith(query.Prefix, StringComparison.Ordinal)).Take(query.Limit),
        ];
        RowsRead[node] = RowsRead.GetValueOrDefault(node) + page.Length;
        return new RowPage(page, IsLast: page.Length < query.Limit);
    }
}
