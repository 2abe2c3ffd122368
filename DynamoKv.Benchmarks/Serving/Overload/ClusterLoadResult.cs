namespace DynamoKv.Benchmarks.Serving.Overload;

/// <summary>The outcome of every request that started during a measurement.</summary>
/// <param name="Counts">The operations by outcome.</param>
/// <param name="AdaptedCounts">The part of the counts from after the work limit had time to adapt.</param>
/// <param name="Round">The rate, and the latencies of all requests, including those that failed.</param>
internal sealed record ClusterLoadResult(OutcomeCounts Counts, OutcomeCounts AdaptedCounts, LoadRoundResult Round)
{
    public double Throughput => Round.Throughput;

    public double P99Milliseconds => Round.GetLatencyMilliseconds(0.99);

    /// <summary>Adds the result of another round.</summary>
    public ClusterLoadResult Add(ClusterLoadResult other)
    {
        var counts = Counts.Add(other.Counts);
        return new(counts, AdaptedCounts.Add(other.AdaptedCounts), new LoadRoundResult(
            counts.Succeeded, counts.Failed, Round.DurationSeconds + other.Round.DurationSeconds,
            [.. Round.LatenciesMicroseconds.Concat(other.Round.LatenciesMicroseconds).Order()]));
    }

    /// <summary>
    /// Combines the results of connections. The time extends to the last response, because the rate would otherwise
    /// include a backlog that the cluster worked off after the end.
    /// </summary>
    public static ClusterLoadResult Of(IReadOnlyList<ClusterLoadConnection> connections, TimeSpan duration)
    {
        var counts = connections.Aggregate(default(OutcomeCounts), (sum, one) => sum.Add(one.Counts));
        var elapsed = connections.Select(one => one.LastResponseAt).Append(duration).Max();
        var adapted = connections.Aggregate(default(OutcomeCounts), (sum, one) => sum.Add(one.AdaptedCounts));
        return new(counts, adapted, new LoadRoundResult(
            counts.Succeeded, counts.Failed, elapsed.TotalSeconds,
            [.. connections.SelectMany(one => one.LatenciesMicroseconds).Order()]));
    }
}
