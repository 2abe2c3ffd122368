namespace DynamoKv.Benchmarks.Serving.Recovery;

/// <summary>The measurement of one row.</summary>
/// <param name="Ratio">The number that is compared with the row's target.</param>
/// <param name="Details">What the ratio was computed from.</param>
/// <param name="PeakBytes">The most resident memory that a running node has had since it started.</param>
public sealed record RecoveryResult(RecoveryRow Row, double Ratio, string Details, long PeakBytes)
{
    /// <summary>The number of requests that failed although none may.</summary>
    public long Failed { get; init; }

    public bool MeetsTarget =>
        Row.Target is not { } target || (Row.IsRate ? Ratio >= target : Ratio <= target);
}
