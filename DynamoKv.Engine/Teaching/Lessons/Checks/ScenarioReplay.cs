using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Replays a scenario with in-memory stores.</summary>
internal static class ScenarioReplay
{
    /// <summary>
    /// Runs a scenario up to the given time. Manual actions are replayed by time, because step numbers change with the
    /// settings.
    /// </summary>
    public static ScenarioRunner RunUntil(ScenarioFile file, Instant until, LessonWorkLimit? work = null)
    {
        var timed = file with { ManualActions = [.. file.ManualActions.Select(line => line with { AfterStep = null })] };
        var runner = new ScenarioRunner(timed, timed.Seed, new MemoryStoreFactory());
        try
        {
            LessonWorkLimit.RunUntil(runner.Run, until, work);
            return runner;
        }
        catch (OperationCanceledException)
        {
            runner.Dispose();
            throw;
        }
    }
}
