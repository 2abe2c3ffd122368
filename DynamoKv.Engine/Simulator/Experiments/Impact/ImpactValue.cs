// The values of the impact table.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Says that a latency value is the longest wait of a period, instead of a p99.</summary>
/// <param name="P99">The worst p99 that could be measured, which the wait replaces.</param>
/// <param name="IsBeyondChance">True if chance cannot explain the period's long waits.</param>
internal sealed record LongestWait(ImpactValue P99, bool IsBeyondChance);

/// <summary>One value of the impact table.</summary>
/// <remarks>
/// A doubled median is marked only if it has also risen by 5 ms or exceeds the earlier p99, and its share of slow
/// requests has grown beyond chance.
/// </remarks>
internal sealed record ImpactValue(Harm Harm)
{
    private const double SlightShare = 0.01;
    private const double MinMarkedShare = 0.001;
    private const double MatchingBaselineShare = 0.8;
    private const double MinSimilarShare = 0.5;
    private const double MinMedianRiseMilliseconds = 5;

    /// <summary>The period that the value covers. Lost writes, siblings and recovery belong to the whole run.</summary>
    public PeriodId Period { get; init; } = PeriodId.WholeRun;

    /// <inheritdoc cref="PeriodImpact.LastPiece"/>
    public int LastPiece { get; init; }

    /// <summary>The period's length per run. Null for the whole run, and if it is unknown.</summary>
    public double? Seconds { get; init; }

    /// <summary>For a share, the mean number of failed or stale requests in all periods of a run.</summary>
    public double? PerRun { get; init; }

    /// <summary>True if more writes may have been lost than were counted.</summary>
    public bool IsLowerBound { get; init; }

    /// <summary>The estimate, or null if there is none, in which case <see cref="Note"/> says why.</summary>
    public double? Value { get; init; }

    public Interval? Interval { get; init; }

    public string? Note { get; init; }

    /// <summary>A lower bound from the runs that have a value, if others have none.</summary>
    public double? AtLeast { get; init; }

    public LongestWait? LongestWait { get; init; }

    /// <summary>The value before the first fault, or null if there is no such period.</summary>
    public double? Before { get; init; }

    /// <summary>For a median, the p99 of the same period, if it is known.</summary>
    public double? P99 { get; init; }

    /// <summary>For a median, the p99 before the first fault, if it is known.</summary>
    public double? P99Before { get; init; }

    /// <inheritdoc cref="ImpactEstimator.MayRiseByChance"/>
    public bool MayRiseByChance { get; init; }

    /// <summary>
    /// The seconds for which a run waited in vain for its replicas to get in sync, or null if none did.
    /// </summary>
    public double? RecoveryLimit { get; init; }

    /// <summary>The number of runs that ended before their replicas were in sync.</summary>
    public int UnrecoveredRuns { get; init; }

    /// <summary>The same period without the faults, if the cell <see cref="NeedsBaseline"/> and it is known.</summary>
    public ImpactValue? WithoutFaults { get; init; }

    public double? Baseline => WithoutFaults?.Value;

    /// <summary>The guarantee for lost writes or stale reads, if none occurred at any time. Otherwise null.</summary>
    public HarmGuarantee? Guarantee { get; init; }

    /// <summary>The causes of the failed requests with their counts, most frequent first.</summary>
    public ImmutableArray<(FailureCause Cause, long Count)> Causes { get; init; } = [];

    /// <summary>Whether the value is beyond the scenario's target, or null if the target does not limit it.</summary>
    public bool? IsBeyondTarget { get; init; }

    /// <summary>The estimate or its lower bound.</summary>
    public double? Size => Value ?? AtLeast;

    /// <summary>The number by which the cells of a column are compared. A higher one is worse.</summary>
    public double? Magnitude => Harm == Harm.Throughput ? -Size : RecoveryLimit ?? Size;

    /// <summary>True for a share below 0.1% or below one request per run, which is shown as a count.</summary>
    public bool IsRare =>
        Harm.IsShare() && Value > 0 && (Value < MinMarkedShare || PerRun < 1) && IsBeyondTarget != true;

