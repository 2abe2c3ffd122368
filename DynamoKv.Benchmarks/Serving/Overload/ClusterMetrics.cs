using System.Diagnostics;
using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving.Overload;

/// <summary>Reads the metrics of all nodes of a cluster.</summary>
internal static class ClusterMetrics
{
    public const string PendingHints = "dynamokv_hints_pending";
    public const string StoredHints = "dynamokv_hints_kept_total";

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    public static async Task<ScrapedMetrics> ScrapeAsync(RealCluster cluster)
    {
        try
        {
            return await ScrapedMetrics.ScrapeAsync(cluster.Nodes.Select(node => node.ClientAddress));
        }
        catch (Exception error) when (error is HttpRequestException or TaskCanceledException)
        {
            throw new InvalidOperationException($"Could not read the metrics of a node: {error.Message}", error);
        }
    }

    /// <summary>
    /// Scrapes the metrics once no hints are pending, or when the time is up. The first interval always passes, because
    /// replication continues after the last response, and a node's metrics can lag.
    /// </summary>
    public static async Task<ScrapedMetrics> WaitForHandoffAsync(RealCluster cluster, TimeSpan maxWait)
    {
        var watch = Stopwatch.StartNew();
        while (true)
        {
            await Task.Delay(PollInterval);
            var metrics = await ScrapeAsync(cluster);
            if (metrics[PendingHints] == 0 || watch.Elapsed >= maxWait)
            {
                return metrics;
            }
        }
    }
}
