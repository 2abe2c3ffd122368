namespace DynamoKv.Engine.Simulation.Runtime.Workloads;

/// <summary>Records latencies and computes an exact mean and approximate percentiles.</summary>
internal sealed class LatencyRecorder
{
    private readonly LatencyBuckets _buckets = new();
    private long _totalTicks;

    public void Add(TimeSpan latency)
    {
        _buckets.Add(latency);
        _totalTicks += latency.Ticks;
    }

    public LatencySummary Summarize() => new(
        _buckets.Count,
        TimeSpan.FromTicks(_buckets.Count == 0 ? 0 : _totalTicks / _buckets.Count),
        _buckets.Quantile(0.5) ?? TimeSpan.Zero,
        _buckets.Quantile(0.99) ?? TimeSpan.Zero,
        _buckets.Quantile(0.999) ?? TimeSpan.Zero);
}
