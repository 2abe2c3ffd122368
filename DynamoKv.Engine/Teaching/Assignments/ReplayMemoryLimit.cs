using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Assignments;

/// <summary>
/// Bounds the memory of a run with untrusted moves by what the current thread allocates from now on. Only very large
/// values or rings reach this limit before the event limit.
/// </summary>
internal sealed class ReplayMemoryLimit(int maxEvents)
{
    public const string Message = "The run exceeds the memory limit. Its values or its ring are too large.";

    public const int MaxAddedTokens = 10_000;

    private const long BaseBytes = 256 << 20;
    private const long BytesPerEvent = 4 << 10;

    private readonly long _end = GC.GetAllocatedBytesForCurrentThread() + BaseBytes + (maxEvents * BytesPerEvent);

    public bool IsExceeded => GC.GetAllocatedBytesForCurrentThread() > _end;

    /// <summary>One step can rebuild the ring many times, so its size must be checked before the run.</summary>
    public static string? FindRingProblem(IEnumerable<ScenarioAction> moves) =>
        moves.Sum(move => (long)RestrictedMoves.CountTokens(move)) > MaxAddedTokens
            ? FormattableString.Invariant($"The moves add more than {MaxAddedTokens:N0} tokens to the ring.")
            : null;
}
