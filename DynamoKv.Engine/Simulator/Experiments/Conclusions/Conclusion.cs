using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>States what an impact table shows, in at most two sentences and 40 words.</summary>
internal sealed class Conclusion
{
    private const int MinRowsToChooseFrom = 4;

    private readonly RowComparer _comparer;
    private readonly FaultNouns _faults;

    /// <param name="cells">The cells of one scenario. Must not be empty.</param>
    /// <param name="isComplete">True if every seed has finished.</param>
    public Conclusion(ImmutableArray<SweepCellReport> cells, bool isComplete)
    {
        Table = new ImpactTable([.. cells.Select(cell => cell.Impact!)], isComplete);
        Names = new CellNames([.. Table.Rows.Select(row => row.Cell)]);
        (_comparer, _faults) = (new RowComparer(Table), FaultNouns.Create(Table));
        if (cells.Any(cell => cell.Impact!.Impact is null))
        {
            Text = cells.Any(cell => cell.Runs == 0)
                ? "Some rows have no runs yet."
                : "The impact was not measured, because an older version stored these runs. Run the scenario again.";
            return;
        }

        Findings = HarmFinding.FindAll(Table, _comparer);
        var chart = ChartFinding.Find(cells, _comparer, Names);
        RanksRows = Findings.Any(finding => !finding.Worse.IsEmpty) || chart is { RanksRows: true };
        Text = ClausePacker.Pack([.. ListClauses(chart).OfType<ConclusionClause>().DefaultIfEmpty(DescribeUnknown())]);
    }

    public ImpactTable Table { get; }

    public CellNames Names { get; }

    /// <summary>The harm that was found, most important first.</summary>
    public IReadOnlyList<HarmFinding> Findings { get; } = [];

    /// <summary>True if any row was found to be worse than another.</summary>
    public bool RanksRows { get; }

    public string Text { get; }

    private IEnumerable<int> Rows => Enumerable.Range(0, Table.Rows.Length);

    /// <summary>Returns the conclusion of a sweep, or null if the report is of something else or has no workload.</summary>
    /// <param name="hasAllCells">False if the report covers only some of the sweep's cells.</param>
    public static Conclusion? Create(ExperimentReport report, bool hasAllCells = true) =>
        report.Cells.Any(cell => cell.Impact is { HasWorkload: true })
            ? new(report.Cells, hasAllCells && report.Done >= report.Parts)
            : null;

    private IEnumerable<ConclusionClause?> ListClauses(ChartFinding? chart)
    {
        var writer = new FindingWriter(Table, Names, _faults);
        var (choice, precondition) = (DescribeOnlyHarmlessRows(), FindPrecondition(chart));
        var major = Findings.Where(finding => IsMajor(finding, choice is null)).ToList();
        var (faultless, isLossFirst) = (DescribeAbsenceOfHarm(), major is [{ Harm: Harm.LostWrites }, ..]);
        return
        [
            .. major.Take(isLossFirst ? 1 : 0).Select(finding => writer.Write(finding, isEssential: true)),
            precondition, choice,
            .. major.Skip(isLossFirst ? 1 : 0).Select(finding => writer.Write(finding, isEssential: true)),
            Table.HasFaults ? faultless : null,
            chart?.Clause,
            precondition is null ? DescribeAbsenceOfRanking() : null,
            .. Findings.Except(major).Select(finding =>
                writer.Write(finding, isEssential: finding == Findings[0] && finding.WorstValue.IsHarmful)),
            Table.HasFaults ? null : faultless,
        ];
    }

    // All large harm is stated, and so are the worst harm of the faults and the other side of a trade-off.
    private bool IsMajor(HarmFinding finding, bool includesTradeOff)
    {
        var largeCount = Findings.Count(one => one.IsLarge);
        if (finding.IsLarge)
        {
            var isOvershadowed = finding.Harm == Harm.Recovery ? largeCount > 2
                : finding.Harm.IsFailure()
                    && Findings.Any(other => other.Harm.IsFailure() && other.WorstValue.Size > 5 * finding.WorstValue.Size);
            return !isOvershadowed || !finding.Worse.IsEmpty;
        }

        var first = Findings[0];
        if (finding == first)
        {
            return finding.WorstValue.IsCausedByFault || (!Table.HasFaults && finding.WorstValue.IsHarmful);
        }

        var otherSide = Findings.Skip(1).FirstOrDefault(other => other.Worse.Intersect(first.Better).Any()
            && other.Better.Intersect(first.Worse).Any());
        return includesTradeOff && largeCount <= 2 && finding == otherSide && IsMajor(first, includesTradeOff);
    }

