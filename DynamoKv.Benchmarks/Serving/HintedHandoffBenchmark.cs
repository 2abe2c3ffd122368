using System.Diagnostics;
using DynamoKv.Benchmarks.Processes;
using static DynamoKv.Benchmarks.Serving.ServeBenchmarkHelpers;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>Measures hinted handoff: the cost of storing hints and the speed of delivering them.</summary>
internal static class HintedHandoffBenchmark
{
    private static readonly KeySequence Keys = new(1_000_000); // So many that nearly every put creates a new hint.
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan HandoffTimeout = TimeSpan.FromMinutes(5);

    public static async Task RunAsync(ComparisonTable table, string folder)
    {
        using var four = await StartClusterAsync(4, folder, "hints", []);
        var downNode = four.Nodes[3];
        await downNode.KillAsync();
        using (var healthy = await StartClusterAsync(4, folder, "no-hints", []))
        {
            await table.MeasureRowAsync(
                "durable: put with one of 4 nodes killed vs. all 4 healthy",
                CreateSubject("killed", four, LoadRequests.CreatePutFactory(Keys)),
                CreateSubject("healthy", healthy, LoadRequests.CreatePutFactory(Keys)),
                new RatioGoal(0.8, 0.5));
        }

        var storedHints = await CountPendingHintsAsync(four);
        var watch = Stopwatch.StartNew();
        await downNode.StartAsync();
        using var pollTimer = new PeriodicTimer(PollInterval);
        var remainingHints = storedHints;
        while (remainingHints > 0 && watch.Elapsed < HandoffTimeout && await pollTimer.WaitForNextTickAsync())
        {
            remainingHints = await CountPendingHintsAsync(four);
        }

        var seconds = watch.Elapsed.TotalSeconds;
        table.WriteRow(
            "durable: hints delivered to the killed node after it restarts",
            string.Create(CultureInfo.InvariantCulture, $"{storedHints - remainingHints:N0} of {storedHints:N0} in {seconds:0} s"));
    }

    private static async Task<double> CountPendingHintsAsync(RealCluster cluster) =>
        (await ScrapedMetrics.ScrapeAsync(cluster.Nodes.Take(3).Select(node => node.ClientAddress)))["dynamokv_hints_pending"];
}
