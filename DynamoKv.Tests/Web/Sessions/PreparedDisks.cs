using DynamoKv.Engine.Listings;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Node.Transfers;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Sessions;

/// <summary>Runs the nodes' own scans on prepared rows, and records the queries and their pages.</summary>
/// <param name="rowsOf">Returns a node's rows. A row without versions stands for a corrupt one.</param>
internal sealed class PreparedDisks(Func<NodeId, NodeRow[]> rowsOf)
{
    private readonly Dictionary<NodeId, DiskReader> _disks = [];

    public List<RowQuery> Queries { get; } = [];

    public List<RowPage> Pages { get; } = [];

    public VersionMode Mode { get; init; } = VersionMode.Dotted;

    /// <summary>Returns the budget of the next page.</summary>
    public Func<ListingBudget> NextBudget { get; init; } = () => ListingBudget.Bounded;

    /// <summary>Returns what arrives of a node's page, which is null if the node does not respond.</summary>
    public Func<NodeId, RowQuery, RowPage, RowPage?> Deliver { get; init; } = (_, _, page) => page;

    /// <summary>Gives every node the live key "a", then expired keys, and then the live key "z".</summary>
    public static PreparedDisks CreateAroundExpired(long count, int valueBytes = 1)
    {
        var live = TestRows.CreateValue("v");
        var expired = SiblingSet.Of([new Sibling(
            new Dot(new VersionActor(TestRows.NodeA, 1), 1), VectorClock.Empty, new byte[valueBytes],
            WriteContent.TextContentType, Instant.Zero, false) { ExpiresAt = Instant.Zero }]);
        NodeRow[] rows =
        [
            new(Key.Of("a"), live),
            .. Enumerable.Range(0, (int)count).Select(number => new NodeRow(Key.Of($"m{number:000000}"), expired)),
            new(Key.Of("z"), live),
        ];
        return new PreparedDisks(_ => rows);
    }

    public ScriptedSession Attach(IClusterSession session) => new(session, _ => throw new NotSupportedException())
    {
        Rows = new ClusterRowsStub((node, query, _) => Task.FromResult(Deliver(node, query, Read(node, query)))),
    };

    // A listing reports a corrupt hint like a corrupt row.
    private static DiskReader CreateDisk(NodeId node, NodeRow[] rows)
    {
        var store = new MemoryReplicaStore(node, new MemoryDisk());
        var corrupt = rows.Where(row => row.Versions.IsEmpty).Select(row => row.Key).ToHashSet();
        Array.ForEach(rows, row => store.Write(row.Key, row.Versions));
        foreach (var key in corrupt)
        {
            store.WriteHint(new Hint(node, key, SiblingSet.Empty, default));
        }

        store.Commit();
        return new DiskReader(
            corrupt.Count == 0 ? store : new InstrumentedReplicaStore(store, () => false) { DamagedHintKeys = corrupt });
    }

    private RowPage Read(NodeId node, RowQuery query)
    {
        if (!_disks.TryGetValue(node, out var disk))
        {
            _disks[node] = disk = CreateDisk(node, rowsOf(node));
        }

        Queries.Add(query);
        Pages.Add(new RowPageScan(query, NextBudget()).Complete(scan => scan.Read(disk, VersionRules.For(Mode)))!);
        return Pages[^1];
    }
}
