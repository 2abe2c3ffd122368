using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.UI.Experiments.Page.Impact;

/// <summary>The wording that the impact table and its details share between the page and the report.</summary>
internal static class ImpactLabels
{
    /// <summary>Returns the words under a column's heading, such as "at worst".</summary>
    public static string GetScope(ImpactTable table, Harm column) => column switch
    {
        Harm.LostWrites => ImpactText.PerRun,
        Harm.Siblings => ImpactText.OfReads,
        Harm.Recovery when !table.HasFaults => ImpactText.AfterLastWrite,
        Harm.Recovery =>
            table.Rows.Any(row => row.Cell.File.Faults.Length > 1) ? ImpactText.AfterFaults : ImpactText.AfterFault,
        _ => table.Rows.Any(row => row.HasPeriods) ? ImpactText.AtWorst : ImpactText.WholeRun,
    };

    /// <summary>Returns the words under the target's heading, or an empty string if the rows' targets differ.</summary>
    public static string GetTargetScope(ImpactTable table) =>
        table.Rows.Select(row => row.Cell.File.Target).Distinct().ToList() is [var target] ? Describe(target) : "";

    public static string Describe(ServiceTarget target) => string.Join(", ", new[]
    {
        target.Success is { } share ? TextTemplate.Format(ImpactText.TargetSuccess, share) : null,
        target.P99 is { } time ? TextTemplate.Format(ImpactText.TargetP99, DurationText.Exact(time)) : null,
    }.OfType<string>());

    /// <summary>Capitalizes a line that is only words, such as "Ruled out".</summary>
    public static string Format(ImpactLine line) => line is { Value: not null } && !line.Text.Any(char.IsAsciiDigit)
        ? ValueWords.Capitalize(line.Text)
        : line.Text;

    /// <summary>Joins clauses with commas and a final "and". Returns null if there are none.</summary>
    public static string? JoinClauses(IEnumerable<string> clauses) => clauses.ToArray() switch
    {
        [] => null,
        [var only] => only,
        [.. var others, var last] => TextTemplate.Format(ImpactText.ClausesAnd, string.Join(", ", others), last),
    };
}
