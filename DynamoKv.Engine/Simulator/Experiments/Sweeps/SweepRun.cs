// The stored result of one run in a sweep, with its faults and verdicts.
using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>The result of one run of a sweep cell, stored as one line of JSON.</summary>
/// <param name="AsExpected">True if all assertions had the expected result; null if inconclusive.</param>
/// <param name="Figures">Metrics by name. Metrics with no data are omitted.</param>
/// <param name="Shares">Proportions as [hits, trials] pairs, so that they can be pooled.</param>
/// <param name="Series">Per-second samples, as alternating times (in seconds) and values.</param>
internal sealed record SweepRun(
    bool? AsExpected,
    SortedDictionary<string, double> Figures,
    SortedDictionary<string, long[]> Shares,
    SortedDictionary<string, double[]> Series,
    ImmutableArray<SweepFault> Faults,
    ImmutableArray<SweepVerdict> Verdicts)
{
    /// <summary>Latency histograms by operation kind, or null if not measured.</summary>
    public SortedDictionary<string, long[]>? Waits { get; init; }

    /// <summary>The names of the metrics that are missing because the run ended before the cluster recovered.</summary>
    public ImmutableArray<string> Unreached { get; init; } = [];

    /// <summary>
    /// The quantile of each latency assertion, whose histogram is in <see cref="Waits"/> under the same name. Null if
    /// not measured.
    /// </summary>
    [JsonInclude]
    internal SortedDictionary<string, double>? Quantiles { get; init; }

    /// <summary>The metrics over time, or null if not measured.</summary>
    [JsonInclude]
    internal RunTimeline? Timeline { get; init; }

    /// <summary>The harm in the run, or null if not measured. Real runs are pooled separately.</summary>
    [JsonInclude]
    internal RunImpact? Impact { get; init; }

    /// <summary>The <see cref="ModelWarnings"/> that apply to this run.</summary>
    [JsonInclude]
    internal ImmutableArray<string> Warnings { get; init; } = [];

    public string ToLine() => JsonSerializer.Serialize(this);

    public static SweepRun FromLine(string line) => SweepRunUpgrade.Apply(
        JsonSerializer.Deserialize<SweepRun>(line)
        ?? throw new JsonException("The stored result of the run is empty."));
}

/// <summary>A fault and the period during which it was active, in simulated seconds.</summary>
internal sealed record SweepFault(string What, double From, double Until);

/// <summary>The verdict on one assertion in a run.</summary>
internal sealed record SweepVerdict(string Id, string Kind, string Outcome, bool? AsExpected, string Sentence)
{
    /// <summary>The name of the assertion's metric, or null if not stored.</summary>
    [JsonInclude]
    internal string? Metric { get; init; }

    /// <summary>True if the assertion has <c>expect: any</c>.</summary>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool IsMeasurement { get; init; }
}
