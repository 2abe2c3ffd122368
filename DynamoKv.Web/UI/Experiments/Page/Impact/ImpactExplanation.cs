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
        { Value: null } => $"{harm.GetHeading()}: {_value.Note ?? ImpactText.OpenLoop}",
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
            _ when _value.LongestWait is not null =>
                harm == Harm.WriteLatency ? ImpactText.StateWriteWait : ImpactText.StateReadWait,
            Harm.Throughput => ImpactText.StateThroughput,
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
        harm == Harm.Recovery && row.Impact?.CopiedKeysText is { } copied
            ? $"{_value.Amount} ({copied})"
            : _value.Amount!);

    /// <summary>True for a latency that says little, because most requests of its kind failed in some period.</summary>
    public bool OmitsMostRequests =>
        harm.IsLatency() && _value is { Value: not null, LongestWait: null } && row[harm.GetFailures()].Value > TargetCheck.OutageShare;

    /// <summary>The time of the value, the faults that were active then, and the kinds of harm.</summary>
    public string Findings => Join(
    [
        new ImpactTime(row, _value).Describe(), DescribeLossKinds(),
        new FailureCauseText(row, harm, _value.Causes).DescribeAll(), DescribeUnretriedWrites(),
        OmitsMostRequests ? TextTemplate.Format(ImpactText.OmitsFailures, row[harm.GetFailures()].Amount) : null,
    ]);

    /// <summary>What the value means, or why it is missing.</summary>
    public string? Meaning => row.Impact is null ? ImpactText.NotMeasured : DescribeReason();

    /// <summary>The comparisons with the target, and with the values before the faults and without them.</summary>
    public string Comparisons =>
        Join([_value.IsBeyondTarget == true ? ImpactText.BeyondTarget : null, DescribeBefore(), DescribeBaseline()]);

    /// <summary>The heading, the findings and the comparisons as one paragraph.</summary>
    public string Summary => Join([$"{ValueWords.Capitalize(Heading)}.", Findings, Comparisons]);

    private static string Join(string?[] sentences) =>
        string.Join(' ', sentences.Where(sentence => !string.IsNullOrEmpty(sentence)));

    private string? DescribeReason() => _value switch
    {
        { IsRuledOut: true } => _value.Guarantee!.Reason,
        { LongestWait: not null } => ImpactText.WaitMeaning,
        { Harm: Harm.Throughput } => ImpactText.ThroughputMeaning,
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

    private string? DescribeUnretriedWrites() =>
        _value is { Harm: Harm.FailedWrites, Causes: [_, ..] }
        && row.Cell.File.Workload?.Retry is { FollowsDotNetClient: true, Max: > 0 }
        && row.Impact!.UnknownWrites is { Hits: > 0 } unknown
            ? TextTemplate.Format(
                ImpactText.UnretriedWrites,
                unknown.Hits == unknown.Trials ? ImpactText.All : _value.Format(unknown.Share))
            : null;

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

    private string? DescribeBefore() =>
        _value is { Guarantee: null, Before: { } before, Period.Kind: not RunPeriod.Before }
            ? TextTemplate.Format(
                !row.HasFaults ? ImpactText.BeforeRateChange
                : row.Cell.File.Faults.Length > 1 ? ImpactText.BeforeFaults
                : ImpactText.BeforeFault,
                (_value.LongestWait is null ? "" : "p99 ") + _value.Format(before))
            : null;

    private string? DescribeBaseline() => _value.BaselineText is { } text
        ? TextTemplate.Format(ImpactText.Baseline, ValueWords.Capitalize(row.BaselineLabel), text)
        : null;
}
