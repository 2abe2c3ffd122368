using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Comparisons;

/// <summary>One of two compared runs, with its metrics, client history and verdicts so far.</summary>
/// <param name="LastAnalyzedEvent">The last event that the metrics include.</param>
/// <param name="IsTruncated">True if the run has later events that the metrics do not include.</param>
internal sealed record RunComparisonSide(
    IClusterSession Session, RunMetrics Metrics, History History, ImmutableArray<AssertionVerdict> Verdicts, long LastAnalyzedEvent, bool IsTruncated)
{
    /// <summary>The maximum number of events that are read to compute the metrics.</summary>
    public const int MaxEvents = 300_000;

    private const int ReadBatchSize = 1_000;

    /// <summary>The run's plot data, captured when the run was loaded.</summary>
    public PlottedRun PlotData { get; } = new(Session.Name, History, Session.Now.SinceStart, Session.FaultWindows);

    public ComparedRun ComparisonInput => new(ReadEvents(Session, Session.LastEvent), Metrics, Verdicts);

    internal static async Task<RunComparisonSide> LoadAsync(IClusterSession session, TimeSlicer timeSlicer, CancellationToken cancellation)
    {
        var verdicts = await session.CheckAssertionsAsync(null, cancellation);
        var last = session.LastEvent;
        var through = Math.Min(last, session.FirstEvent - 1 + MaxEvents);

        // Only the outcome has the requests that found no running node.
        if (through == last && session.EvaluateOutcome() is { } outcome)
        {
            var metrics = RunMetrics.Of(outcome.History);
            return new RunComparisonSide(session, metrics, outcome.History, verdicts, last, IsTruncated: false);
        }

        var reader = new HistoryReader(session.Scenario is { } file
            ? RunEvidence.GetHistoryReaderOptions(file)
            : new HistoryReaderOptions { Mode = session.Options.VersionMode });
        foreach (var entry in ReadEvents(session, through))
        {
            reader.Take(entry);
            await timeSlicer.YieldIfDueAsync(cancellation);
        }

        var history = reader.ToHistory();
        return new RunComparisonSide(session, RunMetrics.Of(history), history, verdicts, through, through < last);
    }

    private static IEnumerable<LogEntry> ReadEvents(IClusterLog session, long through)
    {
        for (var from = session.FirstEvent; from <= through; from += ReadBatchSize)
        {
            foreach (var entry in session.ReadLog(from, (int)Math.Min(ReadBatchSize, through - from + 1)))
            {
                yield return entry;
            }
        }
    }
}
