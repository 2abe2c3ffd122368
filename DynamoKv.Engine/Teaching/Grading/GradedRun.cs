using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Hunting.Shrinking;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Grading;

/// <summary>A run of a scenario that may contain untrusted moves.</summary>
/// <param name="Outcome">The verdicts, or null if the run was stopped at a limit.</param>
/// <param name="ExceededLimit">The reason that the run was stopped, or null if it finished.</param>
internal sealed record GradedRun(
    ScenarioFile Scenario, RunOutcome? Outcome, string? ExceededLimit, ImmutableArray<NodeId> Nodes,
    IReadOnlyList<LogEntry> Log)
{
    private const int FramesPerMove = 60;

    /// <summary>The manual actions that ran. Others did not apply, such as a request to a node that was down.</summary>
    public IReadOnlyList<ManualAction> Performed { get; init; } = [];

    /// <summary>The larger of the number of steps and the number of log entries.</summary>
    public long Events => Math.Max(Outcome?.Steps ?? 0, Log.Count);

    /// <summary>Runs a valid scenario on the calling thread, and checks its assertions.</summary>
    public static GradedRun Simulate(ScenarioFile file, int maxEvents, CancellationToken cancellationToken)
    {
        var options = new RunOptions { MaxLogEntries = maxEvents, MaxWaitingEvents = maxEvents };
        var graded = file with { TriesChangesOnce = true };
        using var runner = new ScenarioRunner(graded, file.Seed, new MemoryStoreFactory(), options);
        var run = runner.Run;
        var replay = new BoundedReplay(run, maxEvents);
        var limit = replay.Repeat(() => run.RunUntil(runner.End, maxSteps: 1) > 0, cancellationToken);
        var judging = limit is null ? runner.BeginEvaluation() : null;
        limit ??= replay.Repeat(judging!.Step, cancellationToken);
        return new GradedRun(file, limit is null ? judging!.Outcome : null, limit, run.Nodes, run.Log)
        {
            Performed = [.. run.Interventions.Select(done => done.ToHand())],
        };
    }

    /// <summary>
    /// Renders the replay page. A run with more than <paramref name="maxFrames"/> events is reduced to its start, its
    /// verdicts and its last moves, which are the ones that reach the goal. A stopped run shows only its start.
    /// </summary>
    public string RenderReplay(string summary, int maxFrames)
    {
        if (Outcome is null)
        {
            return ReplayHtmlRenderer.RenderUnfinished(
                $"{Scenario.Name} (stopped at a limit)", summary, Nodes,
                ReplayTimeline.FromLog(Nodes, Log, [], maxFrames));
        }

        var requests = ScenarioSize.CountOperations(Scenario) is null ? [] : Outcome.History.Rows;
        var lastMoves = Outcome.Faults.Select(fault => fault.Line).Concat(requests.Select(row => row.EndLine))
            .Order().TakeLast(maxFrames / FramesPerMove);
        var timeline = ReplayTimeline.FromLog(
            Nodes, Log, Outcome.Verdicts.SelectMany(verdict => verdict.Lines).Concat(lastMoves), maxFrames);
        var record = RunRecord.FromOutcome(Scenario.Name, "", Outcome);
        return ReplayHtmlRenderer.Render(record, summary, Nodes, Log, Outcome, timeline);
    }
}
