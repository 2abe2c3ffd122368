using System.Diagnostics;
using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>Measures the throughput, memory, disk use and startup time of one durable node with many keys.</summary>
internal static class NodeFootprintBenchmark
{
    private const int TargetKeyCount = 1_000_000; // The targets apply only to this number of keys.
    private const double MaxMebibytes = 250;
    private const double MaxStartupSeconds = 3;

    // Long enough for an idle node to release unused memory.
    private static readonly TimeSpan IdleDuration = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan LoadAfterRestart = TimeSpan.FromSeconds(10);

    public static IReadOnlyList<Workload> Workloads { get; } = [.. Workload.All, Workload.BatchedGets];

    public static async Task RunAsync(ComparisonTable table, ServeOptions options, ClusterWarmUp warmUp, string folder)
    {
        using var store =
            new DynamoKvStore("one", RealNode.DefaultAssemblyPath, 1, ServeBenchmarkHelpers.SingleReplicaSettings);
        await store.StartAsync(Path.Combine(folder, "size"));
        var (keys, watch) = (new KeySequence(options.Keys, IsRandom: true), Stopwatch.StartNew());
        await store.LoadAsync(keys.Count);
        table.WriteRow(
            $"one durable node: load {keys.Count:N0} keys of 100 B",
            $"{keys.Count / watch.Elapsed.TotalSeconds:N0} keys/s, disk {store.DescribeDiskUse()}");
        WriteMemoryRow("memory after the load");
        await Task.Delay(IdleDuration);
        WriteMemoryRow($"memory {IdleDuration.TotalSeconds:0} s after the last write");
        foreach (var workload in options.Select(Workloads, workload => workload.Name))
        {
            var run = new WorkloadRun(store, store.CreateGenerator(workload, keys));
            await WorkloadRun.MeasureAsync([run], options, warmUp);
            table.WriteRow($"{workload}", run.Total.Describe());
        }

        WriteMemoryRow("memory after the workloads");
        table.WriteRow("disk use after the workloads", store.DescribeDiskUse());
        var seconds = await store.MeasureStartupSecondsAsync();
        WriteRow(
            $"startup time, median of {DynamoKvStore.RestartCount} starts", $"{seconds:0.00} s",
            $"< {MaxStartupSeconds} s", seconds < MaxStartupSeconds);
        // Applies load so that the measurement includes the Merkle trees.
        await store.CreateGenerator(Workload.Puts, keys).RunAsync(LoadAfterRestart);
        WriteMemoryRow("memory under load after a restart");

        void WriteMemoryRow(string row) =>
            WriteRow(row, store.DescribeMemory(), $"< {MaxMebibytes} MiB", store.GetResidentMebibytes() < MaxMebibytes);

        void WriteRow(string row, string result, string target, bool meetsTarget)
        {
            if (keys.Count == TargetKeyCount)
            {
                table.WriteRow(row, result, target, meetsTarget);
            }
            else
            {
                table.WriteRow(row, result);
            }
        }
    }
}
