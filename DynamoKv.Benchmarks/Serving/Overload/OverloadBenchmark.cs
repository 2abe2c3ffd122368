using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving.Overload;

/// <summary>
/// Offers durable nodes 1, 3 and 10 times the load that saturates them. Another build runs afterward with the
/// same numbers of connections, and only this build gets verdicts.
/// </summary>
internal sealed class OverloadBenchmark(TextWriter writer, ServeOptions options, ClusterWarmUp warmUp)
{
    // By default, a node closes the connections above 1,000, so their requests would never reach it.
    private const string ConnectionLimit = "--DynamoKv:Limits:MaxConnections=5000";

    private static readonly TimeSpan MaxSearchStep = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxRecovery = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan SideClientInterval = TimeSpan.FromMilliseconds(100);

    private readonly int[] _cpus = CpuAffinity.GetAvailableCpus();
    private readonly Dictionary<(string Workload, int Cores), int> _saturatingConnections = [];

    public static IReadOnlyList<string> WorkloadNames { get; } =
        [.. ClusterLoads.All.Select(load => load.Name), OverloadLedger.Name];

    private int NodeCount => options.OverloadNodes;

    public async Task RunAsync(ComparisonTable table, string folder)
    {
        if (_cpus.Length < 2)
        {
            table.WriteRow("overload", "not measured (requires Linux and at least two cores)");
            return;
        }

        var (curves, ledgers) = await MeasureBuildAsync("this build", RealNode.DefaultAssemblyPath, folder);
        List<OverloadCurve> otherCurves = [];
        foreach (var build in options.OtherBuilds)
        {
            (otherCurves, _) = await MeasureBuildAsync(build, build, folder);
        }

        if (options.ChartPath is { } path)
        {
            await File.WriteAllTextAsync(path, OverloadChart.Render(curves, otherCurves, NodeCount));
        }

        table.StartNewTable();
        curves.ForEach(curve => curve.WriteVerdicts(table));
        foreach (var (cores, report) in ledgers)
        {
            var isMet = report is { IsConsistent: true, Acknowledged: > 0, Refused: > 0 };
            table.WriteRow(
                $"overload, ledger on {OverloadCurve.DescribeCores(cores)}", report.ToString(),
                "some acknowledged and all of them stored, some refused and none of them stored", isMet, isMet);
        }
    }

    private async Task<(List<OverloadCurve> Curves, List<(int Cores, LedgerReport Report)> Ledgers)> MeasureBuildAsync(
        string name, string program, string folder)
    {
        var data = Path.Combine(folder, "overload");
        var (curves, ledgers) = (new List<OverloadCurve>(), new List<(int, LedgerReport)>());
        try
        {
            // The nodes inherit two cores, so that the size of their thread pools does not depend on the machine.
            CpuAffinity.Pin(Environment.ProcessId, _cpus[..2]);
            using var cluster = await ServeBenchmarkHelpers.StartBuildAsync(program, NodeCount, data, ConnectionLimit);
            foreach (var load in options.Select(ClusterLoads.All, load => load.Name))
            {
                var generator = await WarmUpAsync(cluster, name, load);
                foreach (var cores in options.Cores)
                {
                    Begin(cluster, name, load.Name, cores);
                    curves.Add(await MeasureCurveAsync(cluster, load, generator, cores));
                }
            }

            if (options.Select([OverloadLedger.Name], ledger => ledger).Count > 0)
            {
                await WarmUpAsync(cluster, name, ClusterLoads.Puts);
                foreach (var cores in options.Cores)
                {
                    Begin(cluster, name, OverloadLedger.Name, cores);
                    var report = await new OverloadLedger(cluster, $"ledger-{cores}").RunAsync(options.RoundDuration);
                    writer.WriteLine(report);
                    ledgers.Add((cores, report));
                }
            }
        }
        finally
        {
            CpuAffinity.Pin(Environment.ProcessId, _cpus);
        }

        Directory.Delete(data, recursive: true);
        return (curves, ledgers);
    }

