using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Restates the most important cells of an impact table. Each sentence is one cell, and names its row.</summary>
internal sealed class HeadlineWriter(ImpactTable table, CellNames names)
{
    public const string NothingMarked = "No request failed, and no lost write or stale read was seen.";

    public const string EveryRow = "In every row";

    private const int MaxColumns = 3;

    public string Write()
    {
        // If there is too little space, a median gives way to the other columns.
        var columns = ImpactColumns.All.Where(harm => table.Rows.Any(row => row[harm].IsMarked))
            .OrderBy(harm => (GetRank(harm), harm.IsMedian())).Take(MaxColumns)
            .OrderBy(harm => (GetRank(harm), harm)).ToList();
        return columns.Count == 0 ? DescribeUnmarked() : string.Join(' ', columns.SelectMany(DescribeColumn));
    }

    private int GetRank(Harm harm) => harm == Harm.LostWrites ? 0 : table.Rows.Any(row => row[harm].IsRed) ? 1 : 2;

    private string DescribeUnmarked()
    {
        var hasFailures = table.Rows.Any(row => row[Harm.FailedWrites].PerRun > 0 || row[Harm.FailedReads].PerRun > 0);
        return (hasFailures, table.Rows.Any(row => row[Harm.StaleReads].PerRun > 0)) switch
        {
            (true, true) => "Only a few requests failed or were stale, and no lost write was seen.",
            (true, false) => "Only a few requests failed, and no lost write or stale read was seen.",
            (false, true) => "No request failed, only a few reads were stale, and no lost write was seen.",
            _ => NothingMarked,
        };
    }

    // A rare share is shown as a count, so it is not compared with the others.
    private IEnumerable<string> DescribeColumn(Harm harm)
    {
        ImpactValue[] values = [.. table.Rows.Select(row => row[harm])];
        var rows = Enumerable.Range(0, values.Length)
            .OrderByDescending(row => (!values[row].IsRare, values[row].Magnitude)).ToList();
        var (largest, largestRed) = (rows[0], rows.FirstOrDefault(row => values[row].IsRed, rows[0]));
        if (values.Length == 1)
        {
            return [$"{ValueWords.Capitalize(Describe(largest, harm))}."];
        }

        if (largest == largestRed && values.All(value => value.Resembles(values[largest])))
        {
            var isSame = values.All(value => value.Amount == values[largest].Amount);
            return [$"{EveryRow}, {Describe(largest, harm, isSame ? "" : "up to ")}."];
        }

        return new[] { largest, largestRed }.Distinct().Select(row => $"With {names.GetPhrase(row)}, {Describe(row, harm)}.");
    }

    private string Describe(int row, Harm harm, string bound = "")
    {
        var value = table.Rows[row][harm];
        var number = value.Format(value.Magnitude!.Value);
        var amount = (value.IsLowerBound ? "at least " : bound) + number;
        var statement = harm switch
        {
            Harm.LostWrites => $"{amount} {(number == "1" ? "write is" : "writes are")} lost per run",
            Harm.FailedWrites => $"{amount} of writes fail",
            Harm.FailedReads => $"{amount} of reads fail",
            Harm.StaleReads => $"{amount} of reads are stale",
            Harm.WriteMedian => $"the median write takes {amount}",
            Harm.ReadMedian => $"the median read takes {amount}",
            Harm.WriteLatency => $"write p99 reaches {number}",
            Harm.ReadLatency => $"read p99 reaches {number}",
            _ when value.RecoveryLimit is null => $"the replicas are in sync again after {amount}",
            _ => $"a run ends with replicas still out of sync after {number}",
        };
        return value.MatchesBaseline ? $"{statement}, even {table.Rows[row].BaselineLabel}" : statement;
    }
}
