using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Experiments.Staleness;

/// <summary>The results of a staleness experiment, with client-observed latencies in milliseconds.</summary>
/// <param name="Writes">The latency of each acknowledged write.</param>
/// <param name="Reads">The latency of each successful read.</param>
/// <param name="Fresh">The fraction of fresh reads for each read delay in the plan.</param>
/// <param name="Unanswered">
/// The number of failed or incomplete requests, which are excluded from the other results.
/// </param>
internal sealed record StalenessResult(
    ImmutableArray<double> Writes, ImmutableArray<double> Reads, ImmutableArray<Proportion> Fresh, int Unanswered)
{
    /// <summary>Element k is the fraction of reads at most k versions stale, at the first read delay.</summary>
    public ImmutableArray<Proportion> Within { get; init; } = [];

    /// <summary>Combines two results, which must have been measured with the same read delays.</summary>
    public static StalenessResult operator +(StalenessResult left, StalenessResult right)
    {
        ArgumentNullException.ThrowIfNull(left);
        ArgumentNullException.ThrowIfNull(right);
        return left.Fresh.Length == right.Fresh.Length
            ? new StalenessResult(
                [.. left.Writes, .. right.Writes], [.. left.Reads, .. right.Reads], [.. left.Fresh.Zip(right.Fresh, (one, other) => one + other)],
                left.Unanswered + right.Unanswered)
            {
                Within = [.. left.Within.Zip(right.Within, (one, other) => one + other)],
            }
            : throw new ArgumentException("Cannot combine results from plans with different read delays.", nameof(right));
    }
}
