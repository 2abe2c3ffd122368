using DynamoKv.Benchmarks.Serving;

namespace DynamoKv.Tests.Benchmarks;

/// <summary>Tests when the warm-up of a benchmark ends, and what it reports.</summary>
public sealed class ClusterWarmUpTests
{
    [Fact]
    public async Task The_load_continues_until_recent_compilation_takes_less_than_two_percent()
    {
        using var report = new StringWriter();

        var seconds = await RunAsync(new ClusterWarmUp(report, null), second => second < 60 ? 0.25 : 0.01);

        Assert.Equal(65, seconds);
        Assert.EndsWith("after 65 s, compilation takes 1.0% of the CPU time", report.ToString().TrimEnd(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, 600)]
    [InlineData(7, 7)]
    public async Task Nodes_that_are_still_compiling_at_the_end_are_reported(int? option, int expectedSeconds)
    {
        using var report = new StringWriter();
        var warmUp = new ClusterWarmUp(report, option is { } given ? TimeSpan.FromSeconds(given) : null);

        Assert.Equal(expectedSeconds, await RunAsync(warmUp, _ => 0.03));
        Assert.Contains("NOT WARM, compilation takes 3.0%", report.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_specified_duration_also_applies_to_warm_nodes() =>
        Assert.Equal(20, await RunAsync(new ClusterWarmUp(TextWriter.Null, TimeSpan.FromSeconds(20)), _ => 0.01));

    // Returns the seconds of load on nodes that use one core, and that compile for the given share of each second.
    private static async Task<int> RunAsync(ClusterWarmUp warmUp, Func<int, double> getShare)
    {
        var seconds = 0;
        await warmUp.RunAsync(
            "nodes", "puts",
            () => Task.FromResult(new CompilationSample(Enumerable.Range(0, seconds).Sum(getShare), seconds)),
            duration => Task.FromResult(seconds += (int)duration.TotalSeconds));
        return seconds;
    }
}
