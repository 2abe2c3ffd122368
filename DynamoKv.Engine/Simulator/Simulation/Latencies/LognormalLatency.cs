using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Simulation.Latencies;

/// <summary>A lognormal delay distribution defined by its median. A sample consumes two random values.</summary>
internal sealed record LognormalLatency : Latency
{
    private readonly TimeSpan _median;
    private readonly double _sigma;

    public LognormalLatency(TimeSpan median, double sigma)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(sigma);
        _median = LatencySampling.RequireNonNegative(median, nameof(median));
        _sigma = sigma;
    }

    protected internal override string Words => $"dist: lognormal, median: {FormatDuration(_median)}, sigma: {FormatNumber(_sigma)}";

    internal override TimeSpan Median => _median;

    public override TimeSpan Draw(DeterministicRandom random) =>
        LatencySampling.FromMicroseconds(_median.TotalMicroseconds * Math.Exp(_sigma * LatencySampling.NextNormal(random)));
}
