using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;
using static System.FormattableString;

namespace DynamoKv.Engine.Grading;

/// <summary>A finished run of a scenario that may contain untrusted moves.</summary>
internal sealed record GradedRun(
    ScenarioFile Scenario, RunOutcome Outcome, ImmutableArray<NodeId> Nodes, IReadOnlyList<LogEntry> Log)
{
    // Memory that is allocated bounds memory that is kept. Only very large values reach this limit first.
    private const long BaseAllocation = 256 << 20;
    private const long AllocationPerEvent = 4 << 10;

    private const int StepsPerSlice = 200;
    private const int FramesPerMove = 60;

    /// <summary>The manual actions that ran. Others did not apply, such as a request to a node that was down.</summary>
    public IReadOnlyList<HandAction> Performed { get; init; } = [];

    /// <summary>The larger of the number of steps and the number of log entries.</summary>
    public long Events => Math.Max(Outcome.Steps, Outcome.Lines);

    /// <summary>Runs a valid scenario on the calling thread, and checks its assertions.</summary>
    /// <exception cref="GradingException">The run exceeds its event or memory limit.</exception>
    public static GradedRun Simulate(ScenarioFile file, int maxEvents, CancellationToken cancellationToken)
    {
        var maxAllocation = GC.GetAllocatedBytesForCurrentThread() + BaseAllocation + (maxEvents * AllocationPerEvent);
        var options = new RunOptions { MaxLogEntries = maxEvents, MaxWaitingEvents = maxEvents };
        using var runner = new ScenarioRunner(file, file.Seed, new MemoryStoreFactory(), options);
        var run = runner.Run;
        while (run.RunUntil(runner.End, StepsPerSlice) == StepsPerSlice)
        {
            CheckLimits();
        }

        CheckLimits();
        var judging = runner.BeginJudging();
        while (judging.GoOn())
        {
            CheckLimits();
        }

        return new GradedRun(file, judging.Outcome!, run.Nodes, run.Log)
        {
            Performed = [.. run.Interventions.Select(done => done.ToHand())],
        };

        void CheckLimits()
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (run.StoppedBecause is not null || run.Steps > maxEvents)
            {
                throw new GradingException(Invariant($"The run exceeds the limit of {maxEvents:N0} events."));
            }

            if (GC.GetAllocatedBytesForCurrentThread() > maxAllocation)
            {
                throw new GradingException("The run exceeds the memory limit because its values are too large.");
            }
        }
    }

    /// <summary>
    /// Renders the replay page. A run with more than <paramref name="maxFrames"/> events is reduced to its start, its
    /// verdicts and its last moves, which are the ones that reach the goal.
    /// </summary>
    public string RenderReplay(string summary, int maxFrames)
    {
        var requests = ScenarioSize.CountOperations(Scenario) is null ? [] : Outcome.History.Rows;
        var lastMoves = Outcome.Faults.Select(fault => fault.Line).Concat(requests.Select(row => row.EndLine))
            .Order().TakeLast(maxFrames / FramesPerMove);
        var timeline = ReplayTimeline.FromLog(
            Nodes, Log, Outcome.Verdicts.SelectMany(verdict => verdict.Lines).Concat(lastMoves), maxFrames);
        var record = RunRecord.FromOutcome(Scenario.Name, "", Outcome);
        return ReplayHtmlRenderer.Render(record, summary, Nodes, Log, Outcome, timeline);
    }
}
