using System.Diagnostics;
using DynamoKv.Web.Sessions.Contracts;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Wasm;

/// <summary>Fast-forwards a run to a given event in time slices, so that the page can show progress.</summary>
internal static class RunFastForwarder
{
    /// <summary>The number of final events that are simulated one step at a time to avoid overshooting.</summary>
    private const long SingleStepThreshold = 200;

    // The minimum step is small because many events can occur at the start of a run.
    private static readonly TimeSpan MinStep = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan MaxStep = TimeSpan.FromSeconds(1);

    /// <summary>A slower step is followed by a smaller one, to keep the page responsive.</summary>
    private static readonly TimeSpan TargetStepDuration = TimeSpan.FromMilliseconds(10);

    /// <summary>Advances a run until it has the given number of events or stops.</summary>
    public static async Task AdvanceToEventAsync(IClusterRun run, long targetEvent, Action<double> reportProgress)
    {
        var timeSlicer = new TimeSlicer();
        var stepLimit = MinStep;
        while (run.Current.Playback is { HasReachedEnd: false, StopReason: null } playback && playback.LastEvent < targetEvent)
        {
            var remaining = targetEvent - playback.LastEvent;
            if (remaining <= SingleStepThreshold || playback.LastEvent == 0)
            {
                run.Controls!.StepForward();
            }
            else
            {
                var began = Stopwatch.GetTimestamp();
                run.Controls!.AdvanceTo(playback.Now + EstimateStep(playback, remaining, stepLimit));
                stepLimit = Stopwatch.GetElapsedTime(began) < TargetStepDuration ? Min(stepLimit * 2, MaxStep) : Max(stepLimit / 2, MinStep);
            }

            if (timeSlicer.IsSliceExpired)
            {
                reportProgress((double)run.Current.Playback.LastEvent / targetEvent);
                await timeSlicer.YieldIfDueAsync(CancellationToken.None);
            }
        }
    }

    /// <summary>Estimates a step that covers at most half of the remaining events at the rate so far.</summary>
    private static TimeSpan EstimateStep(Playback playback, long remaining, TimeSpan stepLimit) =>
        Max(MinStep, Min(stepLimit, playback.Now.SinceStart * (remaining / 2.0 / playback.LastEvent)));

    private static TimeSpan Min(TimeSpan first, TimeSpan second) => first < second ? first : second;

    private static TimeSpan Max(TimeSpan first, TimeSpan second) => first > second ? first : second;
}
