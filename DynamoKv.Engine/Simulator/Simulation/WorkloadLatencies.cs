// Latency statistics for the clients of a workload.
namespace DynamoKv.Engine.Simulation;

/// <summary>
/// Client latencies, measured from each operation's intended start to its response. Timeouts and quorum failures are
/// included; rejected and unanswered operations are not.
/// </summary>
/// <param name="Puts">The latencies of puts and deletes.</param>
public sealed record WorkloadLatencies(LatencySummary Gets, LatencySummary Puts);

/// <summary>
/// Summarizes a latency distribution. The mean is exact, and percentiles are accurate to within
/// <see cref="LatencyBuckets.RelativeError"/>. All values are zero if there are no samples.
/// </summary>
public readonly record struct LatencySummary(long Count, TimeSpan Mean, TimeSpan P50, TimeSpan P99, TimeSpan P999);
