using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Web.UI.Experiments.Page.Impact;

/// <summary>Explains one value of the impact table: its interval, causes, period and baseline.</summary>
internal sealed class ImpactExplanation(ImpactRow row, Harm harm)
{
    private readonly ImpactValue _value = row[harm];

    public string Heading => _value switch
    {
        { Value: null } => $"{harm.GetHeading()}: {_value.Note}",
        { IsRuledOut: true } => TextTemplate.Format(ImpactText.RuledOutHeading, harm.GetHeading()),
        { Guarantee: not null } => TextTemplate.Format(
            harm == Harm.LostWrites ? ImpactText.NoLossSeen : ImpactText.NoStaleReadSeen,
            CountedNoun.Format(row.Impact!.Runs, "run")),
        { Interval: { } interval } =>
            TextTemplate.Format(ImpactText.WithInterval, Statement, interval.Format(_value.Format)),
        _ => Statement,
    };

    private string Statement => TextTemplate.Format(
        harm switch
        {
            Harm.LostWrites => ImpactText.StateLost,
            Harm.FailedWrites => ImpactText.StateFailedWrites,
            Harm.FailedReads => ImpactText.StateFailedReads,
            Harm.StaleReads => ImpactText.StateStale,
            Harm.Siblings => ImpactText.StateSiblings,
            Harm.WriteMedian => ImpactText.StateWriteMedian,
            Harm.WriteLatency => ImpactText.StateWriteLatency,
            Harm.ReadMedian => ImpactText.StateReadMedian,
            Harm.ReadLatency => ImpactText.StateReadLatency,
            _ => ImpactText.StateRecovery,
        },
        _value.Amount!);

    public IEnumerable<string> ListSentences()
    {
        string?[] sentences = row.Impact is null
            ? [ImpactText.NotMeasured]
            :
            [
                DescribeLossKinds(), DescribeReason(), .. _value.Causes.Select(DescribeCause), DescribePeriod(),
                DescribeOnlyFault(), DescribeBefore(), DescribeBaseline(),
            ];
        return sentences.OfType<string>();
    }

    private string? DescribeReason() => _value switch
    {
        { IsRuledOut: true } => _value.Guarantee!.Reason,
        { Harm: Harm.LostWrites, Size: null } => ImpactText.LossUnknown,
        { Harm: Harm.LostWrites } => HarmGuarantee.ForLostWrites(row.Cell.File).Reason
            + (row.MayHideLosses ? $" {ImpactTable.HiddenLossNote}" : ""),
        { Harm: Harm.StaleReads, Value: not null } => HarmGuarantee.ForStaleReads(row.Cell.File).Reason,
        { Harm: Harm.Siblings, Value: not null } when row.Impact!.MostSiblings is > 1 and var most =>
            TextTemplate.Format(ImpactText.MostSiblings, most),
        { Harm: Harm.Siblings } => ImpactText.SiblingsMeaning,
        { Harm: Harm.Recovery, Value: null } => ImpactText.NotRecovered,
        { Harm: Harm.Recovery } => ImpactText.RecoveryMeaning,
        _ => harm.IsLatency() ? ImpactText.LatencyMeaning : null,
    };

    private string DescribeCause((FailureCause Cause, long Count) failures)
    {
        var share = (double)failures.Count / _value.Causes.Sum(one => one.Count);
        var template = failures.Cause switch
        {
            FailureCause.TooFewReplicas => ImpactText.CauseTooFewReplicas,
            FailureCause.Timeout => ImpactText.CauseTimeout,
            FailureCause.Overload => ImpactText.CauseOverload,
            FailureCause.SiblingLimit => ImpactText.CauseSiblingLimit,
            _ => ImpactText.CauseOther,
        };
        var (node, request) = (row.Cell.File.Cluster.Node, row.Cell.File.Workload?.Request);
        var quorum = harm == Harm.FailedWrites
            ? TextTemplate.Format("W = {0}", request?.Write ?? node.Quorum.W)
            : TextTemplate.Format("R = {0}", request?.Read ?? node.Quorum.R);
        var amount = _value.Causes.Length == 1 ? ImpactText.All : _value.Format(share);
        return ValueWords.Capitalize(TextTemplate.Format(template, amount, quorum, node.MaxSiblings));
    }

    private string? DescribeLossKinds()
    {
        if (_value is not { Harm: Harm.LostWrites, IsMarked: true } || row.Impact!.LossKinds is not { } kinds)
        {
            return null;
        }

        return TextTemplate.Format(
            ImpactText.LossKinds, PerRun(kinds.Puts), PerRun(kinds.Deletes), PerRun(kinds.SetAdditions));

        string PerRun(long count) => _value.Format((double)count / row.Impact.Runs);
    }

    private string? DescribePeriod()
    {
        if (_value is not { PeriodName: not null, Value: > 0 })
        {
            return null;
        }

        var times = row.Impact!.Find(_value.Period, _value.LastPiece)!.Estimates;
        return TextTemplate.Format(ImpactText.WorstPeriod, _value.PeriodName, times.From, times.Until);
    }

    private string? DescribeOnlyFault()
    {
        if (_value is not { PeriodName: not null, Value: > 0 } || row.Impact!.FaultPeriodCount != 1)
        {
            return null;
        }

        var fault = row.Impact.Periods.First(period => period.Id.HasFault).Id;
        return fault.Piece > 0 || fault == _value.Period
            ? null
            : TextTemplate.Format(ImpactText.DuringOnlyFault, row[harm, fault].Text);
    }

    private string? DescribeBefore() =>
        _value is { Guarantee: null, Before: { } before, Period.Kind: not RunPeriod.Before }
            ? TextTemplate.Format(
                row.Impact!.FaultPeriodCount switch
                {
                    0 => ImpactText.BeforeRateChange,
                    1 => ImpactText.BeforeFault,
                    _ => ImpactText.BeforeFaults,
                },
                _value.Format(before))
            : null;

    private string? DescribeBaseline() => _value switch
    {
        { BaselineText: { } text } => TextTemplate.Format(ImpactText.Baseline, row.BaselineLabel, text),
        { IsMarked: true } => row.BaselineOmission,
        _ => null,
    };
}
