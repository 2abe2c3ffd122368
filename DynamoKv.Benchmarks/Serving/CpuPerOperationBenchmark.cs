using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving.Overload;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>Measures how the cost of one operation grows with the number of durable nodes.</summary>
internal sealed class CpuPerOperationBenchmark(TextWriter writer, ServeOptions options, ClusterWarmUp warmUp)
{
    // The same total for every size, which divides evenly among 3, 5 and 9 nodes.
    public const int DefaultConnections = 90;

    public static IReadOnlyList<ClusterLoad> Loads { get; } = [ClusterLoads.Puts, ClusterLoads.Gets];

    public async Task RunAsync(string folder)
    {
        writer.WriteLine();
        if (!OperatingSystem.IsLinux())
        {
            writer.WriteLine("CPU time per operation: not measured (requires Linux)");
            return;
        }

        writer.WriteLine("Durable nodes, with the connections spread over all of them. "
            + "Costs are per successful operation, summed over the nodes.");
        writer.WriteLine();
        writer.WriteLine(
            "| Nodes | Connections | Workload | Successful/s | Median CPU time (range) | Commits | Messages | Failed |");
        writer.WriteLine("|---|---|---|---|---|---|---|---|");
        foreach (var size in options.ClusterSizes)
        {
            using var cluster = await RealCluster.StartAsync(size, Path.Combine(folder, $"cpu-{size}"));
            foreach (var load in options.Select(Loads, load => load.Name))
            {
                await MeasureAsync(cluster, load);
            }
        }
    }

    private async Task MeasureAsync(RealCluster cluster, ClusterLoad load)
    {
        var connections = (options.ConnectionsPerNode * cluster.Nodes.Count)
            ?? options.Connections ?? DefaultConnections;
        var generator = new ClusterLoadGenerator(cluster, load);
        await load.PrepareAsync(cluster);
        await warmUp.RunAsync(
            $"{cluster.Nodes.Count} nodes", load.Name, cluster.Nodes,
            duration => generator.RunAsync(connections, duration));
        var before = await ClusterMetrics.ScrapeAsync(cluster);
        var (total, seconds, costs) = (default(OutcomeCounts), 0.0, new List<double>());
        for (var round = 0; round < options.Rounds; round++)
        {
            var getUsage = ProcessCpuUsage.StartMeasuring([.. cluster.Nodes.Select(node => node.ProcessId)]);
            var result = await generator.RunAsync(connections, options.RoundDuration);
            costs.Add(1e6 * getUsage().CpuSeconds / result.Counts.Succeeded);
            (total, seconds) = (total.Add(result.Counts), seconds + result.Round.DurationSeconds);
        }

        var rise = (await ClusterMetrics.ScrapeAsync(cluster)).Since(before);
        var messages = rise["dynamokv_transport_messages_total"] / 2; // The sender and the receiver both count one.
        writer.WriteLine($"| {cluster.Nodes.Count} | {connections} | {load.Name} | {total.Succeeded / seconds:N0} "
            + $"| {PairedRounds.GetMedian(costs):0} us ({costs.Min():0} to {costs.Max():0}) "
            + $"| {rise["dynamokv_commit_duration_seconds_count"] / total.Succeeded:0.00} "
            + $"| {messages / total.Succeeded:0.00} | {total.Failed:N0} |");
    }
}
