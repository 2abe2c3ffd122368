using DynamoKv.Engine.Experiments.Plans;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>Executes an experiment's runs in parallel on low-priority threads, so pages stay responsive.</summary>
internal static class ExperimentPartRunner
{
    /// <param name="onPartCompleted">Called with each part and its result on the worker thread.</param>
    public static Task RunAsync(
        IExperiment experiment, IReadOnlyList<ExperimentPart> parts, int parallelism,
        Action<ExperimentPart, string> onPartCompleted, CancellationToken cancellation) =>
        RunAsync(experiment.Run, parts, parallelism, onPartCompleted, cancellation);

    /// <param name="runPart">Runs one part, as <see cref="IExperiment.Run"/> does.</param>
    public static async Task RunAsync(
        Func<ExperimentPart, CancellationToken, string> runPart, IReadOnlyList<ExperimentPart> parts, int parallelism,
        Action<ExperimentPart, string> onPartCompleted, CancellationToken cancellation)
    {
        using var linkedCancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var next = -1;
        await Task.WhenAll(Enumerable.Range(0, Math.Min(parallelism, parts.Count)).Select(_ => RunOnLowPriorityThread(RunWorker)));
        cancellation.ThrowIfCancellationRequested();

        void RunWorker()
        {
            while (!linkedCancellation.IsCancellationRequested && Interlocked.Increment(ref next) is var index && index < parts.Count)
            {
                try
                {
                    onPartCompleted(parts[index], runPart(parts[index], linkedCancellation.Token));
                }
                catch
                {
                    linkedCancellation.Cancel(); // Stop the other workers; the first failure is rethrown.
                    throw;
                }
            }
        }
    }

    private static Task RunOnLowPriorityThread(Action work)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        LowPriorityThread.Start("experiment", () =>
        {
            try
            {
                work();
                done.SetResult();
            }
            catch (OperationCanceledException)
            {
                done.SetResult();
            }
            catch (Exception exception)
            {
                done.SetException(exception);
            }
        });
        return done.Task;
    }
}
