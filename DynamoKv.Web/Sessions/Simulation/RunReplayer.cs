using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>Re-simulates a run up to the point where it is forked.</summary>
internal static class RunReplayer
{
    /// <summary>Replays a run into a new simulation.</summary>
    /// <param name="stores">Empty stores, which the new run takes ownership of.</param>
    /// <param name="timeSlicer">
    /// Yields periodically to other work. If null, the replay runs to completion and reports no progress.
    /// </param>
    public static async Task<SimulationRun> ReplayAsync(RunCopy copy, IStoreFactory stores, ReplayMonitor? monitor, TimeSlicer? timeSlicer)
    {
        var run = copy.Begin(stores);
        try
        {
            foreach (var steps in copy.DoAgain(run))
            {
                if (timeSlicer is { IsSliceExpired: true })
                {
                    monitor?.ReportProgress(steps, copy.Steps);
                    await timeSlicer.YieldIfDueAsync(monitor?.Cancellation ?? CancellationToken.None);
                }
            }

            return run;
        }
        catch
        {
            run.Dispose();
            throw;
        }
    }
}
