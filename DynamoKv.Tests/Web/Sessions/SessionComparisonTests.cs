// Checks where two sessions diverge by comparing their logs line by line.
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Web.Sessions.Comparisons;

namespace DynamoKv.Tests.Sessions;

public sealed class SessionComparisonTests : IDisposable
{
    private readonly SessionTestHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Fact]
    public async Task Fork_diverges_from_its_parent_at_the_first_different_action()
    {
        AdvanceTicks(_harness.Main, 30);
        var fork = _harness.Controls.Fork(_harness.Main.LastEvent / 2);
        fork.Controls!.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory));
        AdvanceTicks(fork, 30);

        var compared = await SessionComparison.CompareAsync(_harness.Main, fork, TestContext.Current.CancellationToken);

        Assert.Equal(FindFirstDifference(_harness.Main, fork), compared.Result.PartAt);
        Assert.All(compared.Sides, side => Assert.Contains(compared.GetEventsAroundDivergence(side), entry => entry.Number == compared.FirstDivergentEvent));
    }

    [Fact]
    public async Task Runs_with_the_same_seed_do_not_diverge_even_if_one_is_longer()
    {
        var (one, other) = (_harness.Runs.Create(seed: 5), _harness.Runs.Create(seed: 5));
        AdvanceTicks(one, 30);
        AdvanceTicks(other, 60);

        var compared = await SessionComparison.CompareAsync(one, other, TestContext.Current.CancellationToken);

        Assert.Null(compared.Result.PartAt);
        Assert.Equal(Math.Min(one.LastEvent, other.LastEvent), compared.Result.SharedEvents);
        Assert.NotEqual(one.LastEvent, other.LastEvent);
        Assert.Equal(compared.Result.SharedEvents + 1, compared.FirstDivergentEvent);
        Assert.Contains(compared.GetEventsAroundDivergence(compared.Second), entry => entry.Number == compared.FirstDivergentEvent);
    }

    [Fact]
    public async Task Runs_with_different_seeds_diverge_at_the_first_differing_log_line()
    {
        var (one, other) = (_harness.Runs.Create(seed: 5), _harness.Runs.Create(seed: 6));
        AdvanceTicks(one, 30);
        AdvanceTicks(other, 30);

        Assert.Equal(FindFirstDifference(one, other), (await SessionComparison.CompareAsync(one, other, TestContext.Current.CancellationToken)).Result.PartAt);
    }

    [Fact]
    public async Task Each_chart_has_one_line_per_run()
    {
        var (one, other) = (_harness.Runs.Create(seed: 5), _harness.Runs.Create(seed: 6));
        AdvanceTicks(one, 60);
        AdvanceTicks(other, 60);

        var compared = await SessionComparison.CompareAsync(one, other, TestContext.Current.CancellationToken);
        var charts = new ComparisonCharts(compared.First.PlotData, compared.Second.PlotData);

        Assert.All(charts.All, plot => Assert.Equal([one.Name, other.Name], plot.Lines.Select(line => line.Name)));
        Assert.Equal("Put latency, p50", charts.Initial[1].Title); // There are too few puts for p99.
    }

    private static long? FindFirstDifference(IClusterSession one, IClusterSession other) => one.ReadLog(1, int.MaxValue).Zip(other.ReadLog(1, int.MaxValue))
        .Where(pair => LogLine.Format(pair.First) != LogLine.Format(pair.Second)).Select(pair => (long?)pair.First.Number).FirstOrDefault();

    private void AdvanceTicks(IClusterSession session, int ticks)
    {
        using var awake = session.KeepAwake();
        for (var tick = 0; tick < ticks; tick++)
        {
            _harness.Time.Advance(TimeSpan.FromMilliseconds(100));
        }
    }
}
