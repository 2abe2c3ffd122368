using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Experiments.Published;

/// <summary>
/// Builds a scenario from a CSV file of measured latencies, with one column per message leg. Columns may differ in
/// length. Latencies are in milliseconds, unless the name of a column includes a unit.
/// </summary>
internal static class MeasuredLegs
{
    /// <summary>The maximum number of latency samples per column. Larger sets are downsampled evenly.</summary>
    public const int MostValues = 20_000;

    /// <summary>Builds a scenario that sweeps over the given values of R and W.</summary>
    /// <exception cref="FormatException">The CSV text is invalid.</exception>
    public static ScenarioFile ToScenario(
        string name, string csv, int n, IReadOnlyList<int> reads, IReadOnlyList<int> writes)
    {
        ArgumentNullException.ThrowIfNull(csv);
        return ToScenario(name, LatencySamples.Read(csv, LatencyCsvOptions.Default), n, reads, writes);
    }

    internal static ScenarioFile ToScenario(
        string name, LatencySamples samples, int n, IReadOnlyList<int> reads, IReadOnlyList<int> writes)
    {
        var text = new StringBuilder().Append(CultureInfo.InvariantCulture, $"dynamokv: 2\nname: {name}\nsummary: \"A scenario built from measured message latencies.\"\n")
            .Append(CultureInfo.InvariantCulture, $"cluster: {{ profile: plain, quorum: {{ n: {n}, r: {reads[0]}, w: {writes[0]}, sloppy: false }} }}\nnetwork:\n  legs:\n");
        foreach (var (leg, values) in samples.Legs)
        {
            var sample = string.Join(
                ", ", values.Select(value => string.Create(CultureInfo.InvariantCulture, $"{value / 1000m:0.###}ms")));
            text.Append(CultureInfo.InvariantCulture, $"    {leg}: {{ dist: empirical, sample: [{sample}] }}\n");
        }

        return ScenarioReader.Require(text.Append($"sweep: {{ cluster.quorum.r: [{string.Join(", ", reads)}], cluster.quorum.w: [{string.Join(", ", writes)}] }}\n").ToString());
    }
}
