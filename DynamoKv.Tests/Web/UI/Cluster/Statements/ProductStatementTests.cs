using DynamoKv.Tests.Sessions;

namespace DynamoKv.Tests.UI.Cluster.Statements;

/// <summary>Tries every statement about availability that the pages and commands make in random states.</summary>
public sealed class ProductStatementTests(ITestOutputHelper output)
{
    private const int States = 250;

    // A product that never said anything would also say nothing false.
    private static readonly string[] RequiredKinds =
    [
        "Dashboard: can stop", "Dashboard: every key", "Dashboard: no key", "Dashboard: some keys", "Plan: continue",
        "Plan: fail", "Status: forget", "Status: some keys", "Status: too few members", "Topology: can read",
        "Topology: can write", "Topology: cannot read", "Topology: cannot write", "Topology: share", "Wait: never",
        "Wait: no warning", "Wait: safe",
    ];

    private static readonly string[] RequiredUnsettledKinds =
    [
        "Dashboard: every key", "Dashboard: some keys", "Topology: can read", "Topology: can read once detected",
        "Topology: can write", "Topology: can write once detected", "Topology: cannot read", "Topology: cannot write",
        "Topology: share once detected",
    ];

    [Slow]
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Every_statement_holds_when_it_is_tried(bool isSettled)
    {
        var tried = PropertyCheck.DrawSeeds(States).SelectMany(seed => TryStatements(seed, isSettled)).ToList();

        foreach (var same in tried.GroupBy(one => one.Kind).OrderBy(same => same.Key, StringComparer.Ordinal))
        {
            output.WriteLine($"{same.Key}: {same.Count(one => !one.Holds)} of {same.Count()} false");
        }

        AssertAllHold(tried);
        Assert.Empty((isSettled ? RequiredKinds : RequiredUnsettledKinds).Except(tried.Select(one => one.Kind)));
    }

    // To repeat a failure, add its seed.
    [Theory]
    [InlineData(3093657897547518230UL)] // A node restarts inside a partition, so it has never heard from its peers.
    [InlineData(2880549266800837021UL)] // Such a node makes a plan.
    [InlineData(844672544274859150UL)] // A member is down to the planner, but not to the others.
    [InlineData(17524786196660868372UL)] // The viewer is not a member.
    [InlineData(6456128601550733528UL)] // A blocked plan is staged on the node that recommends 'admin forget'.
    public void Every_statement_holds_in_a_state_that_once_failed(ulong seed) =>
        AssertAllHold(TryStatements(seed, isSettled: true));

    private static List<(string Kind, bool Holds, string Description)> TryStatements(ulong seed, bool isSettled)
    {
        List<(string, bool, string)> tried = [];
        using var harness = new SessionTestHarness();
        var state = new RandomClusterState(harness.Runs, seed, isSettled);
        foreach (var statement in new ProductStatements(state, harness.Time).Collect())
        {
            using var trial = state.Copy();
            if (statement.Holds(trial) is { } holds)
            {
                tried.Add((statement.Kind, holds, holds ? "" : $"{statement.Text} {trial.FirstError} {state.History}"));
            }
        }

        return tried;
    }

    private static void AssertAllHold(List<(string Kind, bool Holds, string Description)> tried)
    {
        var wrong = tried.Where(one => !one.Holds).GroupBy(one => one.Kind).SelectMany(same => same.Take(4)).ToList();
        Assert.True(wrong.Count == 0, string.Join("\n\n", wrong.Select(one => $"[{one.Kind}] {one.Description}")));
    }
}
