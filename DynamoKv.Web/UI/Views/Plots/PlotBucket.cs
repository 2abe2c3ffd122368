using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Projections.Series;

namespace DynamoKv.Web.UI.Views.Plots;

/// <summary>A time interval of a plot and the logical operations that were scheduled in it.</summary>
/// <param name="From">The inclusive start.</param>
/// <param name="Until">The end, which is exclusive except for the last bucket.</param>
internal sealed record PlotBucket(Instant From, Instant Until, ImmutableArray<OperationFact> Operations)
{
    /// <summary>The single requests that started in the interval and reached a node, including retries.</summary>
    public ImmutableArray<OperationFact> Attempts { get; init; } = Operations;

    /// <summary>The midpoint in seconds, where the bucket's data point is drawn.</summary>
    public double MidpointSeconds => (From.SinceStart.TotalSeconds + Until.SinceStart.TotalSeconds) / 2;

    public double DurationSeconds => (Until - From).TotalSeconds;

    public static IReadOnlyList<PlotBucket> Split(RunFacts facts, Instant from, Instant until)
    {
        var bounds = TimelineGrid.GetPlotBounds(from.Microseconds, until.Microseconds);
        var operations = facts.LogicalOperations.ToLookup(fact => FindBucket(fact.EnteredAt));
        var attempts = facts.Operations.ToLookup(fact => FindBucket(fact.StartedAt));
        return [.. bounds.Skip(1).Select((end, index) =>
            new PlotBucket(new Instant(bounds[index]), new Instant(end), [.. operations[index]])
            {
                Attempts = [.. attempts[index]],
            })];

        int FindBucket(Instant time)
        {
            var found = Array.BinarySearch(bounds, time.Microseconds);
            return time == until ? found - 1 : found >= 0 ? found : ~found - 1;
        }
    }

    /// <summary>Measures consecutive buckets. Operations in progress have no outcome yet, and are left out.</summary>
    internal static ImmutableArray<RunSlice> Record(IReadOnlyList<PlotBucket> buckets)
    {
        var ended = buckets.SelectMany(bucket => bucket.Operations).Where(fact => fact.State != OperationState.Running);
        var reads = buckets.SelectMany(GetCheckedReads).Select(read => (read.StartedAt, read.IsStale == true));
        var bounds = buckets.Take(1).Select(bucket => bucket.From).Concat(buckets.Select(bucket => bucket.Until));
        return TimelineRecorder.RecordIntervals(
            ended.Select(fact => fact.ToMeasured()), reads, [.. bounds.Select(time => time.Microseconds)]);
    }

    /// <summary>Returns the reads that were checked for staleness and whose response reached the client.</summary>
    internal static OperationFact[] GetCheckedReads(PlotBucket bucket) =>
        [.. bucket.Attempts.Where(fact => fact.IsStale is not null && fact.Attempt is not { Succeeded: null })];
}
