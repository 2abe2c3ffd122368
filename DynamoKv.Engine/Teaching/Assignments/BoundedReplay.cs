using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Assignments;

/// <summary>
/// Bounds the events and the memory that untrusted moves may add to a run. Memory is what the current thread allocates
/// from now on. Only very large values or rings reach that limit before the event limit.
/// </summary>
internal sealed class BoundedReplay(SimulationRun run, int maxEvents)
{
    public const int MaxAddedTokens = 10_000;

    private const long BaseBytes = 256 << 20;
    private const long BytesPerEvent = 4 << 10;

    private readonly long _initialBytes = GC.GetAllocatedBytesForCurrentThread();
    private readonly long _maxSteps = run.Steps + maxEvents;
    private readonly long _maxEntries = run.Log.Count + maxEvents;

    private long MemoryLimit => BaseBytes + (maxEvents * BytesPerEvent);

    /// <summary>Repeats a step until it returns false. Returns the limit that stopped it earlier, or null.</summary>
    public string? Repeat(Func<bool> step, CancellationToken cancellation)
    {
        for (var hasMore = true; hasMore;)
        {
            cancellation.ThrowIfCancellationRequested();
            hasMore = step();
            if (run.StopReason is not null || run.Steps > _maxSteps || run.Log.Count > _maxEntries)
            {
                return FormattableString.Invariant($"The run exceeds the limit of {maxEvents:N0} events.");
            }

            if (GC.GetAllocatedBytesForCurrentThread() - _initialBytes > MemoryLimit)
            {
                return FormattableString.Invariant(
                    $"The run exceeds the memory limit of {MemoryLimit >> 20:N0} MiB. Its values or its ring are too large.");
            }
        }

        return null;
    }

    /// <summary>One step can rebuild the ring many times, so its size must be checked before the run.</summary>
    public static string? FindRingProblem(IEnumerable<ScenarioAction> moves) =>
        moves.Sum(move => (long)RestrictedMoves.CountTokens(move)) > MaxAddedTokens
            ? FormattableString.Invariant($"The moves add more than {MaxAddedTokens:N0} tokens to the ring.")
            : null;
}
