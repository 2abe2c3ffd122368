using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.RunRecords.Comparing;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Archive;

namespace DynamoKv.Web.Sessions.Comparisons;

/// <summary>Compares two open runs by their results, because the log of a real run matches no other log.</summary>
internal static class RecordingComparison
{
    /// <summary>Checks the simulated side's assertions and compares the runs, on the thread pool.</summary>
    /// <exception cref="RunStoppedException">A run was closed or is still being restored.</exception>
    public static Task<RunSetComparison> CompareAsync(
        IClusterSession first, IClusterSession second, CancellationToken cancellation) => Task.Run(
        async () =>
        {
            var (left, right) = (await LoadAsync(first, cancellation), await LoadAsync(second, cancellation));
            return left.Name == right.Name
                ? RunSetComparison.Compare(left with { Name = first.Name }, right with { Name = second.Name })
                : RunSetComparison.Compare(left, right);
        },
        cancellation);

    private static async Task<RunSet> LoadAsync(IClusterSession run, CancellationToken cancellation)
    {
        if (RecordedSession.FindRecording(run) is { } recording)
        {
            // A partial history would show a disagreement and an outage that never happened.
            var history = recording.Outcome.History;

            // An open simulation has no cell name. The scenario below already has the values of the recording's cell.
            return new RunSet("real", [recording.Record with { Cell = "" }])
            {
                Scenario = recording.Scenario,
                FindHistory = _ => history.Rows.Length < recording.OperationCount ? null : history,
            };
        }

        await run.CheckAssertionsAsync(null, cancellation); // Unlike the next call, this one can be canceled.
        var outcome = run.EvaluateOutcome()
            ?? throw new RunStoppedException($"Run {run.Name} has no results to compare. Choose another run.");
        return new RunSet("simulated", [CreateRecord(run, outcome)])
        {
            Scenario = run.SaveAsScenario() is { } saved ? run.Scenario! with { ManualActions = saved.ManualActions } : run.Scenario,
            FindHistory = _ => outcome.History,
        };
    }

    private static RunRecord CreateRecord(IClusterSession run, RunOutcome outcome) =>
        RunRecord.FromOutcome(run.Title, "", outcome) with
        {
            StoppedBecause = outcome.StopReason ?? (run.EndTime is { } end && outcome.Ran < end.SinceStart
                ? $"Run {run.Name} has not reached the end of its scenario."
                : null),
            Waits = RunMetrics.WaitsOf(outcome.History),
            Metrics = new RunMetricsRecord([], [], [], [], [], [.. outcome.Faults.Select(ToSweepFault)]),
        };

    private static SweepFault ToSweepFault(FaultWindow fault) =>
        new(fault.What, fault.From.SinceStart.TotalSeconds, fault.Until.SinceStart.TotalSeconds);
}
