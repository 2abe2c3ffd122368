using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Web.Cli.Admin;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Formats what the results of real runs have in addition to those of simulated runs.</summary>
internal static class RealRunTable
{
    public static ImmutableArray<string> CsvColumns { get; } =
        ["real", "overloaded", "interrupted", "send_lag_p99_ms", "fault_lag_ms", "longest_stall_ms", "cpu_share"];

    /// <summary>Returns the values of <see cref="CsvColumns"/>, or nothing for a simulated run.</summary>
    public static string[] FormatCsvFields(RealRunRecord? run) => run is null ? [] :
    [
        "yes", run.Overloaded ? "yes" : "no", run.Interrupted ? "yes" : "no",
        .. new[] { run.SendLagP99Ms, run.FaultLagMs, run.LongestStallMs, run.CpuShare }
            .Select(value => value?.ToString(CultureInfo.InvariantCulture) ?? ""),
    ];

    /// <summary>
    /// Returns how often each assertion failed and how many runs kept their schedule, or an empty string for
    /// simulated runs.
    /// </summary>
    public static string Format(IReadOnlyList<CellRuns> cells, int? maxWidth = null)
    {
        RealRunRecord[] runs = [.. cells.SelectMany(cell => cell.Runs).Select(run => run.Real).OfType<RealRunRecord>()];
        if (runs.Length == 0)
        {
            return "";
        }

        using var text = new StringWriter(CultureInfo.InvariantCulture) { NewLine = "\n" };
        if (cells.Any(cell => cell.Runs is [{ Verdicts.Count: > 0 }, _, ..]))
        {
            text.WriteLine();
            BuildFailureRates(cells).Write(text, maxWidth);
        }

        var (overloaded, interrupted) = (runs.Count(run => run.Overloaded), runs.Count(run => run.Interrupted));
        text.WriteLine();
        text.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"Runs on real processes: {runs.Count(run => run.IsValid):N0} of {runs.Length:N0} completed on schedule, "
            + $"{overloaded:N0} overloaded, {interrupted:N0} interrupted."));
        if (overloaded + interrupted > 0)
        {
            text.WriteLine(
                "The impact table and the values by node leave out the runs that did not complete on schedule. "
                + "The other metrics include them, so do not cite those.");
        }

        return text.ToString();
    }

    // A rate counts only runs that kept their schedule and reached a verdict. Other runs would bias it.
    private static TextTable BuildFailureRates(IEnumerable<CellRuns> cells)
    {
        var table = new TextTable("Scenario", "Assertion", "Failed in", "Failure rate (95% CI)", "Not counted")
        {
            KeyColumns = 2,
        };
        foreach (var (title, runs, _) in cells)
        {
            var verdicts = runs.SelectMany(run => run.Verdicts.Select(verdict =>
                (verdict.Id, verdict.Outcome, Counts: run.Real!.IsValid && verdict.Outcome != "unknown")));
            foreach (var assertion in verdicts.GroupBy(verdict => verdict.Id))
            {
                var failed = new Proportion(
                    assertion.Count(verdict => verdict is { Counts: true, Outcome: "fail" }),
                    assertion.Count(verdict => verdict.Counts));
                table.Add(
                    title, assertion.Key,
                    string.Create(CultureInfo.InvariantCulture, $"{failed.Hits:N0} of {failed.Trials:N0} runs"),
                    FormatRate(failed), assertion.Count(verdict => !verdict.Counts));
            }
        }

        return table;
    }

    private static string FormatRate(Proportion failed) => failed.Trials == 0
        ? ""
        : $"{FormatPercent(failed.Share, 2)} ({FormatPercent(failed.Wilson().Low, 2)} to "
            + $"{FormatPercent(failed.Wilson().High, 2)})";
}
