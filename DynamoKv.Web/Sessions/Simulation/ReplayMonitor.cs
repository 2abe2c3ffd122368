namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>Reports progress and supports cancellation while a stored or forked run is re-simulated.</summary>
/// <param name="OnProgress">Receives the completed fraction, from 0 to 1, on the simulating thread.</param>
public sealed record ReplayMonitor(Action<double> OnProgress, CancellationToken Cancellation)
{
    /// <summary>Reports progress, or throws if cancellation was requested.</summary>
    internal void ReportProgress(long steps, long totalSteps)
    {
        Cancellation.ThrowIfCancellationRequested();
        OnProgress((double)steps / totalSteps);
    }
}
