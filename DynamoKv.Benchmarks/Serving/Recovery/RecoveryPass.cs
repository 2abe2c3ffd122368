using System.Diagnostics;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving.Bulk;
using DynamoKv.Engine.Storage.Backup;

namespace DynamoKv.Benchmarks.Serving.Recovery;

/// <summary>
/// Writes a data set to three nodes and then to five, and measures each selected row once on those two clusters. It
/// checks the keys of every recovered node, which is not timed.
/// </summary>
/// <param name="program">The build that runs the nodes.</param>
/// <param name="original">The keys and their first values.</param>
/// <param name="folder">An empty folder for the nodes' data.</param>
/// <param name="report">Receives each result once it has been checked, starting with a cluster's write.</param>
public sealed class RecoveryPass(string program, BulkDataSet original, string folder, Action<RecoveryResult> report)
{
    internal const int MemoryBudgetMebibytes = 1024;
    internal const int ReferenceSeconds = 3;

    private static readonly TimeSpan ReferenceDuration = TimeSpan.FromSeconds(ReferenceSeconds);
    private static readonly TimeSpan MaxLoadDuration = TimeSpan.FromHours(1);

    private int _generation;

    public IReadOnlyList<RecoveryRow> Rows { get; init; } = RecoveryRow.All;

    /// <summary>How long a cluster serves batches, and later single requests, before they are measured.</summary>
    public required TimeSpan WarmUp { get; init; }

    private BulkDataSet Data => original with { Generation = _generation };

    /// <exception cref="InvalidOperationException">A recovery failed, or left keys behind.</exception>
    public async Task RunAsync()
    {
        if (RecoveryRow.OnThreeNodes.Any(IsSelected))
        {
            using var three = await StartAsync(3);
            var write = await MeasureWriteAsync(three, RecoveryRow.WriteOnThree);
            await MeasureOutageAsync(three, RecoveryRow.DeadOfThree, RecoveryRow.CatchUp, write);
            await MeasureRebuildsAsync(three, write);
            await MeasureClientsAsync(three);
            await MeasureJoinsAsync(three, write);
        }

        if (RecoveryRow.OnFiveNodes.Any(IsSelected))
        {
            using var five = await StartAsync(5);
            var write = await MeasureWriteAsync(five, RecoveryRow.WriteOnFive);
            await MeasureOutageAsync(five, RecoveryRow.DeadOfFive, RecoveryRow.Hints, write);
        }
    }

    private async Task<RecoveryCluster> StartAsync(int nodes)
    {
        string[] faults = IsSelected(RecoveryRow.DelayedRebuild) || IsSelected(RecoveryRow.DelayedJoin)
            ? ["--enable-chaos"]
            : [];
        string[] settings = [$"--memory={MemoryBudgetMebibytes}MiB", .. faults];
        var data = Path.Combine(folder, $"{nodes}-nodes");
        return new(await ServeBenchmarkHelpers.StartBuildAsync(program, nodes, data, settings), settings);
    }

    private async Task<TimeSpan> MeasureWriteAsync(RecoveryCluster cluster, RecoveryRow row)
    {
        var client = new BatchClient(cluster.Entry.ClientAddress, original with { Prefix = "warm-up" });
        var indexes = Enumerable.Range(0, client.BatchSize * Workload.Batches.Connections).ToList();
        for (var watch = Stopwatch.StartNew(); watch.Elapsed < WarmUp;)
        {
            await client.PutAsync(indexes);
        }

        await cluster.SettleAsync();
        var time = await WriteAsync(cluster);
        Report(cluster, row, 1, $"{time.TotalSeconds:0.0} s, {original.Count / time.TotalSeconds:N0} keys/s");
        await cluster.SettleAsync();
        return time;
    }

    private async Task MeasureOutageAsync(RecoveryCluster cluster, RecoveryRow dead, RecoveryRow back, TimeSpan write)
    {
        if (!IsSelected(dead) && !IsSelected(back))
        {
            return;
        }

        // Replacing a value does not cost the same as adding a key, so the first write is no baseline for a second.
        TimeSpan? healthy = IsSelected(dead) ? await WriteAsync(cluster) : null;
        await cluster.SettleAsync();
        await cluster.Failing.KillAsync();
        var degraded = await WriteAsync(cluster);
        if (healthy is { } baseline)
        {
            var times = $"{degraded.TotalSeconds:0.0} s, healthy {baseline.TotalSeconds:0.0} s";
            Report(cluster, dead, baseline / degraded, times);
        }

        // The later rows need the node too.
        if (IsSelected(back) || (dead == RecoveryRow.DeadOfThree && RecoveryRow.OnThreeNodes.Count(IsSelected) > 1))
        {
            var run = await RecoverAsync(cluster, cluster.Failing, back);
            Report(cluster, back, run.Time / write, $"{run}");
        }
    }

    private async Task MeasureRebuildsAsync(RecoveryCluster cluster, TimeSpan write)
    {
        if (!IsSelected(RecoveryRow.Rebuild))
        {
            return;
        }

        await cluster.LoseDiskAsync();
        var run = await RecoverAsync(cluster, cluster.Failing, RecoveryRow.Rebuild);
        Report(cluster, RecoveryRow.Rebuild, run.Time / write, $"{run}");
        if (IsSelected(RecoveryRow.DelayedRebuild))
        {
            await cluster.LoseDiskAsync();
            await MeasureDelayedAsync(cluster, cluster.Failing, RecoveryRow.DelayedRebuild, run);
        }
    }

