using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving.Bulk;
using DynamoKv.Benchmarks.Serving.Overload;
using DynamoKv.Benchmarks.Serving.Recovery;
using DynamoKv.Benchmarks.Serving.Scaling;
using DynamoKv.Benchmarks.Serving.Soak;
using DynamoKv.Web.RealRuns.Processes;
using static DynamoKv.Benchmarks.Serving.ServeBenchmarkHelpers;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>Implements "serve [parts] [options]", which benchmarks real nodes against baselines.</summary>
internal static class ServeCommand
{
    /// <summary>
    /// The throughput goals for in-memory batches, as ratios to plain Kestrel so that they apply to any machine. They
    /// were set on a machine where Kestrel handled 35,000 puts per second.
    /// </summary>
    private static readonly RatioGoal InMemoryBatchGoal = new(300_000 / 35_000.0, 100_000 / 35_000.0);

    /// <summary>The throughput goals for durable batches, as ratios to plain Kestrel.</summary>
    private static readonly RatioGoal DurableBatchGoal = new(150_000 / 35_000.0, 50_000 / 35_000.0);

    /// <summary>
    /// Returns 0 on success, 1 if a server fails or a result is below its minimum, or 2 for invalid arguments.
    /// </summary>
    public static async Task<int> RunAsync(string[] arguments)
    {
        if (arguments.Contains("--help"))
        {
            var help = arguments.Contains(RecoveryBenchmark.Name) ? RecoveryBenchmark.Help : ServeOptions.Usage;
            await Console.Out.WriteLineAsync(help);
            return 0;
        }

        ServeOptions options;
        try
        {
            options = ServeOptions.Parse(arguments[1..]);
        }
        catch (FormatException error)
        {
            await Console.Error.WriteLineAsync($"{error.Message}\n\n{ServeOptions.Usage}");
            return 2;
        }

        var programs = (options.Baselines ?? []).Append(options.Build).OfType<string>();
        if (programs.Select(Baselines.FindProblem).OfType<string>().ToList() is [_, ..] problems)
        {
            await Console.Error.WriteLineAsync(string.Join('\n', problems));
            return 2;
        }

        if (options.ChartPath is { } chart && !Directory.Exists(Path.GetDirectoryName(Path.GetFullPath(chart))))
        {
            await Console.Error.WriteLineAsync($"The folder of the chart '{chart}' does not exist. Create it first.");
            return 2;
        }

        try
        {
            var run = options.Parts is [ServeOptions.SoakPart]
                ? SoakBenchmark.RunAsync(Console.Out, options.SoakMinutes)
                : RunPartsAsync(options);
            return await run ? 0 : 1;
        }
        catch (Exception error) when (error is InvalidOperationException or HttpRequestException)
        {
            await Console.Error.WriteLineAsync(error.Message);
            return 1;
        }
    }

    private static async Task<bool> RunPartsAsync(ServeOptions options)
    {
        // Warm-ups are reported on standard error, because they would interrupt the tables.
        var warmUp = new ClusterWarmUp(Console.Error, options.WarmUp);
        var table = new ComparisonTable(Console.Out, options.Rounds, options.RoundDuration, warmUp);
        table.WriteIntroduction(options.HasRounds);
        var folder = Directory.CreateTempSubdirectory("dynamokv-serve-");
        try
        {
            foreach (var part in options.Parts)
            {
                await (part switch
                {
                    "large" => new LargeStoreBenchmark(Console.Out, options, warmUp).RunAsync(folder.FullName),
                    "expiry" => ExpiryBenchmark.RunAsync(Console.Out, options, warmUp, folder.FullName),
                    "memory" => MeasureInMemoryAsync(table, folder.FullName),
                    "durable" => MeasureDurableAsync(table, folder.FullName),
                    "batch" => MeasureBatchAsync(table, folder.FullName),
                    "trouble" => ReplicaFailureBenchmark.RunAsync(table, options, folder.FullName),
                    "latency" => LinkLatencyBenchmark.RunAsync(table, options, folder.FullName),
                    "overload" => new OverloadBenchmark(Console.Out, options, warmUp).RunAsync(table, folder.FullName),
                    ScalingBenchmark.Name =>
                        new ScalingBenchmark(Console.Out, options, warmUp).RunAsync(folder.FullName),
                    "values" => LargeValueBenchmark.RunAsync(table, folder.FullName),
                    "forms" => RequestFormBenchmark.RunAsync(table, folder.FullName),
                    BulkBenchmark.Name => BulkBenchmark.RunAsync(table, options, folder.FullName),
                    RecoveryBenchmark.Name => RecoveryBenchmark.RunAsync(table, options, folder.FullName),
                    "pinned" => CpuScalingBenchmark.RunAsync(table, folder.FullName),
                    "tail" => LatencyBreakdownBenchmark.RunAsync(warmUp, folder.FullName),
                    _ => NodeFootprintBenchmark.RunAsync(table, options, warmUp, folder.FullName),
                });
            }
        }
        finally
        {
            folder.Delete(recursive: true);
        }

        return table.WriteSummary();
    }

