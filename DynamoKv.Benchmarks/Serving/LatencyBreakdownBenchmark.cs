using DynamoKv.Benchmarks.Processes;
using DynamoKv.Web.RealRuns.Processes;
using static DynamoKv.Benchmarks.Serving.ServeBenchmarkHelpers;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>
/// Breaks down put latency on a three-node cluster at several load levels, using client timings, node metrics and CPU
/// statistics. Prints a separate table without targets.
/// </summary>
internal static class LatencyBreakdownBenchmark
{
    private const int NodeCount = 3;
    private const double BytesPerMebibyte = 1024 * 1024;
    private static readonly double[] LoadFractions = [0.05, 0.5, 1];
    private static readonly TimeSpan RoundDuration = TimeSpan.FromSeconds(5);

    public static async Task RunAsync(ClusterWarmUp warmUp, string folder)
    {
        Console.WriteLine();
        Console.WriteLine(
            "| Put load (% of maximum) | Client latency (p50, p99) | Bare Kestrel at the same rate | Mean latency on the first node (ms) "
            + "| Mean event loop wait, commit time, thread pool wait (ms) "
            + "| Inputs per commit | CPU time per put (nodes, load generator) | CPU wait per put | Time slices per put "
            + "| Garbage collections per node | CPU usage (total, other processes) |");
        Console.WriteLine("|---|---|---|---|---|---|---|---|---|---|---|");
        using (var memory = await StartClusterAsync(3, folder, "tail-memory", InMemorySettings))
        {
            await MeasureAllLoadsAsync("in memory", memory, warmUp);
        }

        using var durable = await StartClusterAsync(3, folder, "tail-durable", []);
        await MeasureAllLoadsAsync("durable", durable, warmUp);
        Console.WriteLine();
    }

    private static async Task MeasureAllLoadsAsync(string kind, RealCluster cluster, ClusterWarmUp warmUp)
    {
        var baselinePort = FreePorts.FindConsecutive(1)[0];
        using var server = await BaselineProcess.StartKestrelAsync(baselinePort);
        var puts = CreatePutSubject("three", cluster);
        await warmUp.RunAsync(kind, "puts", cluster.Nodes, puts.RunRoundAsync);
        var full = await puts.RunRoundAsync(RoundDuration);
        await CreateSubject("bare", baselinePort, LoadRequests.BuildPut).RunRoundAsync(RoundDuration);
        foreach (var share in LoadFractions)
        {
            await MeasureLoadAsync($"{kind}, {share:0%}", cluster, baselinePort, share < 1 ? full.Throughput * share : null);
        }

        var metrics = await ScrapedMetrics.ScrapeAsync([cluster.Nodes[0].ClientAddress]);
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"| {kind}, memory of the first node: {metrics["dynamokv_process_memory_bytes"] / BytesPerMebibyte:0} MiB resident "
            + $"| including {metrics["dynamokv_process_gc_committed_bytes"] / BytesPerMebibyte:0} MiB of managed heap, "
            + $"of which {metrics["dynamokv_process_gc_survived_bytes"] / BytesPerMebibyte:0} MiB survived the last garbage collection | | | | | | | | | |"));
    }

    private static async Task MeasureLoadAsync(string name, RealCluster cluster, int baselinePort, double? perSecond)
    {
        Uri[] nodes = [.. cluster.Nodes.Select(node => node.ClientAddress)];
        var (all, first) = (await ScrapedMetrics.ScrapeAsync(nodes), await ScrapedMetrics.ScrapeAsync(nodes[..1]));
        var (getNodeUsage, getOwnUsage, machine) =
                (ProcessCpuUsage.StartMeasuring([.. cluster.Nodes.Select(node => node.ProcessId)]),
            ProcessCpuUsage.StartMeasuring(Environment.ProcessId), ProcessCpuUsage.GetMachineBusySeconds());
        var result = await new LoadGenerator(GetFirstNodePort(cluster), LoadRequests.BuildPut)
            .RunAsync(RoundDuration, perSecond);
        var share = (ProcessCpuUsage.GetMachineBusySeconds() - machine) / result.DurationSeconds / Environment.ProcessorCount;
        var (tool, ran) = (getOwnUsage(), getNodeUsage());
        (first, all) = ((await ScrapedMetrics.ScrapeAsync(nodes[..1])).Since(first), (await ScrapedMetrics.ScrapeAsync(nodes)).Since(all));
        WriteRow(
            name, result,
            await new LoadGenerator(baselinePort, LoadRequests.BuildPut).RunAsync(
                RoundDuration, perSecond ?? result.Throughput),
            first, all, ran, tool, share);
    }

    private static void WriteRow(
        string name, LoadRoundResult result, LoadRoundResult baseline, ScrapedMetrics first, ScrapedMetrics all,
        ProcessCpuUsage nodes, ProcessCpuUsage tool, double busy)
    {
        var (puts, ran) = (Math.Max(1, result.Succeeded), nodes.CpuSeconds + tool.CpuSeconds);
        var (pauses, collections) = (all["dynamokv_process_gc_pause_seconds_total"], Math.Max(1, all["dynamokv_process_gc_collections_total"]));
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"| {name}: {result.Throughput:N0}/s | {result.GetLatencyMilliseconds(0.5):0.0}, {result.GetLatencyMilliseconds(0.99):0.0} ms | "
            + $"{baseline.GetLatencyMilliseconds(0.5):0.0}, {baseline.GetLatencyMilliseconds(0.99):0.0} ms "
            + $"| {FormatMeanMilliseconds(first, "operation_duration")} "
            + $"| {FormatMeanMilliseconds(all, "host_wait")}, {FormatMeanMilliseconds(all, "commit_duration")}, "
            + $"{FormatMeanMilliseconds(all, "host_handover")} | {all.Mean("dynamokv_commit_inputs"):0.0} "
            + $"| {nodes.CpuSeconds / puts * 1e6:0}, {tool.CpuSeconds / puts * 1e6:0} us "
            + $"| {(nodes.WaitSeconds + tool.WaitSeconds) / puts * 1e3:0.00} ms | {(double)(nodes.TimeSlices + tool.TimeSlices) / puts:0.0} "
            + $"| {collections / result.DurationSeconds / NodeCount:0.0}/s, {pauses / collections * 1e3:0.0} ms each | {busy:0%}, "
            + $"{Math.Max(0, busy - (ran / result.DurationSeconds / Environment.ProcessorCount)):0%} |"));
    }

    private static string FormatMeanMilliseconds(ScrapedMetrics metrics, string histogram) =>
        (metrics.Mean($"dynamokv_{histogram}_seconds") * 1e3).ToString("0.00", CultureInfo.InvariantCulture);
}
