using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Finds the faults of one row that were active between two times.</summary>
/// <param name="spans">The times of the faults. A fault can have several.</param>
internal sealed class ActiveFaults(IReadOnlyList<FaultSpan> spans)
{
    /// <summary>
    /// Returns the faults of a row. A join or a leave lasts as long as in the slowest run or, if it was not measured,
    /// as long as its period.
    /// </summary>
    public static ActiveFaults Create(ImpactRow row)
    {
        var changes = row.GetSlowestChanges();
        var planned = FaultSpan.Plan(row.Cell.File)
            .ExceptBy(changes.Select(change => change.Fault), span => span.Fault);
        var measured = changes.Where(change => change.BeganAt is not null)
            .Select(change => new FaultSpan(change.Fault, change.BeganAt!.Value, change.Until));
        return new([.. planned, .. measured]);
    }

    /// <summary>Returns the IDs of the faults of the whole run, in the order of their starts.</summary>
    public IEnumerable<string> FindAll() => ListIds(spans);

    /// <summary>Returns the IDs of the faults that were active at any time in a period.</summary>
    /// <param name="from">The period's start in seconds.</param>
    /// <param name="until">The period's end in seconds.</param>
    public IEnumerable<string> Find(PeriodId period, double from, double until) => ListIds(spans.Where(span =>
        span.From / 1e6 < until && span.Until / 1e6 > from && (span.Repeats is null || Includes(period, span.Fault))));

    /// <summary>Returns the names that a period has for its active faults.</summary>
    public static string[] ListNames(PeriodId period) =>
        period is { HasFault: true, Fault: { } names } ? names.Split(" + ") : [];

    // The span of a repeating fault also covers its gaps, which are pooled in other periods.
    private static bool Includes(PeriodId period, string fault) =>
        period is { HasFault: true, Fault: null } || ListNames(period).Contains(fault);

    private static IEnumerable<string> ListIds(IEnumerable<FaultSpan> found) =>
        found.OrderBy(span => span.From).Select(span => span.Fault).Distinct();
}
