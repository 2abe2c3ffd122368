namespace DynamoKv.Benchmarks.Serving;

/// <summary>The results of one load test round.</summary>
/// <param name="Succeeded">The number of successful operations.</param>
/// <param name="Failed">The number of operations that failed or timed out.</param>
/// <param name="DurationSeconds">The duration of the round.</param>
/// <param name="LatenciesMicroseconds">The latency of each successful request, in ascending order.</param>
public sealed record LoadRoundResult(long Succeeded, long Failed, double DurationSeconds, int[] LatenciesMicroseconds)
{
    /// <summary>The number of successful operations per second.</summary>
    public double Throughput => Succeeded / DurationSeconds;

    /// <summary>The CPU time that the servers used, or null if it was not measured.</summary>
    public double? CpuSeconds { get; init; }

    /// <summary>Returns the latency at the specified quantile (0 to 1), in milliseconds.</summary>
    public double GetLatencyMilliseconds(double quantile) =>
        LatenciesMicroseconds.Length == 0 ? double.NaN : LatenciesMicroseconds[(int)Math.Min(LatenciesMicroseconds.Length - 1, quantile * LatenciesMicroseconds.Length)] / 1e3;

    /// <summary>Combines the results of rounds that ran concurrently.</summary>
    public static LoadRoundResult Combine(IReadOnlyList<LoadRoundResult> rounds) => new(
        rounds.Sum(round => round.Succeeded), rounds.Sum(round => round.Failed), rounds.Max(round => round.DurationSeconds),
        [.. rounds.SelectMany(round => round.LatenciesMicroseconds).Order()]);

    /// <summary>Combines the results of rounds that ran one after another.</summary>
    public static LoadRoundResult Sum(IReadOnlyList<LoadRoundResult> rounds) =>
        Combine(rounds) with { DurationSeconds = rounds.Sum(round => round.DurationSeconds) };

    /// <summary>Describes the throughput, the latency, the CPU time and the failures.</summary>
    public string Describe()
    {
        var cpu = CpuSeconds is { } seconds ? $", {1e6 * seconds / Succeeded:0.0} us of server CPU per operation" : "";
        return $"{Throughput:N0}/s, p50 {GetLatencyMilliseconds(0.5):0.0} ms, "
            + $"p99 {GetLatencyMilliseconds(0.99):0.0} ms{cpu}, {Failed:N0} failed";
    }

    public static LoadRoundResult GetMedianByThroughput(IReadOnlyList<LoadRoundResult> rounds) =>
        rounds.OrderBy(round => round.Throughput).ElementAt(rounds.Count / 2);
}
