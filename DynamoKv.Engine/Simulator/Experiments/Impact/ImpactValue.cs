using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>One value of the impact table.</summary>
/// <param name="Period">The period that the value covers. Lost writes and recovery belong to the whole run.</param>
internal sealed record ImpactValue(Harm Harm, RunPeriod Period = RunPeriod.All)
{
    /// <summary>The fraction of requests from which harm is no longer negligible.</summary>
    public const double LargeShare = 0.01;

    /// <summary>The estimate, or null if there is none, in which case <see cref="Note"/> says why.</summary>
    public double? Value { get; init; }

    public Interval? Interval { get; init; }

    public string? Note { get; init; }

    /// <summary>A lower bound from the runs that have a value, if others have none.</summary>
    public double? AtLeast { get; init; }

    /// <summary>The value before the first fault, or null if there is no such period.</summary>
    public double? Before { get; init; }

    /// <summary>False if the harm is explained by what also happens without the faults.</summary>
    public bool IsCausedByFault { get; init; }

    /// <summary>The guarantee for lost writes or stale reads, if none occurred at any time. Otherwise null.</summary>
    public HarmGuarantee? Guarantee { get; init; }

    /// <summary>The causes of the failed requests with their counts, most frequent first.</summary>
    public ImmutableArray<(FailureCause Cause, long Count)> Causes { get; init; } = [];

    /// <summary>The estimate or its lower bound.</summary>
    public double? Size => Value ?? AtLeast;

    public bool IsRuledOut => Guarantee is { IsRuledOut: true };

    /// <summary>True for any lost, failed or stale request, a doubled latency, and an unfinished recovery.</summary>
    public bool IsHarmful => Harm switch
    {
        Harm.WriteLatency or Harm.ReadLatency => IsCausedByFault && Value >= 2 * Before,
        Harm.Recovery => AtLeast is not null,
        _ => Size > 0,
    };

    /// <summary>The value as a table shows it, such as "1.5% after" or "none seen".</summary>
    public string Text => this switch
    {
        { Value: null } => Note ?? "",
        { IsRuledOut: true } => "ruled out",
        { Guarantee: not null } => "none seen",
        { Period: RunPeriod.After } => $"{Format(Value.Value)} after",
        _ => Format(Value.Value),
    };

    public string Format(double number) => ImpactNumbers.Format(Harm.GetMetric().Unit, number);
}
