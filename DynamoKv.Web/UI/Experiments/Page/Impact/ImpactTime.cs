using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.UI.Experiments.Page.Impact;

/// <summary>Says when a value of the impact table was measured, and which faults were active then.</summary>
internal sealed class ImpactTime(ImpactRow row, ImpactValue value)
{
    private const double RoundingSeconds = 0.001;

    private readonly ScenarioFile _file = row.Cell.File;

    // A share of zero is the same in every period.
    private readonly PeriodImpact? _period =
        value.Period.Kind != RunPeriod.All && (value.Value > 0 || (!value.Harm.IsShare() && value.Value is not null))
            ? row.Impact?.Find(value.Period, value.LastPiece)
            : null;

    /// <summary>The period's start and end in seconds, or null if the value belongs to no single period.</summary>
    public (double From, double Until)? Range =>
        _period is null ? null : (_period.Estimates.From, _period.Estimates.Until);

    private bool HasUnplannedFaults => FaultPeriod.Plan(_file).HasUnplannedFaults;

    /// <summary>Returns a sentence such as "From 14 to 19 s, B was down, and F was joining.", or null.</summary>
    public string? Describe()
    {
        if (Range is not var (from, until))
        {
            return value.IsMarked && !HasUnplannedFaults && Describe(ActiveFaults.Create(row).FindAll()) is { } all
                ? TextTemplate.Format(ImpactText.DuringRun, all)
                : null;
        }

        var isPooled = _period!.Seconds < until - from - RoundingSeconds;
        var time = TextTemplate.Format(
            isPooled ? ImpactText.PooledTime : ImpactText.Time, from, until, _period.Seconds);
        var faults = HasUnplannedFaults
            ? DescribeUnplanned()
            : Describe(ActiveFaults.Create(row).Find(value.Period, from, until));
        var template = value.Period.Rate is null ? ImpactText.TimeAndFaults : ImpactText.TimeRateAndFaults;
        return TextTemplate.Format(template, time, faults ?? DescribeNoFault(), value.Period.Rate);
    }

    private string? Describe(IEnumerable<string> ids) => ImpactLabels.JoinClauses(
        ids.SelectMany(id => _file.Faults.Where(fault => fault.Id == id)).Select(FaultStates.Describe).Distinct());

    // These periods come from each run's log, which numbers the faults.
    private string? DescribeUnplanned() => ActiveFaults.ListNames(value.Period) switch
    {
        [] when !value.Period.HasFault => null,
        _ when _file is { Faults: [var only], ManualActions.IsEmpty: true } => FaultStates.Describe(only),
        [] => ImpactText.SomeFaultActive,
        var names => TextTemplate.Format(ImpactText.NumberedFaultsActive, string.Join(", ", names)),
    };

    private string DescribeNoFault() => value.Period.Kind switch
    {
        RunPeriod.Before when row.HasFaults => ImpactText.NoFaultYet,
        RunPeriod.After => _file.Faults.Length > 1 ? ImpactText.FaultsEnded : ImpactText.FaultEnded,
        _ => ImpactText.NoFaultActive,
    };
}
