using DynamoKv.Benchmarks.Processes;
using static DynamoKv.Benchmarks.Serving.ServeBenchmarkHelpers;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>
/// Measures how throughput scales from one node to 2, 4 and more nodes, each pinned to its own CPU and all loaded at
/// once. Storage is in memory with N=1, so every cluster does the same work per put and no disk is shared.
/// </summary>
internal static class CpuScalingBenchmark
{
    public static async Task RunAsync(ComparisonTable table, string folder)
    {
        var processors = GetAvailableCpus();
        if (processors.Length < 2)
        {
            table.WriteRow("one CPU core per node", "not measured (requires Linux, taskset and at least two cores)");
            return;
        }

        using var one = await StartPinnedAsync(processors[..1], folder);
        var (puts, streams) = (CreatePutSubject(one), CreateBatchSubject(one));
        for (var count = 2; count <= processors.Length; count *= 2)
        {
            using var many = await StartPinnedAsync(processors[..count], folder);
            await table.MeasureRowAsync($"one CPU core per node: puts on {count} nodes vs. 1 node", CreatePutSubject(many), puts, goal: null);
            await table.MeasureRowAsync($"one CPU core per node: batch streams on {count} nodes vs. 1 node", CreateBatchSubject(many), streams, goal: null);
        }
    }

    private static int[] GetAvailableCpus() => BaselineProcess.IsInstalled("taskset")
        ? [.. CpuAffinity.GetAvailableCpus().Take(Environment.ProcessorCount)]
        : [];

    private static Task<RealCluster> StartPinnedAsync(int[] processors, string folder)
    {
        var cluster = RealCluster.Create(processors.Length, Path.Combine(folder, $"pinned-{processors.Length}"), [.. InMemorySettings, .. SingleReplicaSettings]);
        foreach (var (node, processor) in cluster.Nodes.Zip(processors))
        {
            node.PinnedCpu = processor;
        }

        return cluster.StartAsync();
    }

    private static BenchmarkSubject CreatePutSubject(RealCluster cluster) =>
        CreateSubjectForAllNodes(
            cluster, (port, duration) => new LoadGenerator(port, LoadRequests.BuildPut).RunAsync(duration));

    private static BenchmarkSubject CreateBatchSubject(RealCluster cluster) => CreateSubjectForAllNodes(cluster, PipelinedLoadGenerator.RunBatchAsync);

    private static BenchmarkSubject CreateSubjectForAllNodes(
        RealCluster cluster, Func<int, TimeSpan, Task<LoadRoundResult>> runLoad) =>
        new($"{cluster.Nodes.Count}", cluster.Nodes, async duration =>
    {
        var times = ProcessCpuUsage.StartMeasuring([.. cluster.Nodes.Select(node => node.ProcessId)]);
        var results = await Task.WhenAll(cluster.Nodes.Select(node => runLoad(node.ClientAddress.Port, duration)));
        return LoadRoundResult.Combine(results) with { CpuSeconds = times().CpuSeconds };
    });
}
