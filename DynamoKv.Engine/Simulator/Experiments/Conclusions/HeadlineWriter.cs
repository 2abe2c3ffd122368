using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Restates an impact table with one fixed phrase for each column that has a marked cell.</summary>
internal static class HeadlineWriter
{
    public const string NothingMarked = "No request failed, and no lost write or stale read was seen.";

    public static string Write(ImpactTable table)
    {
        string[] phrases = [.. ImpactColumns.All.Select(table.FindWorstMarked).OfType<ImpactValue>().Select(Describe)];
        return ValueWords.Capitalize(phrases switch
        {
            [] => NothingMarked,
            [var only] => $"{only}.",
            _ => $"{string.Join(", ", phrases[..^1])}, and {phrases[^1]}.",
        });
    }

    private static string Describe(ImpactValue worst)
    {
        var amount = worst.Format(worst.RecoveryLimit ?? worst.Size!.Value);
        var bound = worst.Value is null ? "at least" : "up to";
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
