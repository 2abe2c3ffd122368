using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>One kind of harm that a conclusion can report, with every row's value in the same period.</summary>
/// <param name="Worst">The index of the row with the most harm.</param>
internal sealed record HarmFinding(Harm Harm, RunPeriod Period, ImmutableArray<ImpactValue> Values, int Worst)
{
    private const double LongRecoverySeconds = 5;

    /// <summary>The rows that stand out as worse. Empty if the evidence does not single any out.</summary>
    public ImmutableArray<int> Worse { get; init; } = [];

    /// <summary>The rows with the least harm, if <see cref="Worse"/> is not empty.</summary>
    public ImmutableArray<int> Better { get; init; } = [];

    /// <summary>The failed reads, if they are reported together with these failed writes.</summary>
    public HarmFinding? Reads { get; init; }

    /// <summary>True if another finding has the same harm in another period.</summary>
    public bool IsSecondPeriod { get; init; }

    public ImpactValue WorstValue => Values[Worst];

    public bool IsLarge => IsLargeHarm(WorstValue) || Reads is { IsLarge: true };

    /// <summary>True if the rows' values are far enough apart to matter, whether or not that is significant.</summary>
    public bool Varies => Reads is { Varies: true } || Values.Any(value => value.Size == 0)
        || RowComparer.Matters(Harm, Values.Max(value => value.Size)!.Value, Values.Min(value => value.Size)!.Value);

    /// <summary>The row with the highest value, which is not the worst if its value was as high without the fault.</summary>
    public int Highest => Values.Index().MaxBy(one => one.Item.Size).Index;

    /// <summary>True if naming only the worse rows would suggest that another row with large harm has none.</summary>
    public bool HarmsOtherRows => Values.Where((_, row) => !Worse.Contains(row)).Any(IsLargeHarm)
        || Reads is { HarmsOtherRows: true };

    /// <summary>Finds the harm in a table: lost writes, then large harm, then the rest of the faults' harm.</summary>
    public static List<HarmFinding> FindAll(ImpactTable table, RowComparer comparer)
    {
        var found = ImpactColumns.All.Select(harm => Find(table, comparer, harm)).OfType<HarmFinding>().ToList();
        Combine(found, Harm.FailedWrites, (writes, reads) => writes with { Reads = reads });
        Combine(found, Harm.WriteLatency, ChooseLatency);
        var others = found.Select(finding => finding.FindInOtherPeriod(table, comparer)).OfType<HarmFinding>();
        return [.. found.Concat(others).OrderBy(one => (one.IsLarge ? 0 : one.WorstValue.IsCausedByFault ? 1 : 2, one.Harm))];
    }

    // A row that looks good in this finding's period can have the same harm in the other one.
    private HarmFinding? FindInOtherPeriod(ImpactTable table, RowComparer comparer)
    {
        var (row, value) = table.Rows.Select(one => one[Harm]).Index()
            .MaxBy(one => one.Item.Period == Period ? null : one.Item.Size);
        var isHidden = value.Period != Period && IsLargeHarm(value) && value.Size > 2 * (Values[row].Size ?? 0)
            && value.Size * 5 > WorstValue.Size;
        return isHidden ? Create(table, comparer, row, Harm) with { IsSecondPeriod = true } : null;
    }

    private static HarmFinding Create(ImpactTable table, RowComparer comparer, int worst, Harm harm)
    {
        var period = table.Rows[worst][harm].Period;
        var finding = new HarmFinding(harm, period, [.. table.Rows.Select(row => row[harm, period])], worst);
        return finding.SplitBySignificance(comparer) ?? finding.SplitByPresence(table) ?? finding;
    }

