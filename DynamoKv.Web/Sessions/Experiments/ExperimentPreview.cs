using DynamoKv.Engine.Experiments.Sweeps;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>
/// One page's view of an experiment that is being computed. Disposing it cancels the runs that no other page needs.
/// </summary>
internal sealed class ExperimentPreview(PreviewJob job, Action close) : IDisposable
{
    private Action? _close = close;

    /// <summary>The seeds that every cell has finished, or null before the first.</summary>
    public SweepResults? Results => job.Results;

    /// <summary>True if the results have every seed and their baselines.</summary>
    public bool IsComplete => job.IsComplete;

    /// <summary>Why the experiment cannot be completed and what to do, or null. Earlier results remain.</summary>
    public string? Problem => job.Problem;

    public void Dispose() => Interlocked.Exchange(ref _close, null)?.Invoke();
}
