using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Web.UI.Experiments.Page.Impact;

/// <summary>Explains a row's verdict: the periods that decide it, and the values that were measured in them.</summary>
internal sealed class TargetExplanation(ImpactRow row, TargetVerdict verdict)
{
    public string Heading =>
        TextTemplate.Format(ImpactText.TargetHeading, ImpactLabels.Describe(row.Cell.File.Target), verdict.Text);

    /// <summary>The reason for the verdict, and then one paragraph for each period that decides it.</summary>
    public IEnumerable<string> Paragraphs =>
        new[] { DescribeOutcome(), DescribeLoss(), TargetWording.DescribeOverload(row) }.OfType<string>().Concat(
            verdict.Findings.GroupBy(check => DescribeTime(check.Period.Key), DescribeWithCause)
                .Select(period => string.Join(' ', period.Prepend(period.Key))));

    public string Summary => string.Join(' ', Paragraphs.Prepend($"{Heading}."));

    /// <summary>The first finding's period in seconds, or null if it has no single period.</summary>
    public (double From, double Until)? Range =>
        verdict.Findings is [var first, ..] ? FindTime(first.Period.Key)?.Range : null;

    private string? DescribeOutcome() => verdict switch
    {
        { Outcome: TargetOutcome.Met } => ImpactText.TargetMet,
        { Outcome: TargetOutcome.NoMissYet } => TextTemplate.Format(ImpactText.TargetNoMissYet, verdict.SeedsNeeded),
        { Outcome: TargetOutcome.Untested } => ImpactText.TargetUntested,
        { Outcome: TargetOutcome.NotMeasured } => row.Impact is null ? ImpactText.NotMeasured : SweepRunUpgrade.Notice,
        { Outcome: TargetOutcome.Undecided, SeedsNeeded: { } seeds } =>
            TextTemplate.Format(ImpactText.TargetUndecided, TargetVerdict.FormatSeeds(seeds)),
        { Outcome: TargetOutcome.Undecided } => ImpactText.TargetNoRequests,
        _ => null,
    };

    private string? DescribeLoss() => row[Harm.LostWrites].IsMarked ? ImpactText.TargetLostWrites : null;

    private string DescribeTime(TargetPeriodKey key) =>
        FindTime(key)?.Describe() ?? (row.HasPeriods ? ImpactText.TargetRemainingTime : ImpactText.TargetWholeRun);

    private ImpactTime? FindTime(TargetPeriodKey key) =>
        row.Impact!.Periods.FirstOrDefault(period => (key.IsWhole ? period.Id.GetWhole() : period.Id) == key.Id)
            is { Id.Kind: not RunPeriod.All } first
            ? new ImpactTime(row, new ImpactValue(Harm.ReadLatency)
            {
                Value = 0,
                Period = first.Id,
                LastPiece = key.IsWhole ? int.MaxValue : first.Id.Piece,
            })
            : null;

    // A latency concerns failures only if they count as slow. Each time's cause is named once.
    private string DescribeWithCause(TargetCheck check)
    {
        var key = check.Period.Key;
        var concerned = verdict.Findings.FirstOrDefault(
            other => other.Period.Key == key && (!other.IsLatency || other.SlowFailures > 0));
        var periods = row.Impact!.Periods.Where(period => key.Includes(period.Id));
        var causes = PeriodImpact.RankCauses(periods, key.Failures);
        return check == concerned && new FailureCauseText(row, key.Failures, causes).DescribeUsual() is { } cause
            ? $"{Describe(check)} {cause}"
            : Describe(check);
    }

    private string Describe(TargetCheck check)
    {
        var requests = check.Period.Key.IsPut ? ImpactText.Writes : ImpactText.Reads;
        var time = check.IsLatency ? DurationText.Exact(row.Cell.File.Target.P99!.Value) : null;
        var sentence = TextTemplate.Format(
            check.IsOutage ? ImpactText.TargetOutage : check.IsLatency ? ImpactText.TargetSlow : ImpactText.TargetFailed,
            FormatShare(check.Counts.Share), requests, check.Interval.Format(FormatShare), check.Limit, time);
        if (check is not { IsLatency: true, IsOutage: false } || (check.P99 is null && check.SlowFailures == 0))
        {
            return sentence;
        }

        var failures = check.SlowFailures == 0
            ? ImpactText.TargetNoSlowFailures
            : TextTemplate.Format(ImpactText.TargetSlowFailures, check.SlowFailures, check.Counts.Hits);
        var p99 = check.P99 is { } value
            ? $" {TextTemplate.Format(ImpactText.TargetMeasuredP99, ImpactNumbers.Format(MetricUnit.Milliseconds, value))}"
            : "";
        return $"{sentence}{p99} {failures}";
    }

    private static string FormatShare(double share) => ImpactNumbers.Format(MetricUnit.Share, share);
}
