// Tests running a scenario with a parameter sweep as an experiment.
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Tests.Experiments.Sweeps;

public sealed class SweepExperimentTests
{
    private const string ScenarioYaml = """
        dynamokv: 1
        name: fresh-or-fast
        summary: "R + W against N."
        seed: 5
        until: 4s
        settle: 2s
        cluster: { quorum: { n: 3, r: 1, w: 1, sloppy: false }, hints: off, read_repair: off }
        network: { latency: { dist: exponential, mean: 8ms } }
        workload: { clients: 4, rate: { open: 200/s }, keys: { count: 5 } }
        faults: [ { id: p1, at: 1s, for: 1s, pause: { node: A } } ]
        assert: [ { id: a1, kind: no_lost_acked_writes } ]
        repeat: 4
        sweep: { cluster.quorum.r: [1, 3] }
        """;

    private static readonly SweepExperiment Experiment = new(ScenarioReader.Require(ScenarioYaml));
    private static readonly Lazy<Dictionary<int, string>> PartResults = new(() => Experiment.Parts.ToDictionary(part => part.Number, part => Experiment.Run(part, default)));

    [Fact]
    public void Every_cell_runs_with_the_same_seeds()
    {
        Assert.Equal([("r = 1", 5UL), ("r = 1", 6UL), ("r = 1", 7UL), ("r = 1", 8UL), ("r = 3", 5UL)], Experiment.Parts.Take(5).Select(part => (part.Case, part.Seed)));
        Assert.Equal("3 / 1, 3 / 1", Experiment.Quorums);
    }

    [Fact]
    public void Report_aggregates_the_runs_of_each_sweep_cell()
    {
        var report = Experiment.Conclude(PartResults.Value);

        Assert.Equal(Agreement.Yes, report.Agrees);
        Assert.Equal(["r = 1", "r = 3"], report.Cells.Select(cell => cell.Title));
        Assert.All(report.Cells, cell => Assert.Equal((4, 4), (cell.Runs, cell.AsExpected)));
        Assert.All(report.Cells, cell => Assert.Equal(4, cell.Find("stale reads")!.PerSeed.Length));
        Assert.Contains("% (", report.Cells[0].Find("stale reads")!.Text, StringComparison.Ordinal);
        Assert.StartsWith("4 of 4 runs", report.Rows[0].Measured, StringComparison.Ordinal);
    }

    [Fact]
    public void Overlapping_quorums_trade_latency_for_freshness()
    {
        var cells = Experiment.Conclude(PartResults.Value).Cells;
        var (stale, latency) = (SubtractBySeed("stale reads"), SubtractBySeed("get p50, ms"));

        Assert.Equal((4, 4), (stale.Length, latency.Length));
        Assert.All(stale, difference => Assert.True(difference < 0));
        Assert.All(latency, difference => Assert.True(difference > 0));

        double[] SubtractBySeed(string metric) => [.. cells[0].Find(metric)!.PerSeed.Join(
            cells[1].Find(metric)!.PerSeed, one => one.Seed, one => one.Seed, (low, high) => high.Value - low.Value)];
    }

    [Fact]
    public void Time_series_plots_have_one_line_per_sweep_cell()
    {
        var plots = Experiment.Conclude(PartResults.Value).Plots;

        Assert.Equal([null, null, null, .. SweepExperiment.UsualFigures], plots.Take(7).Select(plot => plot.Name));
        Assert.All(plots.Skip(7), plot => Assert.StartsWith("timeline-", plot.Name, StringComparison.Ordinal));
        Assert.True(plots[0].IsYLogarithmic);
        Assert.Equal(["r = 1", "r = 3"], plots[1].Lines.Select(line => line.Name));
        Assert.Equal(6, plots[1].Lines[0].Points.Length);
        Assert.Equal((1.0, 2.0), (Assert.Single(plots[1].Bands).From, plots[1].Bands[0].Until));
    }

    [Fact]
    public void Markdown_sweep_report_has_no_column_for_published_values()
    {
        var text = ReportText.ToMarkdown(Experiment, Experiment.Conclude(PartResults.Value));

        Assert.StartsWith("## fresh or fast\n\n`fresh-or-fast`: R + W against N.\n\nSeeds: 5 to 8. Parts completed: 8 of 8. ", text, StringComparison.Ordinal);
        Assert.Contains("|  | r = 1 | r = 3 |\n| --- | --- | --- |\n| Runs with the expected result | 4 of 4 | 4 of 4 |\n", text, StringComparison.Ordinal);
        Assert.Matches(@"\n\| Stale reads \| [0-9.]+% \([^|]+\) \| 0% ", text);
        Assert.DoesNotContain("ublished", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Plot_omits_the_fault_shading_when_the_fault_duration_varies()
    {
        var swept = new SweepExperiment(ScenarioReader.Require(ScenarioYaml.Replace("cluster.quorum.r: [1, 3]", "faults.p1.for: [1s, 2s]", StringComparison.Ordinal)));
        var lines = swept.Parts.Where(part => part.Seed == 5).ToDictionary(part => part.Number, part => swept.Run(part, default));
        Assert.Empty(swept.Conclude(lines).Plots[1].Bands);
    }

    [Fact]
    public void Partial_report_contains_only_the_completed_runs()
    {
        var report = Experiment.Conclude(new Dictionary<int, string> { [0] = PartResults.Value[0] });

        Assert.Equal((1, 8, Agreement.Unknown), (report.Done, report.Parts, report.Agrees));
        Assert.Equal([1, 0], report.Cells.Select(cell => cell.Runs));
    }

    [Fact]
    public void Exports_the_report_as_json_and_markdown()
    {
        var report = Experiment.Conclude(PartResults.Value);
        using var json = System.Text.Json.JsonDocument.Parse(ReportText.ToJson(Experiment, report));

        Assert.Equal(2, json.RootElement.GetProperty("cells").GetArrayLength());
        Assert.Equal("yes", json.RootElement.GetProperty("agrees").GetString());
        Assert.Contains("| r = 1 |", ReportText.ToMarkdown(Experiment, report), StringComparison.Ordinal);
    }
}
