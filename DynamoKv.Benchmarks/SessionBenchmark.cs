using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;
using Microsoft.Extensions.Logging.Abstractions;

namespace DynamoKv.Benchmarks;

/// <summary>
/// Measures how fast the demo scenario replays, in events per second, when a page opens a link to an event and when the
/// archive verifies a run.
/// </summary>
internal static class SessionBenchmark
{
    private const long EventCount = 200_000;

    public static void Run(BenchmarkReport report)
    {
        var options = new SimulationOptions { StoresInMemory = true };
        using var stores = new RunStorageManager(options);
        using var runs = new RunRegistry(options, stores, TimeProvider.System, NullLogger<RunRegistry>.Instance);
        report.WriteRow("open a run at event 200,000 in a session: events", Measurement.Measure(() => OpenRun(runs)));
        report.WriteRow("simulate a run to event 200,000 and hash its event log: events", Measurement.Measure(SimulateAndHashLog));
    }

    private static long OpenRun(RunRegistry runs)
    {
        var file = DemoFile.Create(DemoScenario.DefaultSeed, Quorum.Default);
        var session = runs.CreateAtEvent(file, EventCount, new ReplayMonitor(_ => { }, CancellationToken.None));
        var opened = session.Current.Playback.LastEvent;
        runs.Close(session.Name);
        return opened;
    }

    private static long SimulateAndHashLog()
    {
        using var run = new SimulationRun(DemoScenario.Create(), new MemoryStoreFactory());
        while (run.Log.Count < EventCount && run.Step())
        {
        }

        return run.LogHash().Length == 64 ? run.Log.Count : throw new InvalidOperationException("The log has no hash.");
    }
}
