// Tests that the Lab times requests in the same way as a run's results.
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Service;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Projections.Series;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.UI.Player.Playback;
using DynamoKv.Web.UI.Views.Plots;
using static DynamoKv.Tests.Scenarios.Running.WorkloadRuns;

namespace DynamoKv.Tests.UI.Views;

public sealed class LabLatencyTests
{
    [Theory]
    [InlineData("none")]
    [SlowData("add_to_set")]
    [SlowData("replace")]
    public void The_plots_show_the_latencies_of_the_results(string modify)
    {
        var file = CreateFile(modify);
        using var run = RunFile(file, isTracing: true);
        var waits = HistoryIntent.Of(ScenarioRunner.RunToEnd(file, 1).History).Where(one => one.Wait is not null)
            .ToLookup(one => one.Kind == HistoryKind.Read, one => one.Wait!.Value.TotalMilliseconds);

        var buckets = PlotBucket.Split(new RunFacts(VersionMode.Dotted).Add(run.Log), Instant.Zero, run.Now);
        var series = new LabPlots(buckets, [], [], [], TimeUntilFresh: null);

        Assert.True(waits[true].Max() > 100);
        foreach (var kind in (PlotKind[])[PlotKind.Gets, PlotKind.Puts])
        {
            var plot = series.BuildPlot(kind);
            Assert.Equal(waits[kind == PlotKind.Gets].Order(), plot.Lines[0].Points.Select(point => point.Y).Order());
            Assert.EndsWith(PlotsText.TimedAtClient, plot.Note, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void The_traffic_figures_show_the_p99_of_the_results()
    {
        var file = CreateFile("add_to_set");
        using var run = RunFile(file, isTracing: true);
        var expected = new Engine.Checking.Histories.Service.Latency { Max = TimeSpan.Zero }
            .Measure(ScenarioRunner.RunToEnd(file, 1).History);

        var (total, _) = new TrafficMeter().Measure(OpenRecorded(file, run), run.Log.Count, run.Now);

        Assert.Equal(expected.Quantile(0.99)!.Value.TotalMilliseconds, total.P99);
        Assert.Equal((expected.Sorted.Length, expected.Sorted.Length), (total.Timed, total.TimedAtClient));
    }

    [Fact]
    public void A_recorded_run_shows_the_ring_of_the_seed()
    {
        var file = ReadFile("seed: 7\nuntil: 10ms\nworkload: { clients: 1, keys: { placement: per_seed } }");
        using var run = RunFile(file with { Settle = TimeSpan.Zero }, seed: 7, isTracing: true);
        var expected = HashRing.Build(run.Scenario.Members, run.Scenario.Ring).Tokens;

        Assert.True(expected.SequenceEqual(OpenRecorded(file with { Seed = 1 }, run).Ring.Tokens));
    }

    private static ScenarioFile CreateFile(string modify) => ReadFile($$"""
        until: 2s
        settle: 5s
        network: { latency: { dist: exponential, mean: 5ms } }
        workload:
          clients: 2
          rate: { open: 50/s }
          put: { modify: {{modify}} }
          retry: { max: 1, timeout: 100ms }
        faults: [{ id: down, at: 500ms, for: 1s, crash: { node: B } }]
        """);

    private static RecordedSession OpenRecorded(ScenarioFile file, SimulationRun run)
    {
        var stored = new StoredRun
        {
            Title = file.Name,
            Seed = run.Scenario.Seed,
            Engine = "",
            BegunAt = default,
            KeptAt = default,
            Interventions = 0,
            Steps = 0,
            Now = run.Now,
            Events = run.Log.Count,
            LogHash = "",
        };
        return new RecordedSession("test", stored, file, [.. run.Log], "", _ => { }, TimeProvider.System);
    }
}
