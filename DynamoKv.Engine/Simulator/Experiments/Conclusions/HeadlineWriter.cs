using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>
/// Restates an impact table with one fixed phrase for each column that has a marked cell. Harm that also occurs without
/// the faults gets a sentence of its own, with the baseline's values.
/// </summary>
internal static class HeadlineWriter
{
    public const string NothingMarked = "No request failed, and no lost write or stale read was seen.";

    public const string LittleAdded = "The faults add little to the worst values.";

    public const string BaselinePrefix = "Even without the faults, ";

    public static string Write(ImpactTable table)
    {
        var marked = table.Rows.SelectMany(row => row.Values).Where(value => value.IsMarked).ToList();
        var added = DescribeWorst(marked.Where(value => !value.OccursWithoutFaults));
        var usual = DescribeWorst(marked.Where(value => value.OccursWithoutFaults).Select(one => one.WithoutFaults!));
        return ValueWords.Capitalize(
            usual is null ? added ?? NothingMarked : $"{added ?? LittleAdded} {BaselinePrefix}{usual}");
    }

    private static string? DescribeWorst(IEnumerable<ImpactValue> values)
    {
        string[] phrases =
        [
            .. values.GroupBy(value => value.Harm).OrderBy(column => column.Key)
                .Select(column => Describe(column.MaxBy(value => value.RecoveryLimit ?? value.Size)!)),
        ];
        return phrases switch
        {
            [] => null,
            [var only] => $"{only}.",
            _ => $"{string.Join(", ", phrases[..^1])}, and {phrases[^1]}.",
        };
    }

    private static string Describe(ImpactValue worst)
    {
        var amount = worst.Format(worst.RecoveryLimit ?? worst.Size!.Value);
        var bound = worst.IsLowerBound ? "at least" : "up to";
        return worst.Harm switch
        {
            Harm.LostWrites => $"{bound} {amount} {(amount == "1" ? "write is" : "writes are")} lost per run",
            Harm.FailedWrites => $"up to {amount} of writes fail",
            Harm.FailedReads => $"up to {amount} of reads fail",
            Harm.StaleReads => $"up to {amount} of reads are stale",
            Harm.WriteLatency => $"write p99 reaches {amount}",
            Harm.ReadLatency => $"read p99 reaches {amount}",
            _ => $"a run ends with replicas still out of sync after {amount}",
        };
    }
}
