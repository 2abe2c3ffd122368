// Open-loop and closed-loop arrival models for client operations.
using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Simulation.Clients;

/// <summary>Determines when clients start operations. All subtypes are defined here.</summary>
public closed record ClientPace
{
    /// <summary>The maximum rate in operations per second (one operation per microsecond).</summary>
    public const int MaxRate = 1_000_000;

    /// <summary>Formats the pace, for example "rate: { open: 200/s, arrivals: poisson }".</summary>
    public abstract string ToScenarioLine();

    /// <summary>An open loop: operations arrive regardless of response times and go to random clients.</summary>
    /// <param name="PerSecond">The total rate of all clients.</param>
    public sealed record Open(double PerSecond, Arrivals Arrivals = Arrivals.Poisson) : ClientPace
    {
        /// <summary>The scheduled rate changes in time order, or empty for a constant rate.</summary>
        public ImmutableArray<RateChange> Changes { get; init; } = [];

        public RateBursts? Bursts { get; init; }

        /// <inheritdoc/>
        public override string ToScenarioLine() =>
            $"rate: {{ open: {FormatNumber(PerSecond)}/s, arrivals: {(Arrivals == Arrivals.Poisson ? "poisson" : "uniform")}{RateChangeFields} }}";

        internal string RateChangeFields =>
            (Changes.IsEmpty ? "" : $", changes: [{string.Join(", ", Changes.Select(change => change.ToScenarioText()))}]")
            + (Bursts is { } bursts ? $", bursts: {bursts.ToScenarioText()}" : "");
    }

    /// <summary>A closed loop: each client waits for a think time, sends a request and awaits the response.</summary>
    public sealed record Closed(Latency Think) : ClientPace
    {
        /// <inheritdoc/>
        public override string ToScenarioLine() => $"rate: {{ closed: true, think: {Think} }}";
    }
}

/// <summary>Changes the arrival rate, either immediately or along a linear ramp.</summary>
/// <param name="To">The new total rate of all clients, in operations per second.</param>
/// <param name="Over">The duration of the ramp, or zero for an immediate change.</param>
public sealed record RateChange(TimeSpan At, double To, TimeSpan Over = default)
{
    internal string ToScenarioText() =>
        $"{{ at: {FormatDuration(At)}, to: {FormatNumber(To)}/s{(Over == TimeSpan.Zero ? "" : $", over: {FormatDuration(Over)}")} }}";
}

/// <summary>Periodically overrides the arrival rate for a short time.</summary>
/// <param name="Every">The time until the first burst, and between the starts of bursts.</param>
/// <param name="To">The total rate of all clients during a burst, in operations per second.</param>
public sealed record RateBursts(TimeSpan Every, TimeSpan For, double To)
{
    internal string ToScenarioText() =>
        $"{{ every: {FormatDuration(Every)}, for: {FormatDuration(For)}, to: {FormatNumber(To)}/s }}";
}

/// <summary>Specifies the distribution of the intervals between arrivals.</summary>
public enum Arrivals
{
    Poisson,

    Uniform,
}
