using DynamoKv.Engine.Checking;
using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Listings;

namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>
/// Lists a random page of keys from time to time, and checks it against the whole rows and hints of the nodes that
/// responded. The nodes' filters, omitted rows and skipped tombstones must not change which keys are listed.
/// </summary>
/// <remarks>A listing takes no simulated time and has its own random stream, so it does not change the run.</remarks>
internal sealed class ListingCheck(SimulationRun run, RunVerdict verdict)
{
    private const int MaxEventsBetweenListings = 100;

    private readonly SwarmRandom _random = new(new DeterministicRandom(run.Scenario.Seed).Stream("listings"));
    private long _dueEventCount;

    /// <summary>Call this between two steps of the run.</summary>
    public void ListIfDue()
    {
        if (run.Log.Count < _dueEventCount)
        {
            return;
        }

        NodeId[] asked = [.. run.Nodes.Where(node => run.IsUp(node) && _random.NextBool(0.9))];
        var rows = ReadWholeRows(asked.Where(node => !run.IsAuditing(node)));

        // A listing reads every row, so a run with many keys lists them less often.
        _dueEventCount = run.Log.Count + rows.Count + _random.NextInRange(1, MaxEventsBetweenListings);
        if (rows.Count == 0)
        {
            return;
        }

        var (query, nodeBudget) = (GenerateQuery(rows), GenerateBudget(rows));
        var page = new KeyPageBuilder(asked, run.Scenario.Node.VersionRules, query);
        page.Fill((node, next) => run.World.GetProcess(node).ReadRowPage(next, nodeBudget));
        if (FindProblem(query, page, rows) is { } problem)
        {
            var listing = $"A listing of {string.Join(", ", asked)} after '{query.After}' with prefix '{query.Prefix}'";
            verdict.Add(new Violation("ListingsMatchDisks", $"{listing} {problem}.", [run.Log.Count]));
        }
    }

    private static string? FindProblem(KeyPageQuery query, KeyPageBuilder page, List<NodeRow> rows)
    {
        var order = Utf8KeyOrder.Instance;
        Key[] listed = [.. page.Rows.Select(row => row.Key)];
        Key[] expected =
        [
            .. rows.Where(row => IsListed(query, row)).Select(row => row.Key)
                .Where(key => query.After is not { } after || order.Compare(key, after) > 0)
                .Where(key => page.NextAfter is not { } last || order.Compare(key, last) <= 0),
        ];
        return !listed.SequenceEqual(expected)
            ? $"has the keys [{string.Join(", ", listed)}] instead of [{string.Join(", ", expected)}]"
            : page.NextAfter is { } next && query.After is { } start && order.Compare(next, start) <= 0
                ? "does not advance its cursor"
                : null;
    }

    private static bool IsListed(KeyPageQuery query, NodeRow row) =>
        row.Key.Text.StartsWith(query.Prefix, StringComparison.Ordinal) && (query.Filter.From is { } from
            ? new ChangePeriod(from, query.Filter.Until).FindLatest(row.Versions) is not null
            : row.Versions.AsOf(query.Filter.Now).HasLiveValue);

    private List<NodeRow> ReadWholeRows(IEnumerable<NodeId> nodes) =>
    [
        .. nodes.SelectMany(node => run.Rows(node).Select(row => new NodeRow(row.Key, row.Value))
                .Concat(run.Hints(node).Select(hint => new NodeRow(hint.Key, hint.Versions))))
            .GroupBy(row => row.Key, row => row.Versions)
            .Select(copies => new NodeRow(copies.Key, copies.Aggregate(run.Scenario.Node.VersionRules.Merge)))
            .OrderBy(row => row.Key, Utf8KeyOrder.Instance),
    ];

    private KeyPageQuery GenerateQuery(List<NodeRow> rows)
    {
        var text = _random.Pick(rows).Key.Text;
        var recent = new Instant(run.Now.Microseconds - _random.NextBelow(500_000));
        var filter = _random.NextBool(0.2)
            ? new RowFilter(Instant.Zero, recent, null, KeepsValues: false)
            : new RowFilter(run.Now, null, null, KeepsValues: _random.NextBool(0.5));
        return new KeyPageQuery(
            _random.NextBool(0.3) ? text[..^_random.NextBelow(2)] : "", filter,
            _random.NextBool(0.3) ? _random.Pick(rows).Key : null, _random.NextInRange(1, rows.Count),
            GenerateBudget(rows));
    }

    private ListingBudget GenerateBudget(List<NodeRow> rows) =>
        _random.NextBool(0.5) ? ListingBudget.Unlimited : new(_random.NextInRange(1, rows.Count), long.MaxValue);
}
