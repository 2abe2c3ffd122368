using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving.Bulk;

namespace DynamoKv.Benchmarks.Serving.Recovery;

/// <summary>Reports how fast a node recovers, and what its outage and its recovery cost the clients.</summary>
internal static class RecoveryBenchmark
{
    public const string Name = "recovery";

    private const int DefaultKeys = 1_000_000;
    private const int SmallValueBytes = 100;
    private const int MaxDefaultBytes = 200_000_000;

    public static string Help { get; } = $"""
        Usage: serve recovery [--keys N] [--value-size N] [--workloads A,B] [--build PATH] [--warm-up N]

        Writes keys in batches through one node, and times each recovery once, from the moment that the node is ready
        until 'admin wait' would succeed. It then checks that the node has the current value of each of its keys.

        Rows, in the order of the run. They share one cluster of three nodes, and one of five:
          dead-3        Rate of writing every key again with a killed node, relative to the same on healthy nodes
          catch-up      Time until that node has caught up, without hints, relative to the first write
          rebuild       Time to rebuild a node that has lost its disk, relative to the first write
          latency       The same with {RecoveryCluster.DelayMilliseconds} ms per message, relative to rebuild
          quarter       p99 in a rebuild at a quarter of the peak load, relative to healthy. No request may fail.
          saturation    Rate of requests in a rebuild at full load, relative to the rate while the node was down
          join          Time for a fourth node to join, relative to the first write
          join-latency  Time per key for a fifth node to join with that delay, relative to join
          dead-5        Like dead-3, on five nodes
          hints         Like catch-up, on five nodes, which store hints
        The load is equal numbers of single puts and gets of {LoadRequests.HotKeys.Count:N0} other keys,
        on {Workload.Puts.Connections} connections. Each baseline is measured for {RecoveryPass.ReferenceSeconds} s.

        Options:
          --keys N         Number of keys (default: {DefaultKeys}, or as many as hold {MaxDefaultBytes / 1_000_000} MB)
          --value-size N   Bytes per value (default: {SmallValueBytes}). Without this option, --keys and --workloads,
                           each kind of recovery is also timed with values of 100 KB and 1 MB.
          --workloads A,B  Rows (default: all)
          --build PATH     Measures another build instead: a DynamoKv.Web.dll, or an executable
          --warm-up N      Seconds per cluster, and for the load (default: {BulkBenchmark.DefaultWarmUpSeconds})

        The exit code is 1 if a node lacks a key, a ratio misses its target, or a node's peak memory exceeds its
        budget of {RecoveryPass.MemoryBudgetMebibytes} MiB. The targets apply to values of {SmallValueBytes} bytes.
        With other sizes, compare the times with those of another build.
        """;

    public static async Task RunAsync(ComparisonTable table, ServeOptions options, string folder)
    {
        var rows = options.Select(RecoveryRow.All, row => row.Name);
        await MeasureAsync(options.KeyCount, options.ValueBytes ?? SmallValueBytes, rows);
        if (options is { KeyCount: null, ValueBytes: null, WorkloadNames: null })
        {
            await MeasureAsync(null, 100_000, RecoveryRow.Kinds);
            await MeasureAsync(null, BulkDataSet.MaxValueBytes, RecoveryRow.Kinds);
        }

        async Task MeasureAsync(int? keys, int valueBytes, IReadOnlyList<RecoveryRow> selected)
        {
            var data = new BulkDataSet(keys ?? Math.Min(DefaultKeys, MaxDefaultBytes / valueBytes), valueBytes);
            var nodes = Directory.CreateDirectory(Path.Combine(folder, Name));
            table.StartNewTable();
            await new RecoveryPass(
                options.Build ?? RealNode.DefaultAssemblyPath, data, nodes.FullName,
                result => WriteRow(table, $"{options.Build ?? "this build"}, {data}", result, valueBytes))
            {
                Rows = selected,
                WarmUp = options.WarmUp ?? TimeSpan.FromSeconds(BulkBenchmark.DefaultWarmUpSeconds),
            }.RunAsync();
            nodes.Delete(recursive: true);
        }
    }

    private static void WriteRow(ComparisonTable table, string subject, RecoveryResult result, int valueBytes)
    {
        var (row, mebibytes) = (result.Row, result.PeakBytes >> 20);
        var hasTarget = row.Target is not null && valueBytes == SmallValueBytes;
        var passes = (!hasTarget || result.MeetsTarget) && result.Failed == 0
            && mebibytes <= RecoveryPass.MemoryBudgetMebibytes;
        var target = hasTarget ? $"{(row.IsRate ? ">=" : "<=")} {row.Target:0.0#}, " : "";
        table.WriteRow(
            $"{subject}: {row.Label}", $"{result.Ratio:0.00} ({result.Details}), peak {mebibytes} MiB",
            $"{target}<= {RecoveryPass.MemoryBudgetMebibytes} MiB", passes, passes);
    }
}
