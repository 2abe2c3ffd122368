// The phases of a hunt, and the progress that it reports.
namespace DynamoKv.Engine.Hunting;

/// <summary>The phases of a hunt, in order.</summary>
internal enum HuntPhase
{
    Searching,

    Shrinking,

    TryingRemedies,
}

/// <summary>The progress of the current phase of a hunt.</summary>
/// <param name="Runs">The number of runs completed in this phase.</param>
/// <param name="Elapsed">The wall-clock time since this phase started.</param>
/// <param name="Fraction">The completed fraction of this phase, from 0 to 1, or null if it is unknown.</param>
/// <param name="Detail">Text such as "3 faults, 12 operations" or the name of a remedy. May be empty.</param>
internal sealed record HuntProgress(HuntPhase Phase, long Runs, TimeSpan Elapsed, double? Fraction, string Detail);
