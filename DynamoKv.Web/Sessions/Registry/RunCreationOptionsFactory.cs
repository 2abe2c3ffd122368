using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Registry;

/// <summary>Builds the creation options for demo runs and for runs that are replayed before they open.</summary>
internal static class RunCreationOptionsFactory
{
    public static RunCreationOptions ForDefaultRun(SimulationOptions options, ulong seed)
    {
        var file = options.DefaultScenario(seed, options.Quorum, options.NodeCount);
        return new(file, seed)
        {
            Replay = file.Name == CartsScenario.Name ? run => run.RunUntil(CartsScenario.ReadyAt) : null,
        };
    }

    /// <summary>
    /// Returns options that replay an archived run to where it was saved. The replay throws
    /// <see cref="RunReadOnlyException"/> if it behaves differently.
    /// </summary>
    public static RunCreationOptions ForRestore(
        ScenarioFile file, StoredRun stored, RunArchiveService archive, ReplayMonitor? monitor) =>
        new(file, stored.Seed)
        {
            Replay = run => ReplayAndVerify(run, stored, archive, monitor),
            ArchivedRun = stored,
            Privacy = RunPrivacy.Of(stored),
        };

    /// <summary>Returns options that run a scenario for the given number of events, or to its end.</summary>
    public static RunCreationOptions ForReplayToEvent(ScenarioFile file, long events, ReplayMonitor monitor) => new(file, file.Seed)
    {
        Replay = run => RunUntilEvent(run, events, Instant.After(ScenarioRunner.GetDuration(file)), monitor),
        Cancellation = monitor.Cancellation,
    };

    private static void ReplayAndVerify(
        SimulationRun run, StoredRun stored, RunArchiveService archive, ReplayMonitor? monitor)
    {
        run.RunTo(stored.Steps, stored.Now, steps => monitor?.ReportProgress(steps, stored.Steps));
        if (!archive.TryAcceptReplay(stored, run, monitor?.Cancellation ?? CancellationToken.None))
        {
            var cause = stored.Engine == RunArchiveService.EngineVersion
                ? "The replay differs from the original run because the engine or this server's limits have changed."
                : $"This run was created by engine version {stored.Engine} and produces different events when "
                    + $"replayed on this server's engine version, {RunArchiveService.EngineVersion}.";
            throw new RunReadOnlyException($"{cause} The run is available as a read-only recording.");
        }
    }

    private static void RunUntilEvent(SimulationRun run, long events, Instant end, ReplayMonitor monitor)
    {
        while (run.Log.Count < events && run.NextAt <= end && run.Step())
        {
            if (run.Steps % SimulationRun.ProgressInterval == 0)
            {
                monitor.ReportProgress(run.Log.Count, events);
            }
        }

        if (run.Log.Count < events)
        {
            run.RunUntil(end); // No events remain, so this only advances the clock.
        }
    }
}
