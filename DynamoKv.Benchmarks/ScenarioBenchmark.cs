using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Benchmarks;

/// <summary>Measures a 60-second scenario on five in-memory nodes at 200 operations per second.</summary>
internal static class ScenarioBenchmark
{
    private const int OperationsPerSecond = 200;
    private const int DurationSeconds = 60;

    /// <summary>Measures complete runs, including startup.</summary>
    public static void Run(BenchmarkReport report)
    {
        const string Target = ">= 6,000/s (60 s in less than 2 s)";
        report.WriteRow("60 s scenario, 200 operations/s, no event log", Measurement.Measure(() => RunScenario(BaselineScenario, isTracing: false)), Target);
        report.WriteRow("60 s scenario, 200 operations/s, with event log", Measurement.Measure(() => RunScenario(BaselineScenario, isTracing: true)), Target);
        report.WriteRow(
            "60 s scenario with background tasks, message latencies and faults, with event log",
            Measurement.Measure(() => RunScenario(FaultScenario, isTracing: true)), Target);
    }

    private static long RunScenario(Scenario scenario, bool isTracing)
    {
        using var run = new SimulationRun(scenario, new MemoryStoreFactory(), new RunOptions { IsTracing = isTracing, MaxLogEntries = 5_000_000 });
        run.RunUntil(Instant.After(TimeSpan.FromSeconds(DurationSeconds)));
        return run.StopReason is null ? run.Workload.Asked : throw new InvalidOperationException(run.StopReason);
    }

    private static Scenario BaselineScenario => new()
    {
        Name = "benchmark",
        Seed = 42,
        Members = [.. Enumerable.Range(1, 5).Select(number => new RingMember(new NodeId($"node-{number}")))],
        Clients = new ClientOptions
        {
            Load = new ClientLoad
            {
                Clients = 4,
                Pace = new ClientPace.Open(OperationsPerSecond),
                Keys = KeyChoice.Numbered(100, zipf: 1.1),
                ValueBytes = 64,
            },
        },
    };

    private static Scenario FaultScenario => BaselineScenario with
    {
        Node = new NodeOptions
        {
            Handoff = new HandoffOptions(),
            AntiEntropy = new AntiEntropyOptions { Every = TimeSpan.FromSeconds(10) },
            Gossip = new GossipOptions { Every = TimeSpan.FromSeconds(1), Seeds = [new NodeId("node-1")] },
        },
        Network = new NetworkOptions { Legs = NetworkLegs.All(Latency.Exponential(TimeSpan.FromMilliseconds(2))) },
        Faults =
        [
            new PlannedFault(
                "pauses",
                new FaultStart.Every(Latency.Exponential(TimeSpan.FromSeconds(8)), Instant.Zero, Instant.After(TimeSpan.FromSeconds(50))),
                new PlannedAction.Pause(new NodeSelector.Random(1)),
                TimeSpan.FromSeconds(1)),
            new PlannedFault(
                "hint",
                new FaultStart.On(new EventFilter("hint.stored", Nth: 100)),
                new PlannedAction.Crash(new NodeSelector.OfEvent(), CrashLoss.Unsynced),
                TimeSpan.FromSeconds(2)),
        ],
    };
}
