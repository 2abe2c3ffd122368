using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Writes the start of a headline, which says which rows meet the target.</summary>
internal static class TargetWording
{
    private const int MaxNamedRows = 4;
    private const string OtherChoices = "but other seeds would give the faults other nodes or times.";

    /// <summary>Returns up to three sentences, or none if the scenario has no target.</summary>
    public static IEnumerable<string> Describe(ImpactTable table, CellNames names)
    {
        if (!table.HasTarget)
        {
            yield break;
        }

        var rows = Enumerable.Range(0, table.Rows.Length).ToLookup(row => table.Rows[row].Target?.Outcome);
        var (met, open) = (rows[TargetOutcome.Met].ToList(), rows[TargetOutcome.Undecided].ToList());
        var seeds = open.Max(row => table.Rows[row].Target!.SeedsNeeded) is { } count
            ? $", which would take {TargetVerdict.FormatSeeds(count)}"
            : "";
        if (table.Rows is [{ Target: { } only }])
        {
            yield return only.Outcome switch
            {
                TargetOutcome.Met => "The target is met.",
                TargetOutcome.Missed => "The target is missed.",
                TargetOutcome.NoMissYet => $"The target has {only.Text}, {OtherChoices}",
                TargetOutcome.SometimesOverloaded => "The target is not met, because some runs are overloaded.",
                TargetOutcome.Untested => "The target was not tested.",
                TargetOutcome.NotMeasured => "These stored runs cannot show that the target is met.",
                _ => $"There are not enough requests to tell whether the target is met{seeds}.",
            };
            yield break;
        }

        yield return met.Count == table.Rows.Length ? "Every row meets the target."
            : met.Count > 0 ? $"The target is met with {ListRows(met, names)}."
            : rows[TargetOutcome.Missed].Count() < table.Rows.Length ? "No row is shown to meet the target."
            : "No row meets the target.";
        if (rows[TargetOutcome.NoMissYet].ToList() is [_, ..] unmissed)
        {
            var fewest = unmissed.Select(row => table.Rows[row].Target!).MinBy(one => one.Runs)!;
            yield return $"With {ListRows(unmissed, names)}, there is {fewest.Text}, {OtherChoices}";
        }

        if (open.Count > 0)
        {
            var verb = open.Count == 1 ? "has" : "have";
            yield return $"{CountedNoun.Format(open.Count, "row")} {verb} too few requests to tell{seeds}.";
        }
    }

    /// <summary>Describes growing waits and the node that cannot keep up. Returns null if there is neither.</summary>
    public static string? DescribeOverload(ImpactRow row)
    {
        if (row is not { Target: not null, Impact: { } impact }
            || impact is { GrowingWaitRuns: 0, WorstOverload: null })
        {
            return null;
        }

        var runs = $"{impact.GrowingWaitRuns} of {CountedNoun.Format(impact.Runs, "run")}";
        string?[] sentences =
        [
            impact.GrowingWaitRuns > 0 ? $"Clients' waits keep growing in the last period of {runs}." : null,
            impact.WorstOverload is { } worst
                ? string.Create(
                    CultureInfo.InvariantCulture,
                    $"Node {worst.Node} receives up to {Math.Ceiling(worst.Load * 100)}% "
                    + $"of the work that it can serve.")
                : null,
            impact.OverloadedRuns == 0 ? "No run shows that clients' waits grow without limit." : null,
        ];
        return string.Join(' ', sentences.OfType<string>());
    }

    /// <summary>Warns of the highest load among the overloaded rows, and of the highest among the others.</summary>
    public static IEnumerable<string> WarnOfOverload(ImpactTable table, CellNames names) =>
        from row in table.Rows.Index()
        let text = DescribeOverload(row.Item)
        where text is not null
        let impact = row.Item.Impact!
        let warning = table.Rows.Length == 1 ? text : $"With {names.GetPhrase(row.Index)}: {text}"
        orderby impact.OverloadedRuns == 0, impact.WorstOverload?.Load descending
        group warning by impact.OverloadedRuns == 0 into warnings
        select warnings.First();

    private static string ListRows(List<int> rows, CellNames names)
    {
        var named = rows.Count <= MaxNamedRows ? rows.Count : MaxNamedRows - 1;
        var others = rows.Count > named ? $", and in {CountedNoun.Format(rows.Count - named, "other row")}" : "";
        return string.Join(", or with ", rows.Take(named).Select(names.GetPhrase)) + others;
    }
}
