using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving.Overload;
using static DynamoKv.Benchmarks.Serving.ServeBenchmarkHelpers;

namespace DynamoKv.Benchmarks.Serving.Cpu;

/// <summary>
/// Measures how the cost of one operation grows with the number of durable nodes. The clusters of all sizes and builds
/// stay up and take turns, so that every ratio comes from alternating rounds, and each node compiles its code once.
/// </summary>
public sealed class CpuPerOperationBenchmark(TextWriter writer, ServeOptions options, ClusterWarmUp warmUp)
{
    private static readonly TimeSpan MaxRecovery = TimeSpan.FromSeconds(15);

    public async Task RunAsync(string folder)
    {
        writer.WriteLine();
        if (!OperatingSystem.IsLinux())
        {
            writer.WriteLine("CPU time per operation: not measured (requires Linux)");
            return;
        }

        writer.WriteLine("Costs are per successful operation, summed over durable nodes. "
            + "Rates, CPU times and ratios of CPU time are medians, with their range.");
        var clusters = new List<CpuCluster>();
        try
        {
            foreach (var size in options.ClusterSizes)
            {
                foreach (var build in options.OtherBuilds.Prepend<string?>(null))
                {
                    var data = Path.Combine(folder, $"cpu-{clusters.Count}");
                    var cluster = await StartBuildAsync(build ?? RealNode.DefaultAssemblyPath, size, data);
                    clusters.Add(new CpuCluster(build ?? "this build", cluster));
                }
            }

            foreach (var workload in options.Select(CpuWorkload.All, workload => workload.Name))
            {
                await MeasureAsync(clusters, workload);
            }
        }
        finally
        {
            clusters.ForEach(cluster => cluster.Dispose());
        }
    }

    private async Task MeasureAsync(List<CpuCluster> clusters, CpuWorkload workload)
    {
        var loads = options.ConnectionsPerNode ?? [workload.PeakPerNode, CpuWorkload.ModeratePerNode];
        foreach (var one in clusters)
        {
            await workload.Load.PrepareAsync(one.Cluster);
            await warmUp.RunAsync(
                $"{one.Cluster.Nodes.Count} nodes of {one.Build}", workload.Name, one.Cluster.Nodes,
                duration => one.RunRoundAsync(workload, loads.Min(), duration));
        }

        foreach (var perNode in loads)
        {
            var all = await RunRoundsAsync(clusters, workload, perNode);
            writer.WriteLine();
            writer.WriteLine($"{workload.Name}, {perNode} connections per node");
            writer.WriteLine();
            writer.WriteLine(CpuSeries.TableHeader);
            all.ForEach(series => writer.WriteLine(series.FormatRow(all)));
        }
    }

    private async Task<List<CpuSeries>> RunRoundsAsync(List<CpuCluster> clusters, CpuWorkload workload, int perNode)
    {
        // The client opens its connections here, and the hints of earlier timeouts are delivered before the rounds.
        foreach (var one in clusters)
        {
            await one.RunRoundAsync(workload, perNode, options.RoundDuration / 4);
        }

        var before = await Task.WhenAll(
            clusters.Select(one => ClusterMetrics.WaitForHandoffAsync(one.Cluster, MaxRecovery)));
        var rounds = clusters.ToDictionary(one => one, _ => new List<LoadRoundResult>());
        for (var round = 0; round < options.Rounds; round++)
        {
            foreach (var one in PairedRounds.GetOrder(clusters, round))
            {
                rounds[one].Add(await one.RunRoundAsync(workload, perNode, options.RoundDuration));
            }
        }

        var all = new List<CpuSeries>();
        foreach (var (one, start) in clusters.Zip(before))
        {
            var rise = (await ClusterMetrics.ScrapeAsync(one.Cluster)).Since(start);
            var messages = rise["dynamokv_transport_messages_total"] / 2; // The sender and the receiver both count one.
            all.Add(new CpuSeries(
                one.Build, one.Cluster.Nodes.Count, rounds[one], rise["dynamokv_commit_duration_seconds_count"],
                messages));
        }

        return all;
    }
}
