using System.Diagnostics;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Published;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Hosting.Administration;
using DynamoKv.Web.Hosting.Running;
using DynamoKv.Web.Sessions.Experiments;

namespace DynamoKv.Web.Hosting.Experiments;

/// <summary>
/// The command "experiment": measures published results again, or runs a scenario's sweep, and prints what came of it.
/// </summary>
internal static class ExperimentVerb
{
    private static readonly TimeSpan TellEvery = TimeSpan.FromSeconds(2);

    /// <summary>Measures; gives the exit code.</summary>
    /// <exception cref="SettingException">When the words are wrong.</exception>
    public static async Task<int> RunAsync(IReadOnlyList<string> words, TextWriter output, TextWriter errors, CancellationToken stop = default)
    {
        if (words.Any(word => word is "--help" or "-h" or "-?"))
        {
            await output.WriteLineAsync(ExperimentArguments.Help);
            return 0;
        }

        var order = ExperimentArguments.Read(words);
        var experiments = OwnLatencies.IsAskedFor(order) ? [OwnLatencies.Read(order)]
            : order.Names.Count == 0
            ? PublishedResults.Of(order.Size, order.Times)
            : [.. order.Names.Select(name => Find(name, order))];
        if (order.Out is { } target)
        {
            WritableFolder.Prepare(target, "--out");
        }

        var manifest = order.Out is { } made ? ResultsManifest.Begin(made, "experiment", words, experiments.Select((one, index) => MeasuredBy(one, order, index)), TimeProvider.System) : null;

        var reports = new List<ExperimentReport>();
        foreach (var experiment in experiments)
        {
            var watch = Stopwatch.StartNew();
            var report = await MeasureAsync(experiment, order, errors, stop);
            reports.Add(report);
            await TellAsync(experiment, report, output);
            TellFigures(report, order.Figures, output);
            var verdict = report.AssertsNothing
                ? ReportText.NothingAsserted
                : $"Agrees with expected results: {ReportText.Word(report.Agrees)}";
            await output.WriteLineAsync(Said(
                $"\n{verdict} (seeds {report.Seeds}; {report.Parts:N0} parts; {watch.Elapsed.TotalSeconds:0.0} s)\n"));
        }

        manifest?.End();
        if (words.Contains("--figure") && !experiments.Any(one => one is SweepExperiment))
        {
            await errors.WriteLineAsync("--figure was ignored because it applies only to the sweep of a scenario file.");
        }

        await errors.WriteLineAsync(order.Out is null
            ? "Add '--out results' to save all metrics as CSV files and generate plots."
            : $"Tables and plots were written to '{order.Out}'.");
        return reports.Any(report => report.Agrees == Agreement.No) ? RunVerb.NotAsExpected : reports.All(report => report.Agrees == Agreement.Yes) ? 0 : RunVerb.Unknown;
    }

    private static MeasuredFile MeasuredBy(IExperiment experiment, ExperimentArguments order, int index)
    {
        var (first, last) = (experiment.Parts.Min(part => part.Seed), experiment.Parts.Max(part => part.Seed));
        var path = experiment is OwnStaleness ? order.Names[1] : experiment is SweepExperiment ? order.Names[index] : null;
        return new MeasuredFile(experiment.Name, path is null ? null : ResultsManifest.Typed(path), path is null ? null : MeasuredFile.HashOf(path), first, last);
    }

    private static IExperiment Find(string name, ExperimentArguments order)
    {
        if (PublishedResults.Find(name, order.Size, order.Times) is { } known)
        {
            return known;
        }

        if (!File.Exists(name))
        {
            throw new SettingException(
                $"'{name}' is neither the name of a published result nor "
                + $"an existing file. {MeantWord.SeeHelp("experiment")}");
        }

        var (file, problems) = ScenarioReader.Read(File.ReadAllBytes(name));
        return file is not null
            ? new SweepExperiment(file) { Drawn = order.Figures }
            : throw new SettingException(string.Join('\n', problems.Select(problem => $"{name}: {problem}")));
    }

    private static async Task<ExperimentReport> MeasureAsync(IExperiment experiment, ExperimentArguments order, TextWriter errors, CancellationToken stop)
    {
        var folder = order.Out is { } path ? new ExperimentFolder(path) : null;
        var lines = folder?.Kept(experiment) ?? [];
        var (before, watch, toldAt) = (lines.Count, Stopwatch.StartNew(), TimeSpan.Zero);
        ExperimentPart[] missing = [.. experiment.Parts.Where(part => !lines.ContainsKey(part.Number))];
        await PartRunner.RunAsync(experiment, missing, order.Parallel, OnDone, stop);
        var report = experiment.Conclude(lines);
        folder?.Write(experiment, report);
        return report;

        void OnDone(ExperimentPart part, string line)
        {
            folder?.Add(experiment, part, line);
            lock (watch)
            {
                lines.Add(part.Number, line);
                if (watch.Elapsed - toldAt < TellEvery || lines.Count == experiment.Parts.Length)
                {
                    return;
                }

                toldAt = watch.Elapsed;
                var rate = new ProgressRate(lines.Count, experiment.Parts.Length, lines.Count - before, watch.Elapsed);
                errors.WriteLine(Said(
                    $"{experiment.Name}: {rate.Done:N0} of {rate.Parts:N0} parts, {rate.PerSecond:0.0} per second, {rate.Left?.TotalSeconds:0} s remaining"));
            }
        }
    }

    private static async Task TellAsync(IExperiment experiment, ExperimentReport report, TextWriter output)
    {
        await output.WriteLineAsync($"{experiment.Title} ({experiment.Name})\n{experiment.Claim}\n");
        var table = experiment is OwnStaleness ? new TextTable("Metric", "Predicted", "Measured", "95% CI", "Samples", "Agrees")
            : report.Cells.IsEmpty ? new TextTable("Metric", "Published", "Independent estimate", "Measured", "95% CI", "Samples", "Agrees")
            : new TextTable("Cell", "Measured", "Samples", "Agrees");
        foreach (var row in report.Rows)
        {
            if (experiment is OwnStaleness)
            {
                table.Add(row.What, row.Independent, row.Measured, row.Interval, row.Trials, ReportText.Word(row.Agrees));
            }
            else if (report.Cells.IsEmpty)
            {
                table.Add(row.What, row.Published, row.Independent, row.Measured, row.Interval, row.Trials, ReportText.Word(row.Agrees));
            }
            else
            {
                table.Add(row.What, row.Measured, row.Trials, row.IsAsserted ? ReportText.Word(row.Agrees) : "-");
            }
        }

        table.Write(output);
        if (report.Summary.Length > 0)
        {
            await output.WriteLineAsync(report.Summary);
        }

        foreach (var row in report.Rows.Where(row => row.Agrees == Agreement.No))
        {
            await output.WriteLineAsync($"  {row.What}: {row.Reason}");
        }
    }

    private static void TellFigures(ExperimentReport report, ImmutableArray<string> figures, TextWriter output)
    {
        if (report.Cells.IsEmpty)
        {
            return;
        }

        var table = new TextTable(["Cell", .. figures]);
        foreach (var (row, cell) in report.Rows.Zip(report.Cells))
        {
            table.Add([row.What, .. figures.Select(word => cell.Figures.FirstOrDefault(one => one.Word == word)?.Text)]);
        }

        output.WriteLine("\nMetrics, with 95% confidence intervals in brackets:");
        table.Write(output);
    }

    private static string Said(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
