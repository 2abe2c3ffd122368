using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Comparisons;

/// <summary>A comparison of two open runs: where their logs diverge, and their metrics and verdicts.</summary>
internal sealed record SessionComparison(RunComparisonSide First, RunComparisonSide Second, RunComparison Result)
{
    private const int EventsBeforeDivergence = 4;
    private const int EventsAfterDivergence = 6;

    public ImmutableArray<RunComparisonSide> Sides => [First, Second];

    /// <summary>The number of the first event that differs, or null if the compared events are identical.</summary>
    public long? FirstDivergentEvent => Result.Left is null && Result.Right is null ? null : Result.SharedEvents + 1;

    /// <summary>The first operation whose response differs between the runs, or null if there is none.</summary>
    public ClientDifference? FirstClientDifference { get; } = ClientDifference.Of(First.History, Second.History);

    /// <summary>The number of operations that can be paired across the two runs by client and position.</summary>
    public int ComparableOperationCount
    {
        get
        {
            var others = Second.History.Rows.ToLookup(row => row.Process);
            return First.History.Rows.GroupBy(row => row.Process).Sum(own => Math.Min(own.Count(), others[own.Key].Count()));
        }
    }

    /// <summary>The shorter run, which determines where the plots end, or null if neither plot is truncated.</summary>
    public RunComparisonSide? ShorterRun => ComparisonPlots.Until(First.PlotData, Second.PlotData) is var end && Sides.Any(side => side.PlotData.Ran > end)
        ? Sides.First(side => side.PlotData.Ran == end)
        : null;

    /// <summary>Compares two runs on the thread pool, which takes about as long as reading both logs.</summary>
    public static Task<SessionComparison> CompareAsync(IClusterSession first, IClusterSession second, CancellationToken cancellation) => Task.Run(
        async () =>
        {
            var timeSlicer = new TimeSlicer();
            var (one, other) = (await RunComparisonSide.LoadAsync(first, timeSlicer, cancellation), await RunComparisonSide.LoadAsync(second, timeSlicer, cancellation));
            using var walk = new ComparisonWalk(one.ComparisonInput, other.ComparisonInput);
            while (walk.GoOn())
            {
                await timeSlicer.YieldIfDueAsync(cancellation);
            }

            return new SessionComparison(one, other, walk.Result!);
        },
        cancellation);

    /// <summary>Returns a run's events around the divergence, or an empty array if there is none.</summary>
    public ImmutableArray<LogEntry> GetEventsAroundDivergence(RunComparisonSide side)
    {
        if (FirstDivergentEvent is not { } number)
        {
            return [];
        }

        var from = Math.Max(side.Session.FirstEvent, number - EventsBeforeDivergence);
        return [.. side.Session.ReadLog(from, (int)(number - from) + EventsAfterDivergence)];
    }
}
