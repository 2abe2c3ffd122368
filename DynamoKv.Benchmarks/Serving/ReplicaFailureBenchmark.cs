using DynamoKv.Benchmarks.Processes;
using static DynamoKv.Benchmarks.Serving.ServeBenchmarkHelpers;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>Measures put throughput while one of three replicas is paused or killed.</summary>
internal static class ReplicaFailureBenchmark
{
    private const string PausedRow = "in memory: put with one replica paused";
    private const string KilledRow = "in memory: put with one replica killed";

    private static readonly RatioGoal Goal = new(0.8, 0.5);

    public static async Task RunAsync(ComparisonTable table, ServeOptions options, string folder)
    {
        using var three = await StartClusterAsync(3, folder, "trouble", InMemorySettings);
        var (paused, killed) = CreateFaultSubjects(three, "");

        // The builds are compared first, while both clusters have run for the same time.
        foreach (var (index, build) in options.OtherBuilds.Index())
        {
            using var other = await StartBuildAsync(
                build, 3, Path.Combine(folder, $"trouble-{index}"), InMemorySettings);
            var (otherPaused, otherKilled) = CreateFaultSubjects(other, "other build, ");
            await table.MeasureRowAsync($"{PausedRow} vs. {build}", paused, otherPaused, NoRegressionGoal);
            await table.MeasureRowAsync($"{KilledRow} vs. {build}", killed, otherKilled, NoRegressionGoal);
        }

        var healthy = CreatePutSubject("healthy", three);
        await table.MeasureRowAsync($"{PausedRow} vs. all healthy", paused, healthy, Goal);
        await table.MeasureRowAsync($"{KilledRow} vs. all healthy", killed, healthy, Goal);
    }

    private static (BenchmarkSubject Paused, BenchmarkSubject Killed) CreateFaultSubjects(
        RealCluster cluster, string namePrefix)
    {
        var (load, last) = (new LoadGenerator(GetFirstNodePort(cluster), LoadRequests.BuildPut), cluster.Nodes[^1]);
        return (Create("paused", last.PauseAsync, last.ResumeAsync), Create("killed", last.KillAsync, last.StartAsync));

        // The last node is down during the rounds, so only the others need to be warm.
        BenchmarkSubject Create(string name, Func<Task> injectFault, Func<Task> recover) =>
            new(namePrefix + name, [.. cluster.Nodes.SkipLast(1)], async duration =>
            {
                await injectFault();
                var result = await load.RunAsync(duration);
                await recover();
                return result;
            });
    }
}
