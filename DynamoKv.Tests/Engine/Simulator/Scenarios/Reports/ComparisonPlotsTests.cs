using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Scenarios.Reports;

/// <summary>Tests plots that show two runs on a shared time axis.</summary>
public sealed class ComparisonPlotsTests
{
    [Fact]
    public void Time_axis_ends_with_the_shorter_run()
    {
        var fault = new FaultWindow("C is down", AtSeconds(3), AtSeconds(30), Line: 1);
        var (shorter, full) = (CreateRun("brief", 4), CreateRun("full", 36) with { Faults = [fault, fault with { From = AtSeconds(20) }] });

        var plots = ComparisonPlots.Of(shorter, full);

        Assert.All(plots, plot => Assert.Equal((0, 4), plot.XRange));
        Assert.All(plots.SelectMany(plot => plot.Lines.SelectMany(line => line.Points)), point => Assert.InRange(point.X, 0, 4));
        Assert.Equal([(3.0, 4.0)], plots[0].Bands.Select(band => (band.From, band.Until)));
        var done = plots[2].Lines.Where(line => line.Name.EndsWith(": succeeded", StringComparison.Ordinal)).Select(line => line.Points.Sum(point => point.Y)).ToArray();
        // Both runs have one read per second, so later reads must not be added to the last bucket.
        Assert.Equal(done[0], done[1]);
    }

    [Fact]
    public void Run_without_requests_does_not_shorten_the_time_axis()
    {
        var (empty, full) = (CreateRun("begun", 0) with { Ran = TimeSpan.FromSeconds(1) }, CreateRun("full", 36));

        Assert.Equal(full.Ran, ComparisonPlots.Until(empty, full));
        Assert.Equal(full.Ran, ComparisonPlots.Until(full, empty));
    }

    [Theory]
    [InlineData(99, 0)]
    [InlineData(100, 1)]
    [InlineData(350, 3)]
    public void Each_point_of_the_99th_percentile_covers_at_least_100_operations(int reads, int points)
    {
        var lines = ComparisonPlots.Of(CreateRun("one", reads), CreateRun("other", reads))[0].Lines;
        Assert.Empty(lines[0].Unknown);
        Assert.Equal(points, lines[1].Points.Length);
    }

    private static PlottedRun CreateRun(string name, int seconds) =>
        new(name, History.Of(Enumerable.Range(0, seconds).Select(CreateReadAt)), TimeSpan.FromSeconds(seconds), []);

    private static HistoryRow CreateReadAt(int second) => new()
    {
        Number = second,
        Operation = $"A#{second}",
        Kind = HistoryKind.Read,
        Key = Key.Of("k"),
        Invoked = AtSeconds(second),
        Returned = AtSeconds(second + 0.01),
        Outcome = HistoryOutcome.Ok,
    };

    private static Instant AtSeconds(double seconds) => Instant.After(TimeSpan.FromSeconds(seconds));
}
