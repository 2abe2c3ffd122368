using DynamoKv.Engine.RunRecords;
using DynamoKv.Web.UI.Experiments.Page.Report;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Prints the results of 'run' and 'merge', and fits them to the terminal if there is one.</summary>
/// <param name="printsDetails">True to print every table in a terminal too. Redirected output always has them.</param>
internal sealed class ResultsPrinter(CommandContext context, bool printsDetails)
{
    private static readonly string[] TableFiles = ["impact.csv", "results.csv", "means.csv", "timeline.csv"];

    // Null if the output is redirected.
    private readonly int? _width = context.Streams.GetOutputWidth();

    /// <summary>Prints unexpected verdicts (or all verdicts of a single run), then the tables.</summary>
    public async Task PrintResultsAsync(RunSweeps sweeps)
    {
        foreach (var line in ListVerdicts(sweeps))
        {
            await PrintLineAsync(line);
        }

        var tables = _width is { } width && !printsDetails
            ? ResultsText.FormatBrief(sweeps, width)
            : ResultsText.FormatAll(sweeps, _width);
        await context.Output.WriteLineAsync();
        await context.Output.WriteAsync(Fit(tables));
    }

    public Task PrintLineAsync(string line) => context.Output.WriteLineAsync(Fit(line));

    /// <summary>Prints advice or a warning to standard error.</summary>
    public Task PrintNoticeAsync(string notice) => context.Error.WriteLineAsync(Fit(notice));

    /// <summary>Ends the output with the one file to open.</summary>
    /// <param name="folder">The results folder, or null if there is none.</param>
    public async Task PrintReportPathAsync(string? folder)
    {
        await context.Output.WriteLineAsync();
        if (folder is not null)
        {
            var tables = TableFiles.Where(name => File.Exists(Path.Combine(folder, name)));
            await PrintLineAsync($"Tables to load, such as with pandas: {string.Join(", ", tables)}");
        }

        await context.Output.WriteLineAsync(folder is null
            ? Fit("Nothing was saved. Add '--out results' to save a report with charts.")
            : $"Report: {Path.Combine(folder, ReportPage.FileName)}");
    }

    private string Fit(string text) => _width is { } width ? TextWrapper.Wrap(text, width) : text;

    private static IEnumerable<string> ListVerdicts(RunSweeps sweeps)
    {
        var isOnlyRun = sweeps.Records.Count == 1;
        foreach (var record in sweeps.Sort(sweeps.Records).Where(record => record.AsExpected != true || isOnlyRun))
        {
            var cell = record.Cell.Length == 0 ? "" : $" ({sweeps.GetLabel(record)})";
            yield return $"{record.Scenario}{cell}, seed {record.Seed}:";
            if (record.StoppedBecause is { } reason)
            {
                yield return $"  Stopped: {reason}";
            }

            if (record.Real is { OverloadedBecause: { } overload })
            {
                yield return $"  Overloaded: {overload}";
            }

            if (record.IdleSteps is { } idle)
            {
                yield return $"  {idle}";
            }

            foreach (var verdict in record.Verdicts.Where(verdict => verdict.AsExpected != true || isOnlyRun))
            {
                yield return $"  {FormatVerdict(record, verdict)}";
            }
        }
    }

    private static string FormatVerdict(RunRecord record, VerdictRecord verdict)
    {
        var doubt = record.Real is { IsValid: false } && verdict.AsExpected is null ? ", not counted" : "";
        var result = verdict.Expected == "any"
            ? $"measured{doubt}"
            : $"{verdict.Outcome} (expected: {verdict.Expected}{doubt})";
        return $"{verdict.Id} {verdict.Kind}: {result}. {verdict.Sentence}";
    }
}
