using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>An impact table, a headline that compares its rows, and notes on how to read it.</summary>
internal sealed class Conclusion
{
    public const string OneSeed = "One seed cannot show whether a difference is due to chance.";

    public const string BlindWrites =
        "Writes without a context replace values that no client has read. This is not counted as a loss.";

    public const string HeldRequestsFail =
        "Requests that were answered only because the end of the run lifted a fault count as timed out.";

    public const string UnretriedTimeouts =
        "The .NET client never repeats a write that timed out, because it may have been stored.";

    private readonly ImmutableArray<string> _answer, _rest = [];

    /// <param name="cells">The cells of one scenario. Must not be empty.</param>
    /// <param name="isComplete">True if every seed has finished.</param>
    public Conclusion(ImmutableArray<SweepCellReport> cells, bool isComplete)
    {
        Table = new ImpactTable([.. cells.Select(cell => cell.Impact!)], isComplete);
        Names = new CellNames([.. Table.Rows.Select(row => row.Cell)]);
        if (cells.Any(cell => cell.Impact!.Impact is null))
        {
            _answer = cells.Any(cell => cell.Runs == 0)
                ? ["Some rows have no runs yet."]
                : [$"The impact was not measured. {SweepRunUpgrade.Notice}"];
            return;
        }

        Claims = new HeadlineClaims(Table, Names).Select();
        Verdict = [.. TargetWording.Describe(Table, Names)];
        var faults = new FaultEffectWording(Table, Names);
        (UntestedFaults, FaultLines) = ([.. faults.DescribeUntested()], [.. faults.DescribeAll()]);
        (var answer, _rest) = new HeadlineWriter(Table, Names).Write(Claims);
        _answer = [.. UntestedFaults, .. answer];
        string?[] notes =
        [
            new BulkCopyWording(Table, Names).DescribeLateKeys(), Table.Rows.Any(HasUnretriedTimeouts) ? UnretriedTimeouts : null,
            DescribeRestarts(), Table.Rows.Any(row => row.Impact!.HasHeldRequests) ? HeldRequestsFail : null,
            Table.Rows.Any(HasBlindWrites) ? BlindWrites : null, UnmeasuredHarm.Describe(Table),
            DescribeMissingPrecondition(), ComparesOneSeed() ? OneSeed : null,
        ];
        Notes = [.. notes.OfType<string>()];
        Warnings = [.. SkippedActionWarnings.Describe(Table), .. TargetWording.WarnOfOverload(Table, Names)];
        Warnings = [.. Warnings, .. SetupWarnings.Describe([.. Table.Rows.Select(row => row.Cell)], Names)];
    }

    /// <summary>Creates a conclusion whose text has already been written.</summary>
    public Conclusion(
        ImpactTable table, (ImmutableArray<string> Verdict, ImmutableArray<string> Answer) headline,
        ImmutableArray<string> notes, ImmutableArray<string> warnings)
    {
        (Table, (Verdict, _answer), Notes, Warnings) = (table, headline, notes, warnings);
        Names = new CellNames([.. table.Rows.Select(row => row.Cell)]);
    }

    public ImpactTable Table { get; }

    public CellNames Names { get; }

    /// <summary>The cells that the headline and the findings restate.</summary>
    public ImmutableArray<HeadlineClaim> Claims { get; } = [];

    /// <summary>Up to three sentences on the rows that meet the target. Empty without one.</summary>
    public ImmutableArray<string> Verdict { get; } = [];

    /// <summary>A sentence for each fault that no request met.</summary>
    public ImmutableArray<string> UntestedFaults { get; } = [];

    /// <summary>
    /// The text to show in bold: the verdict or, without a target, any lost writes and the largest difference.
    /// </summary>
    public string Headline => Verdict is [var verdict, ..] ? verdict : string.Join(' ', _answer);

    /// <summary>The other findings, each for a line of its own.</summary>
    public ImmutableArray<string> Findings => Verdict.IsEmpty ? _rest : [.. Verdict.Skip(1), .. _answer, .. _rest];

