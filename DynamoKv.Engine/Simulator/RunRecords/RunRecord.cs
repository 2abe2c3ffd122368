// The JSON records that are written to results.jsonl.
using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.RunRecords;

/// <summary>The result of one run, stored as a line of results.jsonl.</summary>
/// <param name="Cell">The sweep parameters, such as "r = 1, w = 2", or empty if the scenario has no sweep.</param>
/// <param name="Hash">
/// The log hash, or empty if it was not computed. A simulation has the same one for the same scenario, seed and version.
/// </param>
/// <param name="AsExpected">Whether every assertion had its expected outcome, or null if unknown.</param>
internal sealed record RunRecord(
    string Scenario, string Cell, ulong Seed, string Hash, bool? AsExpected, double VirtualSeconds, long Steps, long LogLines, RunMetrics Figures,
    IReadOnlyList<VerdictRecord> Verdicts)
{
    /// <summary>The reason that the run stopped early, or null if it ran to completion.</summary>
    public string? StoppedBecause { get; init; }

    /// <summary>A sentence that lists the script steps that never ran, or null if all ran.</summary>
    public string? IdleSteps { get; init; }

    /// <summary>Client latencies from <see cref="RunMetrics.WaitsOf"/>, or null if not measured.</summary>
    public SortedDictionary<string, long[]>? Waits { get; init; }

    /// <summary>The value of every metric, or null if not measured.</summary>
    public RunMetricsRecord? Metrics { get; init; }

    /// <summary>How well a run on real processes kept its schedule, or null for a simulated run.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RealRunRecord? Real { get; init; }

    /// <summary>The simulation of a real run. Null for a simulated run, or if not measured.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SimulatedImpact? Simulation { get; init; }

    [JsonIgnore]
    public (string, string, ulong) Key => (Scenario, Cell, Seed);

    public static RunRecord FromOutcome(
        string scenario, string cell, RunOutcome outcome, RunMetrics? figures = null) => new(
        scenario, cell, outcome.Seed, outcome.Hash, outcome.IsAsExpected, outcome.Ran.TotalSeconds, outcome.Steps,
        outcome.Lines, figures ?? RunMetrics.Of(outcome.History),
        [.. outcome.Verdicts.Select(VerdictRecord.FromVerdict)])
        {
            StoppedBecause = outcome.StopReason,
            IdleSteps = outcome.SkippedStepsWarning,
        };

    public RunRecord WithMetrics(SweepRun run) => this with
    {
        Waits = run.Waits,
        Metrics = new RunMetricsRecord(run.Figures, run.Shares, run.Quantiles!, run.Unreached, run.Series, run.Faults)
        {
            Warnings = run.Warnings,
            Timeline = run.Timeline,
            Impact = run.Impact,
        },
    };

    /// <summary>Returns the record without the large parts that a <see cref="CellPool"/> accumulates.</summary>
    public RunRecord WithoutPooledData() => this with
    {
        Waits = Waits is null ? null : [],
        Simulation = null,
        Metrics = Metrics?.Timeline is null ? Metrics : Metrics with { Timeline = RunTimeline.Pooled, Impact = null },
    };

    /// <summary>Returns the run in the form that sweeps aggregate.</summary>
    public SweepRun ToSweepRun() => SweepRunUpgrade.Apply(new SweepRun(
        AsExpected, Metrics?.Values ?? RunCells.GetAveragedMetrics(Figures),
        Metrics?.Shares ?? RunCells.GetProportions(Figures), Metrics?.Series ?? [], Metrics?.Faults ?? [],
        [.. Verdicts.Select(verdict => verdict.ToSweepVerdict())])
    {
        Waits = Waits,
        Quantiles = Metrics?.Quantiles,
        Unreached = Metrics?.Unreached ?? [],
        Timeline = Metrics?.Timeline,
        Impact = Real is null ? Metrics?.Impact : null, // See PairedImpactPool.
        Warnings = [.. Metrics?.Warnings ?? []],
    });

    /// <summary>Renders a plot of this run over time. The time of a real run is not labeled as simulated.</summary>
    public string RenderPlot(Plot plot) => (Real is null ? plot : plot with { XLabel = "Scenario time (s)" }).ToSvg();

    public string ToJsonLine() => JsonSerializer.Serialize(this, RunJson.Default.RunRecord);

    /// <summary>Parses a line. Returns null if the line is invalid, for example because a crash truncated it.</summary>
    public static RunRecord? FromJsonLine(string line)
    {
        try
        {
            return JsonSerializer.Deserialize(line, RunJson.Default.RunRecord);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Checks a record from an untrusted file, because parsing accepts missing and null fields.</summary>
    public bool IsWellFormed() =>
        this is { Scenario.Length: > 0, Cell: not null, Hash: not null, Figures: not null, Verdicts: not null }
        && Verdicts.All(verdict => verdict is { Id: not null, Kind: not null, Expected: not null, Outcome: not null }
            and { Sentence: not null, Lines: not null })
        && IsTime(VirtualSeconds)
        && (Metrics is not { Faults: var faults }
            || (!faults.IsDefault
                && faults.All(fault => fault?.What is not null && IsTime(fault.From) && IsTime(fault.Until))));

    private static bool IsTime(double seconds) => Math.Abs(seconds) < TimeSpan.MaxValue.TotalSeconds;
}

/// <summary>The serialized verdict of one assertion.</summary>
internal sealed record VerdictRecord(string Id, string Kind, string Expected, string Outcome, bool? AsExpected, string Sentence, IReadOnlyList<long> Lines)
{
    /// <summary>The name of the assertion's CSV column, which ends with the unit. Null if not stored.</summary>
    public string? Metric { get; init; }

    /// <summary>The measured value, or null if there is none.</summary>
    public double? Value { get; init; }

    /// <inheritdoc cref="Measurement.Low"/>
    public double? Low { get; init; }

    /// <inheritdoc cref="Measurement.High"/>
    public double? High { get; init; }

    public SweepVerdict ToSweepVerdict() =>
        new(Id, Kind, Outcome, AsExpected, Sentence) { Metric = Metric, IsMeasurement = Expected == "any" };

    public static VerdictRecord FromVerdict(AssertionVerdict verdict) => new(
        verdict.Id, verdict.Kind, verdict.Expected.ToString().ToLowerInvariant(), verdict.Outcome.ToString().ToLowerInvariant(), verdict.IsAsExpected, verdict.Sentence,
        [.. verdict.Lines])
    {
        Metric = verdict.Measured?.Metric,
        Value = verdict.Measured?.Value,
        Low = verdict.Measured?.Low,
        High = verdict.Measured?.High,
    };
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(RunRecord))]
[JsonSerializable(typeof(IReadOnlyList<VerdictRecord>))]
internal sealed partial class RunJson : JsonSerializerContext;
