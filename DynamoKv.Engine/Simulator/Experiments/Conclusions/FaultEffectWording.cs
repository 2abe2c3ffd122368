using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Says what each fault touched, and names the faults that no request met.</summary>
internal sealed class FaultEffectWording(ImpactTable table, CellNames names)
{
    private readonly ILookup<string, (int Row, FaultEffect Effect)> _byFault =
        (from row in table.Rows.Index()
         from effect in row.Item.Impact!.FaultEffects ?? []
         select (row.Index, effect)).ToLookup(one => one.effect.Fault);

    /// <summary>Returns one sentence per fault, with the means per run. Rows that differ give a range.</summary>
    public IEnumerable<string> DescribeAll()
    {
        foreach (var fault in _byFault)
        {
            string?[] parts =
            [
                $"{FormatCount(fault, effect => effect.Requests, "request") ?? "no request"} during it",
                FormatCount(fault, effect => effect.RecoveryRequests, "request") is { } later
                    ? $"{later} during the recovery"
                    : null,
                FormatCount(fault, effect => effect.DroppedMessages, "message") is { } lost ? $"{lost} dropped" : null,
                FormatCount(fault, effect => effect.DelayedMessages, "message") is { } late ? $"{late} delayed" : null,
            ];
            yield return $"Fault '{fault.Key}', per run: {string.Join(", ", parts.OfType<string>())}.";
        }
    }

    /// <summary>Returns a sentence for each fault that no request of some row met in any seed.</summary>
    public IEnumerable<string> DescribeUntested() =>
        from row in table.Rows.Index()
        from fault in row.Item.Impact!.UntestedFaults
        group row.Index by fault into rows
        let place = rows.Count() == table.Rows.Length ? "No"
            : names.FindPhrase([.. rows]) is { } phrase ? $"With {phrase}, no"
            : $"In {CountedNoun.Format(rows.Count(), "row")}, no"
        select $"{place} request was sent during the fault '{rows.Key}' or the recovery from it, so the runs do not "
            + "show what clients would feel.";

    private string? FormatCount(
        IEnumerable<(int Row, FaultEffect Effect)> effects, Func<FaultEffect, long> read, string noun)
    {
        var means = effects.Select(one => (double)read(one.Effect) / table.Rows[one.Row].Impact!.Runs).ToList();
        var (low, high) = (Format(means.Min()), Format(means.Max()));
        return means.Max() == 0 ? null : $"{(low == high ? "" : $"{low} to ")}{high} {noun}{(high == "1" ? "" : "s")}";

        static string Format(double count) => ImpactNumbers.Format(MetricUnit.Count, count);
    }
}
