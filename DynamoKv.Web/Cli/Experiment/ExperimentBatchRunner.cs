using System.Diagnostics;
using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Published;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.Cli.Run;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Experiments;

namespace DynamoKv.Web.Cli.Experiment;

/// <summary>Runs published experiments and scenario sweeps one at a time, then prints and saves the results.</summary>
internal sealed class ExperimentBatchRunner(ExperimentArguments arguments, CommandContext context)
{
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(2);

    private readonly Dictionary<IExperiment, ScenarioSource> _sources = [];

    /// <summary>Runs the experiments and returns the exit code.</summary>
    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var (output, errors) = (context.Output, context.Error);
        var experiments = PbsExperimentCommand.IsRequested(arguments)
            ? [PbsExperimentCommand.CreateExperiment(arguments, errors)]
            : arguments.Names.Count == 0 ? PublishedResults.Of(arguments.Size, arguments.TrialMultiplier)
            : ResolveExperiments();
        ResultsManifest? manifest = null;
        if (arguments.OutputFolder is { } target)
        {
            WritableFolder.Prepare(target, "--out");
            ResultVersions.RequireCurrent(target);
            manifest = ResultsManifest.Start(
                target, "experiment", context.Arguments, experiments.Select(CreateManifestEntry), TimeProvider.System);
        }

