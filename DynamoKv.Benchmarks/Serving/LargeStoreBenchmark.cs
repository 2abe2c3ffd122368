using System.Diagnostics;
using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>
/// Compares three durable nodes with one baseline after another, on uniformly random keys of a store that is too large
/// for the memtable. The nodes are loaded once and keep running.
/// </summary>
internal sealed class LargeStoreBenchmark(TextWriter writer, ServeOptions options, ClusterWarmUp warmUp)
{
    public async Task RunAsync(string folder)
    {
        writer.WriteLine();
        writer.WriteLine($"Three durable nodes, W = 2, {options.Keys:N0} keys, 100-byte values, uniformly random keys");
        var baselines = options.Baselines ?? FindInstalledBaselines();
        using var subject = Baselines.CreateBuild("this build", RealNode.DefaultAssemblyPath);
        await StartAndLoadAsync(subject, Path.Combine(folder, "large"));
        if (baselines.Count == 0)
        {
            await MeasureWorkloadsAsync(subject);
        }

        foreach (var name in baselines)
        {
            var data = Directory.CreateDirectory(Path.Combine(folder, "large-baseline"));
            using (var baseline = Baselines.Create(name))
            {
                await StartAndLoadAsync(baseline, data.FullName);
                await MeasureWorkloadsAsync(subject, baseline);
                if (baseline is DynamoKvStore build)
                {
                    await WriteFootprintAsync(build);
                }
            }

            data.Delete(recursive: true);
        }

        await WriteFootprintAsync(subject);
    }

    private List<string> FindInstalledBaselines()
    {
        foreach (var problem in Baselines.Defaults.Select(Baselines.FindProblem).OfType<string>())
        {
            writer.WriteLine(problem);
        }

        return [.. Baselines.Defaults.Where(name => Baselines.FindProblem(name) is null)];
    }

    private async Task StartAndLoadAsync(IBenchmarkStore store, string folder)
    {
        await store.StartAsync(folder);
        var watch = Stopwatch.StartNew();
        await store.LoadAsync(options.Keys);
        var seconds = watch.Elapsed.TotalSeconds;
        writer.WriteLine();
        writer.WriteLine(
            $"{store.Name}: loaded in {seconds:0.0} s, {options.Keys / seconds:N0} keys/s{DescribeDisk(store)}");
    }

    private async Task MeasureWorkloadsAsync(params IBenchmarkStore[] stores)
    {
        var keys = new KeySequence(options.Keys, IsRandom: true);
        foreach (var workload in options.Workloads)
        {
            writer.WriteLine();
            writer.WriteLine($"{string.Join(" vs. ", stores.Select(store => store.Name))}: {workload}");
            var runs = stores
                .Select(store => store.CreateGenerator(workload, keys) is { } one ? new WorkloadRun(store, one) : null)
                .OfType<WorkloadRun>().ToList();
            if (runs.Count < stores.Length)
            {
                writer.WriteLine("  not measured, because the baseline has no equivalent");
                continue;
            }

            await WorkloadRun.MeasureAsync(runs, options, warmUp, WriteRound);
            runs.ForEach(run => writer.WriteLine($"  total, {run.Store.Name}: {run.Total.Describe()}"));
            if (runs is [var subject, var baseline])
            {
                WriteRatios(subject, baseline);
            }
        }
    }

    private void WriteRound(WorkloadRun run) => writer.WriteLine(
        $"  round {run.Rounds.Count}, {run.Store.Name}: {run.Rounds[^1].Describe()}{DescribeDisk(run.Store)}");

    private void WriteRatios(WorkloadRun subject, WorkloadRun baseline)
    {
        var ratios = subject.Rounds.Zip(baseline.Rounds, (left, right) => left.Throughput / right.Throughput).ToList();
        writer.WriteLine($"  ratio of totals {subject.Total.Throughput / baseline.Total.Throughput:0.00}, "
            + $"median of pairs {PairedRounds.GetMedian(ratios):0.00} ({ratios.Min():0.00} to {ratios.Max():0.00})");
    }

    private async Task WriteFootprintAsync(DynamoKvStore store)
    {
        writer.WriteLine();
        writer.WriteLine($"{store.Name}: memory {store.DescribeMemory()}{DescribeDisk(store)}");
        writer.WriteLine($"{store.Name}: restart to ready in {await store.MeasureStartupSecondsAsync():0.00} s "
            + $"(one node, after a kill, median of {DynamoKvStore.RestartCount})");
    }

    private static string DescribeDisk(IBenchmarkStore store) =>
        store is DynamoKvStore build ? $", disk {build.DescribeDiskUse()}" : "";
}
