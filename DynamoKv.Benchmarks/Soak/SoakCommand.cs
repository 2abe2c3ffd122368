using System.Diagnostics;
using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Soak;

/// <summary>Implements the "soak" command, which checks a three-node cluster for resource leaks.</summary>
internal static class SoakCommand
{
    private const int MinSamples = 16;

    /// <summary>Returns 0 on success, 1 if a resource grew or a check failed, or 2 for invalid arguments.</summary>
    public static async Task<int> RunAsync(string[] arguments)
    {
        var (minutes, clients, seed) = (60.0, 4, 1UL);
        for (var index = 1; index + 1 < arguments.Length; index += 2)
        {
            switch (arguments[index])
            {
                case "--minutes" when double.TryParse(arguments[index + 1], CultureInfo.InvariantCulture, out minutes) && minutes > 0: break;
                case "--clients" when int.TryParse(arguments[index + 1], CultureInfo.InvariantCulture, out clients): break;
                case "--seed" when ulong.TryParse(arguments[index + 1], CultureInfo.InvariantCulture, out seed): break;
                default:
                    await Console.Error.WriteLineAsync("Usage: soak [--minutes <n>] [--clients <n>] [--seed <n>]");
                    return 2;
            }
        }

        var folder = Directory.CreateTempSubdirectory("dynamokv-soak-");
        try
        {
            using var cluster = await RealCluster.StartAsync(3, folder.FullName);
            return await RunAsync(cluster, TimeSpan.FromMinutes(minutes), clients, seed);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task<int> RunAsync(RealCluster cluster, TimeSpan duration, int clients, ulong seed)
    {
        using var load = new ClusterWorkload(cluster, "soak", clients, seed);
        var samples = new List<ProcessSample>();
        var watch = Stopwatch.StartNew();
        using var sampleTimer = new PeriodicTimer(duration / MinSamples < TimeSpan.FromMinutes(1) ? duration / MinSamples : TimeSpan.FromMinutes(1));
        while (watch.Elapsed < duration && await sampleTimer.WaitForNextTickAsync())
        {
            foreach (var sample in cluster.Nodes.Select(node => ProcessSample.Capture(node, cluster.DataFolder, watch.Elapsed.TotalMinutes, load.InFlightRequests)))
            {
                samples.Add(sample);
                Console.WriteLine(sample);
            }
        }

        var report = await load.StopAndVerifyAsync();
        var grown = ResourceGrowthDetector.FindGrowth(samples);
        Console.WriteLine(report);
        Console.WriteLine(grown.Count == 0 ? "No significant growth in resource usage was detected." : string.Join('\n', grown));
        return report.Problems.Count + grown.Count == 0 ? 0 : 1;
    }
}