    private static async Task MeasureInMemoryAsync(ComparisonTable table, string folder)
    {
        using var three = await StartClusterAsync(3, folder, "memory-three", InMemorySettings);
        using var one = await StartClusterAsync(1, folder, "memory-one", [.. InMemorySettings, .. SingleReplicaSettings]);
        var baselinePort = FreePorts.FindConsecutive(1)[0];
        using var server = await BaselineProcess.StartKestrelAsync(baselinePort);
        await Task.WhenAll(PreloadAsync(three), PreloadAsync(one));
        var singleNodePuts = CreatePutSubject("one", one);
        await table.MeasureRowAsync("in memory: put on 3 nodes vs. 1 node", CreatePutSubject("three", three), singleNodePuts, new RatioGoal(0.60, 0.45));
        await table.MeasureRowAsync(
            "in memory: put on 1 node vs. bare Kestrel", singleNodePuts,
            CreateSubject("bare", baselinePort, LoadRequests.BuildPut), new RatioGoal(0.9, 0.6));
        await table.MeasureRowAsync("in memory: get with R=2 on 3 nodes vs. 1 node", CreateGetSubject("three", three), CreateGetSubject("one", one), new RatioGoal(0.70, 0.5));
        await MeasureHalfLoadLatencyAsync(table, "in memory", three, baselinePort, 3);
    }

    private static async Task MeasureDurableAsync(ComparisonTable table, string folder)
    {
        using var three = await StartClusterAsync(3, folder, "durable-three", []);
        using var one = await StartClusterAsync(1, folder, "durable-one", SingleReplicaSettings);
        await table.MeasureRowAsync("durable: put on 3 nodes vs. 1 node", CreatePutSubject("three", three), CreatePutSubject("one", one), new RatioGoal(0.60, 0.4));
        var baselinePort = FreePorts.FindConsecutive(1)[0];
        using var server = await BaselineProcess.StartKestrelAsync(baselinePort);
        await MeasureHalfLoadLatencyAsync(table, "durable", three, baselinePort, 10);
    }

    private static async Task MeasureHalfLoadLatencyAsync(ComparisonTable table, string kind, RealCluster cluster, int baselinePort, double milliseconds)
    {
        var full = await CreatePutSubject("three", cluster).RunRoundAsync(TimeSpan.FromSeconds(3));
        await table.MeasureTailLatencyAsync(
            $"{kind}: p99 put latency at half load",
            CreateRateLimitedSubject("three", cluster.Nodes, GetFirstNodePort(cluster)),
            CreateRateLimitedSubject("bare", [], baselinePort), milliseconds);

        BenchmarkSubject CreateRateLimitedSubject(string name, IReadOnlyList<RealNode> nodes, int port)
        {
            var load = new LoadGenerator(port, LoadRequests.BuildPut)
            {
                RampUpDuration = TimeSpan.FromMilliseconds(200),
            };
            return new BenchmarkSubject(name, nodes, length => load.RunAsync(length, full.Throughput / 2));
        }
    }

    private static async Task MeasureBatchAsync(ComparisonTable table, string folder)
    {
        var baselinePort = FreePorts.FindConsecutive(1)[0];
        using var server = await BaselineProcess.StartKestrelAsync(baselinePort);
        var barePuts = CreateSubject("bare", baselinePort, LoadRequests.BuildPut);
        using (var memory = await StartClusterAsync(3, folder, "batch-memory", InMemorySettings))
        {
            var inMemory = CreateBatchSubject(memory);
            await table.MeasureRowAsync("in memory: batch stream on 3 nodes", inMemory, CreateRateEvaluator(300_000, 100_000), ">= 300,000 keys/s, minimum 100,000");
            await table.MeasureRowAsync("in memory: batch stream (keys/s) vs. bare Kestrel (puts/s)", inMemory, barePuts, InMemoryBatchGoal);
        }

        using var durable = await StartClusterAsync(3, folder, "batch-durable", []);
        var synced = CreateBatchSubject(durable);
        await table.MeasureRowAsync("durable: batch stream on 3 nodes", synced, CreateRateEvaluator(150_000, 50_000), ">= 150,000 keys/s, minimum 50,000");
        await table.MeasureRowAsync("durable: batch stream (keys/s) vs. bare Kestrel (puts/s)", synced, barePuts, DurableBatchGoal);
    }
}
