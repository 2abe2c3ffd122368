namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>An experiment's progress. The rate counts only the runs completed since the last resume.</summary>
/// <param name="Elapsed">The time since the experiment was started or resumed.</param>
public sealed record ExperimentRunProgress(int CompletedParts, int TotalParts, int CompletedSinceResume, TimeSpan Elapsed)
{
    public double CompletedFraction => TotalParts == 0 ? 0 : (double)CompletedParts / TotalParts;

    /// <summary>The completion rate, or null until the first run finishes.</summary>
    public double? PartsPerSecond => CompletedSinceResume > 0 && Elapsed > TimeSpan.Zero ? CompletedSinceResume / Elapsed.TotalSeconds : null;

    /// <summary>The estimated time remaining, or null until the first run finishes.</summary>
    public TimeSpan? TimeRemaining => PartsPerSecond is { } rate ? TimeSpan.FromSeconds((TotalParts - CompletedParts) / rate) : null;
}
