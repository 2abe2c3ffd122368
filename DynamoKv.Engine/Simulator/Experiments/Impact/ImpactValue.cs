using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>One value of the impact table.</summary>
internal sealed record ImpactValue(Harm Harm)
{
    private const double SlightShare = 0.01;

    /// <summary>The period that the value covers. Lost writes, siblings and recovery belong to the whole run.</summary>
    public PeriodId Period { get; init; } = PeriodId.WholeRun;

    /// <summary>A name such as "after" or "during crash". Null for the whole run and for the only fault.</summary>
    public string? PeriodName { get; init; }

    /// <summary>The estimate, or null if there is none, in which case <see cref="Note"/> says why.</summary>
    public double? Value { get; init; }

    public Interval? Interval { get; init; }

    public string? Note { get; init; }

    /// <summary>A lower bound from the runs that have a value, if others have none.</summary>
    public double? AtLeast { get; init; }

    /// <summary>The value before the first fault, or null if there is no such period.</summary>
    public double? Before { get; init; }

    /// <summary>
    /// The seconds for which a run waited in vain for its replicas to get in sync, or null if none did.
    /// </summary>
    public double? RecoveryLimit { get; init; }

    /// <summary>For a marked cell, the value in the same period without the faults. Null if it is unknown.</summary>
    public double? Baseline { get; init; }

    /// <summary>
    /// Why the runs without the faults have no value, such as "too few". Null if there are no such runs.
    /// </summary>
    public string? BaselineNote { get; init; }

    /// <summary>The guarantee for lost writes or stale reads, if none occurred at any time. Otherwise null.</summary>
    public HarmGuarantee? Guarantee { get; init; }

    /// <summary>The causes of the failed requests with their counts, most frequent first.</summary>
    public ImmutableArray<(FailureCause Cause, long Count)> Causes { get; init; } = [];

    /// <summary>The estimate or its lower bound.</summary>
    public double? Size => Value ?? AtLeast;

    public bool IsRuledOut => Guarantee is { IsRuledOut: true };

    /// <summary>True for any lost, failed or stale request, a doubled latency, and an unfinished recovery.</summary>
    public bool IsMarked => Harm switch
    {
        Harm.WriteLatency or Harm.ReadLatency => Value > 0 && Value >= 2 * Before,
        Harm.Siblings => false,
        Harm.Recovery => AtLeast is not null,
        _ => Size > 0,
    };

    /// <summary>True for a marked fraction below 1%.</summary>
    public bool IsSlight => IsMarked && (Harm.IsFailure() || Harm == Harm.StaleReads) && Value < SlightShare;

    /// <summary>The value as a table shows it, such as "1.5% after" or "none seen".</summary>
    public string Text => this switch
    {
        { Value: null } => Note ?? "",
        { IsRuledOut: true } => "ruled out",
        { Guarantee: not null } => "none seen",
        { Value: > 0, PeriodName: { } period } => $"{Format(Value.Value)} {period}",
        _ => Format(Value.Value),
    };

    /// <summary>The baseline as a table shows it, or null if there is none.</summary>
    public string? BaselineText => Baseline is { } number ? Format(number) : BaselineNote;

    public string Format(double number) => ImpactNumbers.Format(Harm.GetMetric().Unit, number);
}
