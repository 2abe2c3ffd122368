// Tests how the soak test detects growing resource usage in a process.
using DynamoKv.Benchmarks.Soak;

namespace DynamoKv.Tests.Benchmarks;

public sealed class ResourceGrowthDetectorTests
{
    private const long Mebibyte = 1 << 20;

    [Fact]
    public void Constant_resource_usage_is_not_reported_as_growth() => Assert.Empty(ResourceGrowthDetector.FindGrowth(CreateHourOfSamples(_ => CreateSample(200 * Mebibyte))));

    [Fact]
    public void Memory_growth_during_warm_up_is_ignored() =>
        Assert.Empty(ResourceGrowthDetector.FindGrowth(CreateHourOfSamples(minute => CreateSample(minute < 15 ? minute * 20 * Mebibyte : 300 * Mebibyte))));

    [Fact]
    public void Single_memory_spike_is_not_reported_as_growth() =>
        Assert.Empty(ResourceGrowthDetector.FindGrowth(CreateHourOfSamples(minute => CreateSample(minute == 55 ? 900 * Mebibyte : 200 * Mebibyte))));

    [Fact]
    public void Reports_each_resource_that_grows()
    {
        Assert.Contains("bytes of memory", GetSingleProblem(minute => CreateSample((200 + (minute * 3)) * Mebibyte)), StringComparison.Ordinal);
        Assert.Contains("handles", GetSingleProblem(minute => CreateSample(Mebibyte) with { Handles = 100 + (int)minute }), StringComparison.Ordinal);
        Assert.Contains("threads", GetSingleProblem(minute => CreateSample(Mebibyte) with { Threads = 20 + (int)minute }), StringComparison.Ordinal);
        Assert.Contains("bytes on disk", GetSingleProblem(minute => CreateSample(Mebibyte) with { DiskBytes = minute * Mebibyte }), StringComparison.Ordinal);
        Assert.Contains("open requests", GetSingleProblem(minute => CreateSample(Mebibyte) with { InFlightRequests = (int)minute }), StringComparison.Ordinal);
    }

    [Fact]
    public void Reports_only_the_node_whose_resource_usage_grows()
    {
        var samples = CreateHourOfSamples(_ => CreateSample(Mebibyte))
            .Concat(
                CreateHourOfSamples(
                    minute => CreateSample(Mebibyte) with { Node = "node-2", Handles = (int)minute * 10 }));

        Assert.StartsWith("node-2 grew", Assert.Single(ResourceGrowthDetector.FindGrowth(samples)), StringComparison.Ordinal);
    }

    private static string GetSingleProblem(Func<long, ProcessSample> sampleAt) => Assert.Single(ResourceGrowthDetector.FindGrowth(CreateHourOfSamples(sampleAt)));

    private static IEnumerable<ProcessSample> CreateHourOfSamples(Func<long, ProcessSample> sampleAt) =>
        Enumerable.Range(0, 60).Select(minute => sampleAt(minute) with { ElapsedMinutes = minute });

    private static ProcessSample CreateSample(long bytes) => new(0, "node-1", bytes, 100, 20, Mebibyte, 2);
}
