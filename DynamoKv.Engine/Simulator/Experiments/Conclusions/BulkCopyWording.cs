using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Says how long the rebuild or the transfer took, with the numbers from which users can extrapolate.</summary>
internal sealed class BulkCopyWording
{
    /// <summary>How much longer one row's copy must take than another's, in the mean, to count as different.</summary>
    private const double MinFactor = 1.25;

    /// <summary>The share of the common seeds in which it must also take longer.</summary>
    private const double MinSeedShare = 0.8;

    private readonly ImpactTable _table;
    private readonly CellNames _names;
    private readonly List<(int Row, BulkCopySums Copy)> _rows; // The slowest is first.

    public BulkCopyWording(ImpactTable table, CellNames names)
    {
        (_table, _names) = (table, names);
        _rows =
        [
            .. from row in table.Rows.Index()
               let copy = row.Item.Impact!.BulkCopies
               where copy is not null
               orderby copy.UnfinishedRuns descending, copy.Seconds descending
               select (row.Index, copy),
        ];
    }

    public bool RowsDiffer => _rows is [var (_, slow), .., var (_, fast)] && fast.UnfinishedRuns < fast.BySeed.Count
        && (slow.UnfinishedRuns > fast.UnfinishedRuns || (slow.Seconds > MinFactor * fast.Seconds && IsUsual(slow, fast)));

    /// <summary>Returns a clause, or null if no row had a rebuild or a transfer.</summary>
    public string? Describe()
    {
        if (_rows is not [var (slowRow, slow), ..])
        {
            return null;
        }

        var (fastRow, fast) = _rows[^1];
        var statement = $"the {GetNoun(slow)} {(slow.UnfinishedRuns > 0 ? "is" : "takes")} {FormatResult(slow)}";
        var (low, high) = (FormatSeconds(fast.Seconds), FormatSeconds(slow.Seconds));
        return _table.Rows.Length == 1 ? statement
            : RowsDiffer
                ? $"with {_names.GetPhrase(slowRow)}, {statement}, against {FormatResult(fast)} with {_names.GetPhrase(fastRow)}"
            : _rows.Count == 1 ? $"with {_names.GetPhrase(slowRow)}, {statement}"
            : low == high || slow.UnfinishedRuns > 0 ? statement
            : $"the {GetNoun(slow)} takes {low} to {high} ({FormatWork(slow)} in the slowest row)";
    }

    /// <summary>Returns a sentence if the replicas were in sync much later than the copy ended. Otherwise null.</summary>
    public string? DescribeLateKeys()
    {
        var late = _rows.FindAll(one => one.Copy.UnfinishedRuns == 0 && one.Copy.Mean(copy => copy.LateKeys) > 0
            && _table.Rows[one.Row][Harm.Recovery].Size > Math.Max(2 * one.Copy.Seconds, one.Copy.Seconds + 1));
        if (late.Count == 0)
        {
            return null;
        }

        var (row, sums) = late.MaxBy(one => _table.Rows[one.Row][Harm.Recovery].Size);
        var (keys, hinted) = (sums.Mean(copy => copy.LateKeys), sums.Mean(copy => copy.LateHintedKeys));
        var count = ImpactNumbers.Format(MetricUnit.Count, keys);
        var cause = 2 * hinted > keys ? "the next delivery of hints" : "a repair";
        return ValueWords.Capitalize((_table.Rows.Length == 1 ? "" : $"with {_names.GetPhrase(row)}, ")
            + $"\"{Harm.Recovery.GetHeading()}\" is longer than the {GetNoun(sums)}, because {count} "
            + $"{(count == "1" ? "key" : "keys")} per run then waited for {cause}.");
    }

    private static bool IsUsual(BulkCopySums slow, BulkCopySums fast)
    {
        var seeds = slow.BySeed.Keys.Where(fast.BySeed.ContainsKey).ToList();
        return seeds.Count(seed => slow.BySeed[seed].Microseconds > fast.BySeed[seed].Microseconds)
            >= MinSeedShare * seeds.Count;
    }

    private static string GetNoun(BulkCopySums copy) => copy.IsRebuild ? "rebuild" : "transfer";

    private static string FormatSeconds(double seconds) => ImpactNumbers.Format(MetricUnit.Seconds, seconds);

    private static string FormatResult(BulkCopySums copy) => copy.UnfinishedRuns == 0
        ? $"{FormatSeconds(copy.Seconds)} ({FormatWork(copy)})"
        : $"unfinished in {copy.UnfinishedRuns} of {CountedNoun.Format(copy.BySeed.Count, "run")} "
            + $"({FormatWork(copy)} in {FormatSeconds(copy.Seconds)})";

    private static string FormatWork(BulkCopySums sums)
    {
        var (keys, bytes) = (sums.Mean(copy => copy.Keys), sums.Mean(copy => copy.Bytes));
        return $"{NumberText.FormatCount((long)Math.Round(keys), "key")}, {ByteSizeText.Format(bytes)}"
            + (sums.Seconds > 0 ? $", {ByteSizeText.FormatRate(bytes / sums.Seconds)}" : "");
    }
}
