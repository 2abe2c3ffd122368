using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Web.UI.Experiments.Page.Impact;

/// <summary>A run and a time window, in microseconds, with a request that a value of the impact table counts.</summary>
internal sealed record HarmExample(ulong Seed, long From, long Until)
{
    /// <summary>Returns null if no request shows the value.</summary>
    public static HarmExample? Find(CellResults cell, ImpactValue value)
    {
        if (value.Harm is Harm.Recovery or Harm.Siblings or Harm.Throughput || value.Size is not > 0)
        {
            return null;
        }

        var examples = cell.Runs.Select(one => value.Harm == Harm.LostWrites
            ? FindLostWrite(one.Seed, one.Run.Impact!)
            : FindRequest(one.Seed, one.Run, value));
        return examples.FirstOrDefault(example => example is not null);
    }

    private static HarmExample? FindLostWrite(ulong seed, RunImpact run) =>
        run.LastLostWriteAt is { } time ? new(seed, time, time + 1) : null;

    private static HarmExample? FindRequest(ulong seed, SweepRun run, ImpactValue value)
    {
        var period = run.Impact!.PlannedPeriods!.FirstOrDefault(one => one.Id == value.Period)?.Slice;
        if (period is null || !Shows(period, value))
        {
            return null;
        }

        // The Lab has to simulate the run up to the window's end, so an early and short window opens sooner.
        var window = run.Timeline!.Intervals
            .FirstOrDefault(one => one.From >= period.From && one.Until <= period.Until && Shows(one, value), period);
        return new(seed, window.From, window.Until);
    }

    private static bool Shows(RunSlice slice, ImpactValue value)
    {
        if (value.Causes is [var main, ..])
        {
            var requests = value.Harm == Harm.FailedWrites ? slice.WriteRequests : slice.ReadRequests;
            return requests[main.Cause] > 0;
        }

        var metric = value.Harm.GetMetric();
        var measured = value.LongestWait is null
            ? metric.Measure(slice)
            : new[] { slice.GetLatencies(metric.IsForWrites), slice.GetFailedWaits(metric.IsForWrites) }
                .Max(waits => waits.GetQuantile(1));
        return value.Harm.IsLatency() ? measured >= 0.9 * value.Value : measured > 0;
    }
}
