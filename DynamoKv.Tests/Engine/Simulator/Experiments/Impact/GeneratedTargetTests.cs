using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using static DynamoKv.Tests.Experiments.Impact.ImpactScenario;

namespace DynamoKv.Tests.Experiments.Impact;

/// <summary>Tests on generated scenarios that more seeds rarely overturn a target that is met.</summary>
[Slow]
public sealed class GeneratedTargetTests(ITestOutputHelper output)
{
    private const int Scenarios = 40;

    private static readonly ServiceTarget[] Targets =
    [
        new(Success: 0.8), new(Success: 0.9), new(Success: 0.95), new(Success: 0.98),
        new(P99: TimeSpan.FromMilliseconds(50)), new(P99: TimeSpan.FromMilliseconds(250)),
    ];

    [Fact]
    public void At_most_five_percent_of_the_rows_that_are_met_with_three_seeds_are_missed_with_thirty()
    {
        var rows = (
            from seed in Enumerable.Range(1, Scenarios)
            let cell = Run(Generate(seed)).Cells[0]
            let first = new CellResults(cell.Cell, cell.Runs[..3])
            from target in Targets
            select (Three: Decide(first, target), Thirty: Decide(cell, target))).ToList();

        var met = rows.FindAll(row => row.Three == TargetOutcome.Met);
        var overturned = met.Count(row => row.Thirty == TargetOutcome.Missed);
        var missed = rows.Count(row => row.Thirty == TargetOutcome.Missed);
        output.WriteLine($"Of {rows.Count} rows, {missed} are missed, {met.Count} are met at first, and {overturned} are both.");
        Assert.InRange(missed, 30, rows.Count);
        Assert.InRange(met.Count, 30, rows.Count);
        Assert.InRange(overturned, 0, met.Count / 20);
    }

    private static TargetOutcome Decide(CellResults cell, ServiceTarget target) =>
        new ImpactRow(cell.Cell with { File = cell.Cell.File with { Target = target } }, cell.Report.Impact!.Impact)
            .Target!.Outcome;

    private static string[] Generate(int seed)
    {
        var random = new DeterministicRandom((ulong)seed);
        var node = Pick("C", "C", "[B, D]", "random(1)", "random(2)");
        var fault = Pick(
            $"crash: {{ node: {node} }}", $"pause: {{ node: {node} }}", $"slow: {{ node: {node}, by: 8ms }}",
            $"link: {{ to: {node}, loss: 10% }}", $"link: {{ to: {node}, delay: 40ms }}");
        return
        [
            $"seed: {seed * 100}", "repeat: 30", "until: 4s", "settle: 300ms",
            Cluster(Pick("n: 3, r: 2, w: 2", "n: 3, r: 2, w: 2", "n: 3, r: 1, w: 3", "n: 2, r: 1, w: 1"), $"profile: production, nodes: {Pick(5, 7)}"),
            $"network: {{ latency: {{ dist: exponential, mean: {Pick(1, 3, 8)}ms }} }}",
            Workload(keys: 100, $"rate: {{ open: 80/s }}, mix: {{ {Pick("get: 1", "get: 1", "get: 50%, put: 50%")} }}"),
            $"faults: [ {{ id: f, at: 2s, {Pick("", "for: 2s, ", "for: 1500ms, ")}{fault} }} ]",
        ];

        T Pick<T>(params T[] options) => options[random.NextInt32(options.Length)];
    }
}
