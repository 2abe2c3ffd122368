using System.Diagnostics;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Benchmarks;

/// <summary>
/// Measures how much faster than real time one core simulates 100 nodes with all background tasks enabled, at 10,000
/// operations per simulated second.
/// </summary>
internal static class ScaleBenchmark
{
    private const int SecondsPerRound = 5;

    public static void Run(BenchmarkReport report)
    {
        using var run = new SimulationRun(CreateHundredNodeScenario(), new MemoryStoreFactory(), new RunOptions { IsTracing = false });
        var watch = Stopwatch.StartNew();
        report.WriteRow("100 nodes, 10,000 operations/s, full protocol", Measurement.Measure(() =>
        {
            var before = run.Workload.Reads + run.Workload.Writes;
            run.RunUntil(run.Now + TimeSpan.FromSeconds(SecondsPerRound));
            return run.Workload.Reads + run.Workload.Writes - before;
        }), ">= 10,000/s: faster than real time");
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"{Environment.NewLine}Simulated {run.Now.SinceStart.TotalSeconds:0} s in {watch.Elapsed.TotalSeconds:0.0} s of real time."));
    }

    private static Scenario CreateHundredNodeScenario() => new()
    {
        Name = "hundred nodes",
        Seed = 42,
        Members = [.. Enumerable.Range(1, 100).Select(number => new RingMember(new NodeId($"node-{number}")))],
        Node = NodeOptions.AllFeatures,
        Workload = new WorkloadOptions
        {
            Clients = 64,
            OperationsPerSecond = 10_000,
            Keys = [.. Enumerable.Range(0, 10_000).Select(number => Key.Of($"key-{number}"))],
            GetShare = 0.5,
            DeleteShare = 0.02,
        },
    };
}
