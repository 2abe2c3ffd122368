using static DynamoKv.Benchmarks.Serving.ServeBenchmarkHelpers;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>
/// Checks that reaping keeps up with expiring values. Three durable nodes with many live keys receive puts of new keys
/// at a quarter of their peak rate. A first round without a TTL measures the latency without reaping.
/// </summary>
internal static class ExpiryBenchmark
{
    private const int TtlSeconds = 10;

    private static readonly TimeSpan BaselineDuration = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan PeakRateDuration = TimeSpan.FromSeconds(15);

    public static async Task RunAsync(TextWriter writer, ServeOptions options, ClusterWarmUp warmUp, string folder)
    {
        using var cluster = await StartClusterAsync(3, folder, "expiry", ["--tombstone-grace=10s"]);
        var (port, live) = (GetFirstNodePort(cluster), new KeySequence(options.Keys));
        await new LoadGenerator(port, LoadRequests.CreateBatchFactory(live, Workload.Batches.OperationsPerRequest))
        {
            Workload = Workload.Batches,
            ReadResponse = HttpResponses.ReadBatch,
        }.PreloadAsync(options.Keys);
        var overwrites = new LoadGenerator(port, LoadRequests.CreatePutFactory(live with { IsRandom = true }));
        await warmUp.RunAsync("three nodes", "puts", cluster.Nodes, duration => overwrites.RunAsync(duration));
        var rate = (await overwrites.RunAsync(PeakRateDuration)).Throughput / 4;
        writer.WriteLine($"{options.Keys:N0} live keys, {rate:N0} puts/s, TTL {TtlSeconds} s, grace period 10 s");
        var baseline = await MeasureAsync("no TTL", "", BaselineDuration);
        var rounds = new List<LoadRoundResult>();
        for (var round = 1; round <= options.Rounds; round++)
        {
            rounds.Add(await MeasureAsync($"round {round}", $",\"ttl_seconds\":{TtlSeconds}", options.RoundDuration));
        }

        var ratio = LoadRoundResult.Sum(rounds).GetLatencyMilliseconds(0.99) / baseline.GetLatencyMilliseconds(0.99);
        writer.WriteLine($"p99 with reaping: {ratio:0.00} times the p99 without");

        async Task<LoadRoundResult> MeasureAsync(string name, string fields, TimeSpan duration)
        {
            var result = await new LoadGenerator(port, number => LoadRequests.BuildJsonRequest(
                "PUT " + LoadRequests.FormatPath($"session:{unchecked((ulong)number * 0x9E3779B97F4A7C15):x16}"),
                $"{{\"value\":\"{LoadRequests.FormatValue(number)}\"{fields}}}")).RunAsync(duration, rate);
            var metrics = await ScrapedMetrics.ScrapeAsync([cluster.Nodes[0].ClientAddress]);
            writer.WriteLine($"  {name}: {result.Describe()}, {metrics["dynamokv_storage_keys"]:N0} rows");
            return result;
        }
    }
}
