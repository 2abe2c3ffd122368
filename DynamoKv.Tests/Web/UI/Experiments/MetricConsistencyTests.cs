// Tests that the CSV files, the run's plots, Compare, the Lab and the experiment page show the same numbers.
using Bunit;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Tests.UI.Views;
using DynamoKv.Web.Sessions.Comparisons;
using DynamoKv.Web.UI.Experiments.Page.Results;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Shared.Charts;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Plots;
using static DynamoKv.Tests.Scenarios.Running.WorkloadRuns;

namespace DynamoKv.Tests.UI.Experiments;

public sealed class MetricConsistencyTests : ViewTestBase
{
    private const double Seconds = 6;
    private const double IntervalSeconds = 0.2;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Slow]
    [Theory]
    [InlineData("add_to_set")]
    [InlineData("replace")]
    [InlineData("none")]
    public async Task A_run_with_timeouts_and_retries_has_the_same_numbers_everywhere(string modify)
    {
        var file = CreateFile(modify);
        var results = SweepResults.Run(file, Stop);
        var csv = TimelineTables.FormatIntervals([(file.Name, results.Reports)]);
        var page = new ExperimentOutcome(results).Plots;
        var outcome = ScenarioRunner.RunToEnd(file, file.Seed);
        var (latency, throughput) = (RunPlots.Latency(outcome).Lines, RunPlots.Throughput(outcome).Lines);
        var session = Harness.Runs.Create(file, file.Seed);
        session.Controls!.AdvanceTo(session.EndTime!.Value, Stop);
        var side = (await SessionComparison.CompareAsync(session, session, Stop)).First;
        var compare = new ComparisonCharts(side.PlotData, side.PlotData).All;
        var lab = RenderLabPlots(session);

        var figures = RunMetrics.Of(outcome.History);
        Assert.True(figures is { Failed: > 0, Unknown: > 0, Amplification: > 1 }, figures.ToString());
        Assert.Equal(figures, side.Metrics);
        AssertSame(MetricCatalog.SuccessRate);
        AssertSame(MetricCatalog.Throughput, throughput[0], lab[PlotsText.Rate][0]);
        AssertSame(MetricCatalog.GetP50, latency[0], lab[PlotsText.GetLatency][0]);
        AssertSame(MetricCatalog.PutP50, latency[2], lab[PlotsText.PutLatency][0]);
        Assert.Equal(Round(FindLine(page, MetricCatalog.PutP99)), Round(latency[3]));
        Assert.Equal(Round(FindLine(compare, MetricCatalog.PutP99)), Round(latency[3]));
        Assert.Equal(figures.Failed + figures.Unknown, Count(FindLine(compare, MetricCatalog.UnsuccessfulPerSecond)));
        Assert.Equal([figures.Done, figures.Failed, figures.Unknown], throughput.Select(Count));
        Assert.Equal(throughput.Select(Round), lab[PlotsText.Rate].Select(Round));
        Assert.Equal(modify != "add_to_set", figures.Stale > 0);
        AssertSame(MetricCatalog.StaleReads, lab[PlotsText.Staleness][0]);

        void AssertSame(MetricDefinition metric, params PlotLine[] others) => Assert.All(
            [FindLine(page, metric), FindLine(compare, metric), .. others],
            line => Assert.Equal(Round(ReadColumn(csv, metric)), Round(line)));
    }

    [Fact]
    public void A_chart_against_the_swept_value_covers_the_whole_run()
    {
        var results = SweepResults.Run(ReadFile("""
            until: 2s
            settle: 100ms
            workload: { clients: auto, rate: { open: 100/s }, mix: { put: 1 } }
            faults: [{ id: outage, at: 0s, for: 1s, crash: { node: all } }]
            sweep: { cluster.quorum.w: [1, 2] }
            charts: [operations_a_second, failed_writes, most_siblings]
            """), Stop);

        var values = new ExperimentOutcome(results).Plots.Select(plot => plot.Lines[0].Points[0].Y).ToArray();

        var cell = results.Reports[0];
        Assert.Equal(cell.Find(MetricCatalog.SteadyThroughput.Name)!.Value!.Value / 2, values[0], tolerance: 3);
        Assert.Equal(100 * (1 - cell.Find(MetricCatalog.SuccessRate.Name)!.Value!.Value), values[1], precision: 6);
    }

    private static ScenarioFile CreateFile(string modify) => ReadFile($$"""
        until: 6s
        settle: 1s
        cluster: { nodes: 3, quorum: { n: 3, r: 1, w: 2, sloppy: false }, timeout: 100ms }
        network: { latency: { dist: exponential, mean: 20ms } }
        workload:
          clients: auto
          rate: { open: 150/s }
          keys: { count: 20 }
          mix: { get: 0.45, put: 0.5, delete: 0.05 }
          put: { modify: {{modify}} }
          retry: { max: 1, timeout: 120ms }
        faults:
          - { id: slow, at: 1s, for: 1s, slow: { node: all, by: 200ms } }
          - { id: down, at: 3s, for: 500ms, crash: { node: all } }
        charts: [operations_done, operations_a_second, get_p50_ms, put_p50_ms, put_p99_ms, stale_reads]
        """);

    private static PlotLine ReadColumn(string csv, MetricDefinition metric)
    {
        var rows = csv.Trim().Split('\n').Select(row => row.Split(',')).ToArray();
        return PlotLine.Of(metric.Label, [.. rows.Skip(1).Select(row =>
            (Read(row, "from_s")!.Value + (IntervalSeconds / 2), Read(row, metric.Column) * metric.ChartScale))]);

        double? Read(string[] row, string column) => row[Array.IndexOf(rows[0], column)] is { Length: > 0 } text
            ? double.Parse(text, CultureInfo.InvariantCulture)
            : null;
    }

    private static PlotLine FindLine(IEnumerable<Plot> plots, MetricDefinition metric) =>
        plots.Single(plot => plot.Title == metric.Label).Lines[0];

    private static (double, double)[] Round(PlotLine line) =>
        [.. line.Points.Where(one => one.X < Seconds).Select(one => (Math.Round(one.X, 3), Math.Round(one.Y, 3)))];

    private static int Count(PlotLine rate) => (int)Math.Round(rate.Points.Sum(point => point.Y) * IntervalSeconds);

    private Dictionary<string, ImmutableArray<PlotLine>> RenderLabPlots(IClusterSession session)
    {
        using var viewer = new RunViewer(session, Harness.Time, long.MaxValue);
        var context = new ViewContext(session, viewer.State, Selection.None, Host);
        var view = BunitContext.Render<PlotsView>(with => with.Add(it => it.Context, context));
        return view.FindComponent<StackedCharts>().Instance.Plots.ToDictionary(plot => plot.Title, plot => plot.Lines);
    }
}
