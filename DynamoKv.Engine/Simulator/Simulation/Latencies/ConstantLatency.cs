namespace DynamoKv.Engine.Simulation.Latencies;

/// <summary>A constant delay. Sampling consumes no random values.</summary>
internal sealed record ConstantLatency : Latency
{
    private readonly TimeSpan _value;

    public ConstantLatency(TimeSpan value) => _value = LatencySampling.FromMicroseconds(LatencySampling.RequireNonNegative(value, nameof(value)).TotalMicroseconds);

    public TimeSpan Value => _value;

    public override bool IsZero => _value == TimeSpan.Zero;

    internal override TimeSpan Median => _value;

    protected internal override string Words => $"dist: constant, value: {ScenarioValueFormatter.FormatDuration(_value)}";

    public override TimeSpan Draw(DeterministicRandom random) => _value;
}