    /// <summary>One line for each fault, with what it touched.</summary>
    public ImmutableArray<string> FaultLines { get; init; } = [];

    /// <summary>
    /// Sentences on a restart, on writes without a context, on what was not measured, on a missing precondition, and
    /// on a comparison of single runs.
    /// </summary>
    public ImmutableArray<string> Notes { get; } = [];

    /// <summary>Sentences on the actions that did not happen. Show them wherever the table is shown.</summary>
    public ImmutableArray<string> Warnings { get; } = [];

    /// <summary>The headline, the findings, the notes together, and the faults.</summary>
    public ImmutableArray<string> Lines =>
        [Headline, .. Findings, .. Notes.IsEmpty ? [] : new[] { string.Join(' ', Notes) }, .. FaultLines];

    /// <summary>The headline, the findings and the notes as one paragraph.</summary>
    public string Text => string.Join(' ', [Headline, .. Findings, .. Notes]);

    /// <summary>Returns the conclusion of a sweep, or null if the report is of something else or has no workload.</summary>
    /// <param name="hasAllCells">False if the report covers only some of the sweep's cells.</param>
    public static Conclusion? Create(ExperimentReport report, bool hasAllCells = true) =>
        report.Cells.Any(cell => cell.Impact is { HasWorkload: true })
            ? new(report.Cells, hasAllCells && report.Done >= report.Parts)
            : null;

    private static bool HasUnretriedTimeouts(ImpactRow row) =>
        row.Cell.File.Workload?.Retry is { FollowsDotNetClient: true, Max: > 0 }
        && row[Harm.FailedWrites] is { IsMarked: true } writes
        && writes.Causes.Any(one => one.Cause == FailureCause.Timeout);

    // Clients that never read have no context to send. A script often omits it only from the first write of a key.
    private static bool HasBlindWrites(ImpactRow row) => row.Cell.File.Workload switch
    {
        { Clients: > 0, Mix.Put: > 0 } and ({ Puts: PutMode.Blind } or { Puts: PutMode.LastRead, Mix.Get: 0 }) => true,
        { } workload => workload.Script.Select(step => step.Ask).OfType<ScriptOperation.Put>()
            .GroupBy(put => put.Key).SelectMany(puts => puts.Skip(1))
            .Any(put => put is { Context: ScriptContext.None, OnlyIfAbsent: false }),
        null => false,
    };

    private string? DescribeRestarts()
    {
        string[] nodes = [.. Table.Rows.SelectMany(row => row.Impact!.RestartedNodes).Distinct().Order(StringComparer.Ordinal)];
        var (subject, pronoun) = nodes is [var only] ? ($"Node {only} was", "it") : ($"Nodes {string.Join(", ", nodes)} were", "them");
        return nodes.Length == 0
            ? null
            : $"{subject} restarted when the workload ended, so \"{Harm.Recovery.GetHeading()}\" does not show a recovery without {pronoun}.";
    }

    private bool ComparesOneSeed() =>
        Table.IsComplete && Table.Rows.Any(row => row.Impact!.Runs == 1) && Claims.Any(claim => claim.Best is not null);

    private string? DescribeMissingPrecondition()
    {
        var files = Table.Rows.Select(row => row.Cell.File).ToList();
        foreach (var (axis, (path, _)) in Table.Rows[0].Cell.Values.Index())
        {
            if (SettingPrecondition.FindUnmet(path, files) is { } unmet && ChangedNothing(axis))
            {
                return ValueWords.Capitalize($"{unmet.Text} to {unmet.Purpose}.");
            }
        }

        return null;
    }

    // Compares the rows that differ in this field alone.
    private bool ChangedNothing(int axis)
    {
        var groups = Table.Rows.GroupBy(row => string.Join('\n', row.Cell.Values.RemoveAt(axis))).ToList();
        return groups.Count < Table.Rows.Length && !groups.Exists(rows => RowComparer.Differ([.. rows]));
    }
}