    public bool IsRuledOut => Guarantee is { IsRuledOut: true };

    /// <summary>
    /// True for lost data, a share that is not rare, a doubled latency, a halved throughput, and an
    /// unfinished recovery. A target that limits the value decides instead.
    /// </summary>
    public bool IsMarked => IsBeyondTarget ?? Harm switch
    {
        _ when LongestWait is { } wait => wait.IsBeyondChance,
        Harm.Throughput => Value < Before / 2,
        _ when Harm.IsMedian() => HasDoubled && IsNoticeableRise && !MayRiseByChance,
        _ when Harm.IsLatency() => HasDoubled,
        Harm.Siblings => false,
        Harm.Recovery => AtLeast is not null,
        _ => Size > 0 && !IsRare,
    };

    /// <summary>True for a latency that only a baseline can be compared with.</summary>
    public bool LacksEarlierLatency =>
        Harm.IsLatency() && this is { Value: not null, Before: null, LongestWait: null, IsBeyondTarget: null };

    public bool NeedsBaseline => IsMarked || LacksEarlierLatency;

    /// <summary>
    /// True for a marked cell if at least 80% of its harm also occurs without the faults, or at least half of it and
    /// the confidence intervals overlap.
    /// </summary>
    public bool OccursWithoutFaults => IsMarked && Harm switch
    {
        Harm.Recovery => WithoutFaults?.UnrecoveredRuns >= MatchingBaselineShare * UnrecoveredRuns,
        Harm.Throughput => Before - WithoutFaults?.Size >= MatchingBaselineShare * (Before - Size),
        _ => WithoutFaults?.Size >= MatchingBaselineShare * Size || WithoutFaults?.Resembles(this) == true,
    };

    /// <summary>True for a marked cell without a baseline, if 80% of its harm occurred before the faults.</summary>
    public bool OccursEarlier => IsMarked && Before >= MatchingBaselineShare * Value
        && this is { Harm: not Harm.Throughput, WithoutFaults: null, LongestWait: null };

    /// <summary>True for a marked cell that is shown in gray. Lost data and a missed target never are.</summary>
    public bool MatchesBaseline => OccursWithoutFaults && Harm != Harm.LostWrites && IsBeyondTarget is null;

    public bool IsRed => IsMarked && !MatchesBaseline;

    /// <summary>True for a marked fraction below 1% that no target limits.</summary>
    public bool IsSlight => IsMarked && Harm.IsShare() && Value < SlightShare && IsBeyondTarget is null;

    /// <summary>The baseline of a marked cell as a table shows it, or null if there is none.</summary>
    public string? BaselineText => IsMarked ? WithoutFaults?.Amount : null;

    public string? PerRunText => PerRun is { } count and > 0 ? ImpactNumbers.Format(MetricUnit.Count, count) : null;

    /// <summary>The number of failed requests that a table shows beside a marked share. Otherwise null.</summary>
    public string? FailedPerRunText => Harm.IsFailure() && IsMarked ? PerRunText : null;

    /// <summary>The value without its period, or the reason why there is none.</summary>
    public string? Amount => Value is { } number
        ? (IsLowerBound ? "at least " : LongestWait is null ? "" : "up to ") + Format(number)
        : Note;

    private bool HasDoubled => Value > 0 && Value >= 2 * (Before ?? Baseline);

    // A median is often near zero, where any delay doubles it.
    private bool IsNoticeableRise => Value - (Before ?? Baseline) >= MinMedianRiseMilliseconds
        || Value > (Before is null ? WithoutFaults?.P99 : P99Before);

    /// <summary>
    /// Returns true if this value reads like a larger one, or is at least half of it and their confidence intervals
    /// overlap. Wide intervals alone do not show that two values are alike.
    /// </summary>
    public bool Resembles(ImpactValue larger) => Amount == larger.Amount || (Harm == Harm.Throughput
        ? larger.Size >= MinSimilarShare * Size && larger.Interval?.High >= Interval?.Low
        : Size >= MinSimilarShare * larger.Size && Interval?.High >= larger.Interval?.Low);

    public string Format(double number) => ImpactNumbers.Format(Harm.GetMetric().Unit, number);
}
