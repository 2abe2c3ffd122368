using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Lessons;

/// <summary>
/// Counts the events that all runs of one lesson test simulate. Its methods throw
/// <see cref="OperationCanceledException"/> when the limit is exceeded or the test is canceled. Not thread-safe.
/// </summary>
internal sealed class LessonWorkLimit(long maxEvents, CancellationToken cancellation)
{
    private const long StepsPerSlice = 200;

    private long _events;

    public bool IsExceeded => _events > maxEvents;

    /// <summary>Advances a run exactly as <see cref="SimulationRun.RunUntil"/> does, within a limit if there is one.</summary>
    public static void RunUntil(SimulationRun run, Instant until, LessonWorkLimit? work)
    {
        long steps;
        do
        {
            var before = run.Log.Count;
            steps = run.RunUntil(until, StepsPerSlice);
            work?.Add(Math.Max(steps, run.Log.Count - before));
        }
        while (steps == StepsPerSlice);
    }

    public void Add(long events)
    {
        _events += events;
        ThrowIfCanceled();
    }

    public void ThrowIfCanceled()
    {
        cancellation.ThrowIfCancellationRequested();
        if (IsExceeded)
        {
            throw new OperationCanceledException("The lesson's test has reached its limit of events.");
        }
    }
}
