using static DynamoKv.Benchmarks.Serving.ServeBenchmarkHelpers;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>Measures put throughput while one of three replicas is paused or killed.</summary>
internal static class ReplicaFailureBenchmark
{
    public static async Task RunAsync(ComparisonTable table, string folder)
    {
        using var three = await StartClusterAsync(3, folder, "trouble", InMemorySettings);
        var load = new LoadGenerator(GetFirstNodePort(three), LoadRequests.BuildPut);
        var (last, healthy) = (three.Nodes[2], CreatePutSubject("healthy", three));
        await table.MeasureRowAsync(
            "in memory: put with one replica paused vs. all healthy", CreateFaultSubject("paused", load, last.PauseAsync, last.ResumeAsync), healthy, new RatioGoal(0.8, 0.5));
        await table.MeasureRowAsync(
            "in memory: put with one replica killed vs. all healthy", CreateFaultSubject("killed", load, last.KillAsync, last.StartAsync), healthy, new RatioGoal(0.8, 0.5));
    }

    private static BenchmarkSubject CreateFaultSubject(
        string name, LoadGenerator load, Func<Task> injectFault, Func<Task> recover) => new(name, async duration =>
    {
        await injectFault();
        var result = await load.RunAsync(duration);
        await recover();
        return result;
    });
}