    private ConclusionClause? DescribeOnlyHarmlessRows()
    {
        Harm[] harms = [Harm.LostWrites, Harm.FailedWrites, Harm.FailedReads, Harm.StaleReads];
        int[] harmless = [.. Rows.Where(row => harms.All(harm => Table.Rows[row][harm].Value == 0))];
        var isChoice = Table is { IsComplete: true, Rows.Length: >= MinRowsToChooseFrom }
            && Findings.Count(finding => harms.Contains(finding.Harm) && !finding.Worse.IsEmpty) > 1
            && Findings[0].Harm != Harm.LostWrites;
        return isChoice && Names.Describe(harmless) is { } name
            ? new(IsEssential: true, $"only {name} had no failed requests and no stale reads")
            : null;
    }

    private ConclusionClause? DescribeAbsenceOfHarm()
    {
        var values = Table.Rows.SelectMany(row => row.Values).ToList();
        if (values.Where(value => value.Harm.IsFailure()).All(value => value.Value is null))
        {
            return null;
        }

        var caveat = UnmeasuredHarm.Describe(Table) is { } gap ? $", but {gap}" : "";
        if (!Table.HasFaults)
        {
            var claim = caveat.Length > 0
                ? $"no request failed{caveat}"
                : "no lost writes, failed requests or stale reads were seen";
            return Findings.Any(finding => finding.Harm <= Harm.StaleReads) ? null : new(IsEssential: false, claim);
        }

        // Every fault takes some time to recover from, so only a finding makes that time harm.
        if (Findings.Any(finding => finding.WorstValue.IsCausedByFault)
            || values.Exists(value => value is { IsCausedByFault: true, Harm: not Harm.Recovery }))
        {
            return null;
        }

        var hasOtherHarm = Findings.Any(finding => finding.IsLarge);
        var wasInterrupted = !Findings.Any(finding => finding.Harm.IsFailure())
            && Table.Rows.Any(row => row.Impact!.InterruptedReads + row.Impact.InterruptedWrites > 0);
        return new(IsEssential: true, $"{_faults.Noun} {(hasOtherHarm ? "added" : "did")} no measurable harm"
            + (wasInterrupted ? " beyond interrupting the requests in flight" : "") + caveat);
    }

    private ConclusionClause? DescribeAbsenceOfRanking()
    {
        if (RanksRows || Table is not { IsComplete: true, Rows.Length: > 1 })
        {
            return null;
        }

        var needsSeeds = !_comparer.CanRank || IsFarApart(Harm.WriteLatency) || IsFarApart(Harm.ReadLatency)
            || Findings.Any(finding => finding is { IsLarge: true, Varies: true });
        if (needsSeeds)
        {
            return new(IsEssential: false, "more seeds are needed to tell whether the rows differ");
        }

        // If small harm varies visibly, stating it is more useful than calling the difference insignificant.
        return Findings.Any(finding => finding.Varies)
            ? null
            : new(IsEssential: false, "no significant difference was found between the rows");
    }

    private bool IsFarApart(Harm harm) =>
        Table.Rows.Max(row => row[harm].Value) > 1.5 * Table.Rows.Min(row => row[harm].Value);

    private ConclusionClause? FindPrecondition(ChartFinding? chart)
    {
        var files = Table.Rows.Select(row => row.Cell.File).ToList();
        var axes = Table.Rows[0].Cell.Values;
        var unmet = axes
            .Select((axis, index) => (Index: index, Precondition: SettingPrecondition.FindUnmet(axis.Path, files)))
            .FirstOrDefault(axis => axis.Precondition is not null && ChangedNothing(axis.Index)).Precondition;
        return unmet is null || (axes.Length == 1 && chart is { RanksRows: true })
            ? null
            : new(IsEssential: true, $"{unmet.Text} to {unmet.Purpose}", unmet.Text);
    }

    // Looks at the rows that differ in this field alone.
    private bool ChangedNothing(int axis)
    {
        var groups = Rows.GroupBy(row => string.Join('\n', Table.Rows[row].Cell.Values.RemoveAt(axis))).ToList();
        return groups.Count < Table.Rows.Length && !Findings.Any(finding => groups.Exists(rows => Differ(finding, rows)));

        static bool Differ(HarmFinding finding, IEnumerable<int> rows)
        {
            double[] sizes = [.. rows.Select(row => finding.Values[row].Size ?? 0)];
            return (finding.IsLarge || !finding.Worse.IsEmpty) && RowComparer.Matters(finding.Harm, sizes.Max(), sizes.Min());
        }
    }

    private ConclusionClause DescribeUnknown() => new(
        IsEssential: true,
        Table.HasFaults ? $"no requests were sent {_faults.GetTime(RunPeriod.During)}" : "no requests were sent");
}