        var reports = new List<ExperimentReport>();
        foreach (var experiment in experiments)
        {
            var watch = Stopwatch.StartNew();
            var report = await MeasureAsync(experiment, cancellationToken);
            reports.Add(report);
            await PrintReportAsync(experiment, report, output);
            PrintMetrics(report, (experiment as SweepExperiment)?.Drawn ?? [], output);
            if (experiment is SweepExperiment sweep)
            {
                var assumptions = ScenarioAssumptions.Describe([.. sweep.SweptCells.Select(cell => cell.File)]);
                await output.WriteLineAsync($"\n{string.Join('\n', assumptions)}", CancellationToken.None);
            }

            var verdict = report.AssertsNothing
                ? ReportText.NothingAsserted
                : $"Agrees with expected results: {ReportText.Word(report.Agrees)}";
            await output.WriteLineAsync(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"\n{verdict} (seeds {report.Seeds}; {report.Parts:N0} parts; {watch.Elapsed.TotalSeconds:0.0} s)\n"),
                CancellationToken.None);
        }

        manifest?.Complete();
        if (arguments.Metrics is not null && !experiments.OfType<SweepExperiment>().Any())
        {
            await errors.WriteLineAsync(
                "--figure was ignored because it applies only to the sweep of a scenario file.",
                CancellationToken.None);
        }

        await errors.WriteLineAsync(
            arguments.OutputFolder is null
                ? "Add '--out results' to save all metrics as CSV files and generate plots."
                : $"Tables and plots were written to '{arguments.OutputFolder}'.",
            CancellationToken.None);
        return reports.Any(report => report.Agrees == Agreement.No) ? ExitCodes.Failure
            : reports.All(report => report.Agrees == Agreement.Yes) ? ExitCodes.Success
            : ExitCodes.Inconclusive;
    }

    private ManifestScenario CreateManifestEntry(IExperiment experiment, int index)
    {
        var (first, last) = (experiment.Parts.Min(part => part.Seed), experiment.Parts.Max(part => part.Seed));
        var path = experiment is OwnStaleness ? arguments.Names[1]
            : experiment is SweepExperiment ? arguments.Names[index]
            : null;
        return path is null
            ? new ManifestScenario(experiment.Name, null, null, first, last)
            : new ManifestScenario(experiment.Name, ResultsManifest.AbbreviateHomePath(path), ManifestScenario.ComputeFileHash(path), first, last);
    }

    private ImmutableArray<IExperiment> ResolveExperiments()
    {
        var published = arguments.Names
            .Select(name => PublishedResults.Find(name, arguments.Size, arguments.TrialMultiplier)).ToArray();
        var sources = arguments.Names
            .Zip(published, (name, known) => known is null ? ReadScenario(name) : null).ToArray();
        ScenarioFile[] files = [.. sources.OfType<ScenarioSource>().Select(source => source.File)];
        var metrics = files.Length == 0
            ? []
            : SweepMetricsOption.Resolve(arguments.Metrics ?? SweepExperiment.UsualFigures, files);
        return [.. published.Zip(sources, (known, source) => known ?? CreateSweep(source!))];

        SweepExperiment CreateSweep(ScenarioSource source)
        {
            var sweep = new SweepExperiment(source.File)
            {
                Drawn = metrics,
                Redrawn = Directory.Exists(arguments.OutputFolder) ? [.. ReportFiles.ListFigures(arguments.OutputFolder)] : [],
            };
            _sources.Add(sweep, source);
            return sweep;
        }
    }

    private static ScenarioSource ReadScenario(string name) => File.Exists(name)
        ? ScenarioSource.Load(name)
        : throw InputFile.CreateError($"'{name}' is not a published result, a bundled scenario or an existing file. "
            + ScenarioSource.SuggestName(
                name, SpellingSuggestions.FormatHelpHint("experiment"), ExperimentCommand.PublishedExperimentNames));

    private async Task<ExperimentReport> MeasureAsync(IExperiment experiment, CancellationToken cancellationToken)
    {
        var folder = arguments.OutputFolder is { } path ? new ExperimentFolder(path) : null;
        var recorded = experiment is SweepExperiment sweep && arguments.OutputFolder is { } target
            ? RecordedSweep.Open(sweep, _sources[sweep], target, arguments.FilesToKeep, context.Error)
            : null;
        var lines = folder?.LoadCompletedParts(experiment) ?? [];
        if (experiment is SweepExperiment && lines.Values.Select(SweepRun.FromLine).Any(SweepRunUpgrade.NeedsNotice))
        {
            await context.Error.WriteLineAsync(SweepRunUpgrade.Notice, CancellationToken.None);
        }

        var (resumed, watch, reportedAt) = (lines.Count, Stopwatch.StartNew(), TimeSpan.Zero);
        ExperimentPart[] missing = [.. experiment.Parts.Where(part => !lines.ContainsKey(part.Number))];
        await ExperimentPartRunner.RunAsync(
            recorded is null ? experiment.Run : recorded.Run, missing, arguments.MaxParallelism, OnPartCompleted,
            cancellationToken);
        var report = experiment.Conclude(lines);
        recorded?.WriteTables();
        if (arguments.OutputFolder is not null)
        {
            ReportFiles.Write(arguments.OutputFolder, experiment, report);
        }

        return report;

        void OnPartCompleted(ExperimentPart part, string line)
        {
            folder?.AppendPart(experiment, part, line);
            lock (watch)
            {
                lines.Add(part.Number, line);
                if (watch.Elapsed - reportedAt < ProgressInterval || lines.Count == experiment.Parts.Length)
                {
                    return;
                }

                reportedAt = watch.Elapsed;
                var rate = new ExperimentRunProgress(lines.Count, experiment.Parts.Length, lines.Count - resumed, watch.Elapsed);
                context.Error.WriteLine(string.Create(
                    CultureInfo.InvariantCulture,
                    $"{experiment.Name}: {rate.CompletedParts:N0} of {rate.TotalParts:N0} parts, "
                    + $"{rate.PartsPerSecond:0.0} per second, {rate.TimeRemaining?.TotalSeconds:0} s remaining"));
            }
        }
    }

    private static async Task PrintReportAsync(IExperiment experiment, ExperimentReport report, TextWriter output)
    {
        await output.WriteLineAsync($"{experiment.Title} ({experiment.Name})\n{experiment.Claim}\n");
        var table = experiment is OwnStaleness
            ? new TextTable("Metric", "Predicted", "Measured", "95% CI", "Samples", "Agrees")
            : report.Cells.IsEmpty
            ? new TextTable("Metric", "Published", "Independent estimate", "Measured", "95% CI", "Samples", "Agrees")
            : new TextTable("Cell", "Measured", "Samples", "Agrees");
        foreach (var (index, row) in report.Rows.Index())
        {
            var agrees = ReportText.Word(row.Agrees);
            if (experiment is OwnStaleness)
            {
                table.Add(row.What, row.Independent, row.Measured, row.Interval, row.Trials, agrees);
            }
            else if (report.Cells.IsEmpty)
            {
                table.Add(row.What, row.Published, row.Independent, row.Measured, row.Interval, row.Trials, agrees);
            }
            else
            {
                table.Add(GetTitle(row, report.Cells[index]), row.Measured, row.Trials, row.IsAsserted ? agrees : "-");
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

    private static void PrintMetrics(ExperimentReport report, ImmutableArray<string> metrics, TextWriter output)
    {
        if (report.Cells.IsEmpty)
        {
            return;
        }

        var table = new TextTable(["Cell", .. metrics]);
        foreach (var (row, cell) in report.Rows.Zip(report.Cells))
        {
            var values = metrics.Select(name => cell.Figures.FirstOrDefault(metric => metric.Word == name)?.Text);
            table.Add([GetTitle(row, cell), .. values]);
        }

        output.WriteLine("\nMetrics, with 95% confidence intervals in brackets (latencies cover successful requests):");
        table.Write(output);
        var cells = report.Rows.Zip(report.Cells, (row, cell) => (GetTitle(row, cell), cell)).ToList();
        output.Write(PeriodTable.Format("Cell", cells));
        output.Write(AssertionTable.Format("Cell", cells));
        if (Conclusion.Create(report) is { } conclusion)
        {
            output.Write(ImpactReport.Format(conclusion.Table.Rows[0].Cell.File.Name, conclusion));
        }

        foreach (var warning in ModelWarnings.Describe(report.Cells))
        {
            output.WriteLine($"\nWarning: {warning}");
        }
    }

    private static string GetTitle(ResultRow row, SweepCellReport cell) => cell.Values.IsEmpty ? row.What : cell.Label;
}