    private static HarmFinding? Find(ImpactTable table, RowComparer comparer, Harm harm)
    {
        var (worst, value) = table.Rows.Select(row => row[harm]).Index()
            .MaxBy(one => (IsLargeHarm(one.Item), IsHarm(one.Item), one.Item.IsCausedByFault, one.Item.Size));
        if (value.Size is not > 0)
        {
            return null;
        }

        var finding = Create(table, comparer, worst, harm);
        return IsHarm(value) || !finding.Worse.IsEmpty ? finding : null;
    }

    private HarmFinding? SplitBySignificance(RowComparer comparer)
    {
        int[] rows = [.. Enumerable.Range(0, Values.Length).Where(row => Values[row].Size is not null)];
        var best = rows.MinBy(row => Values[row].Size);
        if (!comparer.IsWorse(Worst, best, Harm, Period))
        {
            return null;
        }

        // Rows with negligible harm do not belong in one range with rows that have large harm.
        var threshold = rows.Where(row => IsLargeHarm(Values[row]) == IsLarge && comparer.IsWorse(row, best, Harm, Period))
            .Min(row => Values[row].Size);
        return this with
        {
            Worse = [.. rows.Where(row => Values[row].Size >= threshold)],
            Better = [.. rows.Where(row => Values[row].Size < threshold && comparer.IsWorse(Worst, row, Harm, Period))],
        };
    }

    // Saying where harm was seen needs no test, unless chance alone could have chosen those rows.
    private HarmFinding? SplitByPresence(ImpactTable table)
    {
        var rows = Enumerable.Range(0, Values.Length);
        ImmutableArray<int> harmed = [.. rows.Where(row => Values[row].Size > 0)];
        ImmutableArray<int> spared = [.. rows.Where(row => Values[row].Value == 0 && table.Rows[row][Harm].Value == 0)];
        if (spared.IsEmpty || Harm.IsLatency() || Harm == Harm.Recovery)
        {
            return null;
        }

        var isInEveryRun = table.Rows[Worst].Impact!.Seeds.All(seed => seed[Harm, Period] > 0);
        var isBeyondChance = spared.All(row => WorstValue.Size > 3 * Values[row].Interval?.High);
        return (IsLarge && isInEveryRun && isBeyondChance) || spared.Any(row => Values[row].IsRuledOut)
            ? this with { Worse = harmed, Better = spared }
            : null;
    }

    // The harm to reads follows the same harm to writes in the list.
    private static void Combine(List<HarmFinding> found, Harm ofWrites, Func<HarmFinding, HarmFinding, HarmFinding> combine)
    {
        var index = found.FindIndex(one => one.Harm == ofWrites);
        if (index >= 0 && found.Find(one => one.Harm == ofWrites + 1) is { } reads && found[index].IsLike(reads))
        {
            found[index] = combine(found[index], reads);
            found.RemoveAt(index + 1);
        }
    }

    private static HarmFinding ChooseLatency(HarmFinding writes, HarmFinding reads)
    {
        var isReadWorse = reads.WorstValue.Size > 1.2 * writes.WorstValue.Size;
        return (reads.IsLarge == writes.IsLarge ? isReadWorse : reads.IsLarge) ? reads : writes;
    }

    // One latency is enough to show that a fault slows requests down.
    private bool IsLike(HarmFinding other) => WorstValue.IsCausedByFault == other.WorstValue.IsCausedByFault
        && ((Harm.IsLatency() && WorstValue.IsCausedByFault) || (Period == other.Period && Worse.SequenceEqual(other.Worse)));

    private static bool IsHarm(ImpactValue value) => value.IsHarmful || value.Harm switch
    {
        Harm.Recovery => value.Value >= LongRecoverySeconds,
        _ => value.IsCausedByFault,
    };

    private static bool IsLargeHarm(ImpactValue value) => value.Harm switch
    {
        Harm.FailedWrites or Harm.FailedReads or Harm.StaleReads => value.Value >= ImpactValue.LargeShare,
        Harm.Recovery => value.IsHarmful && value.AtLeast >= LongRecoverySeconds,
        _ => value.IsHarmful,
    };
}