    private async Task<ClusterLoadGenerator> WarmUpAsync(RealCluster cluster, string build, ClusterLoad load)
    {
        Pin(cluster, cores: 2);
        await (load == ClusterLoads.Batches ? ClusterLoads.Gets : load).PrepareAsync(cluster); // For the side client.
        var generator = new ClusterLoadGenerator(cluster, load);
        await warmUp.RunAsync(
            build, load.Name, cluster.Nodes,
            duration => RunAsync(cluster, load, generator, load.InitialConnections, duration));
        return generator;
    }

    private void Begin(RealCluster cluster, string build, string workload, int cores)
    {
        Pin(cluster, cores);
        writer.WriteLine();
        writer.WriteLine($"{build}: {workload}, {NodeCount} durable nodes on {OverloadCurve.DescribeCores(cores)}");
    }

    // On two cores, the generator shares them with the nodes. On one core, it has the other to itself.
    private void Pin(RealCluster cluster, int cores)
    {
        CpuAffinity.Pin(Environment.ProcessId, cores == 1 ? _cpus[1..2] : _cpus[..2]);
        foreach (var node in cluster.Nodes)
        {
            CpuAffinity.Pin(node.ProcessId, _cpus[..cores]);
        }
    }

    private async Task<OverloadCurve> MeasureCurveAsync(
        RealCluster cluster, ClusterLoad load, ClusterLoadGenerator generator, int cores)
    {
        await ClusterMetrics.WaitForHandoffAsync(cluster, MaxRecovery); // The previous overload may have left hints.
        if (!_saturatingConnections.TryGetValue((load.Name, cores), out var saturating))
        {
            saturating = options.Connections ?? await SearchAsync(load, generator);
            _saturatingConnections[(load.Name, cores)] = saturating;
        }

        var isAtLimit = options.Connections is null && 2 * saturating > SaturationSearch.MaxConnections;
        writer.WriteLine($"1x is {saturating:N0} connections{(isAtLimit ? ", the limit of the search" : "")}.");
        var samples = new List<OverloadCurve.LoadPoint>();
        var before = await ClusterMetrics.WaitForHandoffAsync(cluster, options.RoundDuration);

        // The loads alternate, because the rate also changes as the store grows and flushes.
        foreach (var multiple in Enumerable.Repeat(OverloadCurve.Multiples, options.Rounds).SelectMany(all => all))
        {
            var connections = multiple * saturating;
            var (result, side) = await RunAsync(cluster, load, generator, connections, options.RoundDuration);
            var after = await ClusterMetrics.WaitForHandoffAsync(cluster, options.RoundDuration);
            samples.Add(new(
                multiple, connections, result, side, [after.Since(before)], after[ClusterMetrics.PendingHints]));
            before = after;
        }

        var points = samples.GroupBy(sample => sample.Multiple)
            .Select(same => same.Aggregate((sum, next) => sum.Add(next))).ToList();
        var curve = new OverloadCurve(load.Name, cores, points);
        writer.WriteLine();
        writer.WriteLine(OverloadCurve.TableHeader);
        points.ForEach(point => writer.WriteLine(curve.FormatRow(point)));
        return curve;
    }

    private Task<int> SearchAsync(ClusterLoad load, ClusterLoadGenerator generator) =>
        SaturationSearch.FindAsync(load.InitialConnections, async connections =>
        {
            var step = options.RoundDuration < MaxSearchStep ? options.RoundDuration : MaxSearchStep;
            var rate = (await generator.RunAsync(connections, step)).Throughput;
            writer.WriteLine($"  search: {connections:N0} connections, {rate:N0}/s");
            return rate;
        });

    private static async Task<(ClusterLoadResult Result, ClusterLoadResult? SideClient)> RunAsync(
        RealCluster cluster, ClusterLoad load, ClusterLoadGenerator generator, int connections, TimeSpan duration)
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var running = generator.RunAsync(connections, duration, started.SetResult);
        await Task.WhenAny(started.Task, running);
        var gets = new ClusterLoadGenerator(cluster, ClusterLoads.Gets);
        var side = load == ClusterLoads.Batches ? await gets.RunAtFixedRateAsync(SideClientInterval, running) : null;
        return (await running, side);
    }
}