    private async Task MeasureJoinsAsync(RecoveryCluster cluster, TimeSpan write)
    {
        if (!IsSelected(RecoveryRow.Join))
        {
            return;
        }

        var run = await RecoverAsync(cluster, cluster.AddNode(), RecoveryRow.Join);
        Report(cluster, RecoveryRow.Join, run.Time / write, $"{run}");
        if (IsSelected(RecoveryRow.DelayedJoin))
        {
            await MeasureDelayedAsync(cluster, cluster.AddNode(), RecoveryRow.DelayedJoin, run);
        }
    }

    private async Task MeasureDelayedAsync(RecoveryCluster cluster, RealNode node, RecoveryRow row, TimedRun baseline)
    {
        var endDelayAsync = await cluster.DelayLinksAsync(node);
        var run = await RecoverAsync(cluster, node, row);
        await endDelayAsync();
        Report(cluster, row, baseline.KeysPerSecond / run.KeysPerSecond, $"{run}");
    }

    private async Task MeasureClientsAsync(RecoveryCluster cluster)
    {
        if (!IsSelected(RecoveryRow.QuarterLoad) && !IsSelected(RecoveryRow.Saturation))
        {
            return;
        }

        var port = cluster.Entry.ClientAddress.Port;
        await new LoadGenerator(port, LoadRequests.BuildPut).PreloadAsync(LoadRequests.HotKeys.Count);
        var load = new LoadGenerator(
            port, number => (number % 2 == 0 ? LoadRequests.BuildPut : LoadRequests.BuildGet)(number / 2));
        await load.RunAsync(WarmUp);
        var peak = (await load.RunAsync(ReferenceDuration)).Throughput;
        if (IsSelected(RecoveryRow.QuarterLoad))
        {
            var healthy = await load.RunAsync(ReferenceDuration, peak / 4);
            await cluster.LoseDiskAsync();
            var (run, during) = await RebuildUnderLoadAsync(RecoveryRow.QuarterLoad, peak / 4);
            var ratio = during.GetLatencyMilliseconds(0.99) / healthy.GetLatencyMilliseconds(0.99);
            var details = $"{during.Describe()}; healthy {healthy.Describe()}; rebuild {run}";
            report(new(RecoveryRow.QuarterLoad, ratio, details, cluster.GetPeakBytes()) { Failed = during.Failed });
        }

        if (IsSelected(RecoveryRow.Saturation))
        {
            await cluster.LoseDiskAsync();
            var down = await load.RunAsync(ReferenceDuration);
            var (run, during) = await RebuildUnderLoadAsync(RecoveryRow.Saturation, perSecond: null);
            Report(
                cluster, RecoveryRow.Saturation, during.Throughput / down.Throughput,
                $"{during.Describe()}; node down {down.Throughput:N0}/s; healthy {peak:N0}/s; rebuild {run}");
        }

        async Task<(TimedRun, LoadRoundResult)> RebuildUnderLoadAsync(RecoveryRow row, double? perSecond)
        {
            Task<LoadRoundResult>? requests = null;
            var timed = await RecoverAsync(
                cluster, cluster.Failing, row, until => requests = load.RunAsync(MaxLoadDuration, perSecond, until));
            return (timed, await requests!);
        }
    }

    // Each write has new values, so that the check can tell them from those that a node already had.
    private async Task<TimeSpan> WriteAsync(RecoveryCluster cluster)
    {
        _generation++;
        var watch = Stopwatch.StartNew();
        await new BatchClient(cluster.Entry.ClientAddress, Data).PutAsync(original.Indexes);
        return watch.Elapsed;
    }

    /// <summary>Starts a node, times its recovery from the moment that it is ready, and checks its keys.</summary>
    /// <param name="sendLoadAsync">Sends requests until the task that it is given has finished.</param>
    private async Task<TimedRun> RecoverAsync(
        RecoveryCluster cluster, RealNode node, RecoveryRow row, Func<Task, Task>? sendLoadAsync = null)
    {
        try
        {
            await node.StartAsync();
            var (watch, cpuBefore) = (Stopwatch.StartNew(), cluster.GetCpuTime());
            var recovery = RecoveryCluster.WaitUntilRecoveredAsync(node);
            var load = sendLoadAsync?.Invoke(recovery) ?? Task.CompletedTask;
            await recovery;
            var (time, cpu) = (watch.Elapsed, cluster.GetCpuTime() - cpuBefore);
            await load;
            return new TimedRun(time, cpu, await RecoveredKeys.RequireAsync(Data, node));
        }
        catch (Exception error) when (error is InvalidOperationException or HttpRequestException or IOException
            or TaskCanceledException or BackupRefusedException)
        {
            throw new InvalidOperationException(
                $"'{row.Label}' failed for {original}. {error.Message}\n{node.RecentOutput}", error);
        }
    }

    private void Report(RecoveryCluster cluster, RecoveryRow row, double ratio, string details) =>
        report(new RecoveryResult(row, ratio, details, cluster.GetPeakBytes()));

    private bool IsSelected(RecoveryRow row) => Rows.Any(one => one == row || one.Requires == row);

    /// <summary>A recovery's duration, the CPU time of all nodes in it, and the recovered node's keys.</summary>
    private sealed record TimedRun(TimeSpan Time, TimeSpan CpuTime, int Keys)
    {
        public double KeysPerSecond => Keys / Time.TotalSeconds;

        public override string ToString() =>
            $"{Time.TotalSeconds:0.0} s for {Keys:N0} keys, {CpuTime / Time:0.0} cores";
    }
}
