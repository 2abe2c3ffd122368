using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.RealRuns;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Runs every seed and sweep cell of a set of scenarios, and prints and saves the results.</summary>
internal sealed class ScenarioBatchRunner(RunArguments arguments, CommandContext context)
{
    private readonly RealRunPreparation _preparation = new(arguments, context.Error);
    private readonly ResultsPrinter _printer = new(context, arguments.PrintsDetails);
    private readonly List<string> _formatNotices = [];

    /// <summary>Executes one run on real processes.</summary>
    public RealRunExecutor RunReal { get; init; } = RealScenarioRunner.RunAsync;

    private bool IsTerminal => TerminalSafeWriter.IsErrorTerminal(context.Error);

    /// <summary>Runs the scenarios and returns the exit code.</summary>
    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        if (await ReadScenariosAsync() is not { } sources)
        {
            return ExitCodes.Inconclusive;
        }

        if (arguments.Cell is { } cell)
        {
            _ = CellOption.Find(sources.Select(source => source.File), cell);
        }

        if (arguments.MeasuresBaseline)
        {
            BaselineJob.ValidateNeeded(sources.Select(source => source.File), arguments.Cell);
        }

        if (arguments.OutputFolder is { } folder)
        {
            ResultVersions.RequireCurrent(folder);
        }

        var metrics = SweepMetricsOption.Resolve(arguments.Metrics, sources.Select(source => source.File));
        _preparation.PrintNotes(arguments.IsReal ? sources : []);
        if (!arguments.Calibrates)
        {
            return await RunAsync(sources, metrics, cancellationToken);
        }

        return await _preparation.CalibrateAsync(sources, cancellationToken) is { } calibrated
            ? await RunAsync([calibrated], metrics, cancellationToken)
            : ExitCodes.Inconclusive;
    }

    private async Task<int> RunAsync(
        IReadOnlyList<ScenarioSource> sources, ImmutableArray<string> metrics, CancellationToken cancellationToken)
    {
        ScenarioFile[] scenarios = [.. sources.Select(source => source.File)];
        if (arguments is { Resume: true, OutputFolder: { } existing })
        {
            ResultsFolder.ValidateFirstSeeds(existing, scenarios);
        }

        var path = arguments.OutputFolder;
        var folder = path is null
            ? null
            : ResultsFolder.Open(path, sources, arguments.Resume, arguments.FilesToKeep, arguments.IsReal);
        var measured = sources.Select(ManifestScenario.FromSource);
        var manifest =
            path is null ? null : ResultsManifest.Start(path, "run", context.Arguments, measured, TimeProvider.System);
        manifest?.RecordShardAndCell(arguments.Shard, arguments.Cell);
        if (arguments.IsReal)
        {
            manifest?.MarkAsReal();
        }

        var jobs = ListJobs(scenarios);
        var baselines = OpenBaselines();
        BaselineJob[] baselineJobs =
            arguments.MeasuresBaseline ? [.. BaselineJob.List(jobs).Where(job => !baselines!.Contains(job))] : [];
        var planned = jobs.Select(job => job.Key).ToHashSet();
        var records = new PooledRuns(
            folder?.ReadRuns().Where(record => folder.IsComplete(record) || !planned.Contains(record.Key)) ?? []);
        jobs.RemoveAll(job => records.Contains(job.Key));
        var isComplete = await RunJobsAsync(jobs, folder, records, baselineJobs, baselines, cancellationToken);
        baselines?.Save();

        // A run that was due to be repeated keeps its record if the batch ended before it.
        records.AddRange(isComplete || folder is null ? [] : folder.ReadRuns());
        if (!isComplete && records.Records.Count == 0)
        {
            return ExitCodes.Inconclusive;
        }

        if (path is not null)
        {
            ResultsFolder.WriteSummary(path, records, metrics, arguments.FilesToKeep.KeepsAllHistories);
            manifest!.Complete();
        }

        var exitCode = await ReportAsync(new RunSweeps(scenarios, records, baselines));
        return exitCode == ExitCodes.Success && !isComplete ? ExitCodes.Inconclusive : exitCode;
    }

    private async Task<int> ReportAsync(RunSweeps sweeps)
    {
        var records = sweeps.Records;
        await _printer.PrintResultsAsync(sweeps);
        if (_formatNotices.Count > 0)
        {
            await _printer.PrintLineAsync($"\n{string.Join('\n', _formatNotices)}");
        }

        if (records.Any(record => SweepRunUpgrade.NeedsNotice(record.ToSweepRun())))
        {
            await _printer.PrintNoticeAsync(SweepRunUpgrade.Notice);
        }

        if (records.Any(record => record.AsExpected == false))
        {
            await _printer.PrintNoticeAsync(
                DescribeSavedFiles(RunOutputRetention.SelectExcess(sweeps, records).Length));
        }

        if (records.Any(record => record.Real is { Overloaded: true }))
        {
            await _printer.PrintNoticeAsync(
                "An overloaded run is not a result. Stop other programs, or use fewer nodes or a lower request rate."
                + (arguments.OutputFolder is null ? "" : " Add --resume to repeat the overloaded runs."));
        }

        await _printer.PrintReportPathAsync(arguments.OutputFolder);
        return GetExitCode(records);
    }

    private string DescribeSavedFiles(int unsaved)
    {
        if (arguments.OutputFolder is not { } results)
        {
            return arguments.IsReal
                ? "The event log of a real run cannot be reproduced. Add '--out results' to save the logs of new runs."
                : "Add '--out results' to save the event log, which contains "
                + "the events cited above, and an HTML replay of the run.";
        }

        if (arguments.FilesToKeep.IsMetricsOnly)
        {
            return "To save the event log and an HTML replay of a run, repeat the command with --resume instead of --metrics-only.";
        }

        var runs = Path.Combine(results, "runs");
        var log = arguments.FilesToKeep.LogFormat == RunLogFormat.Gzip ? "log.jsonl.gz" : "log.jsonl";
        var location = arguments.FilesToKeep.LogFormat == RunLogFormat.None
            ? $"Each saved run has a folder in {runs}. Open replay.html in that folder to replay the run."
            : $"Each saved run has a folder in {runs}. "
                + $"The events cited above are in {log}, and replay.html replays the run.";
        return unsaved == 0 ? location : string.Create(
            CultureInfo.InvariantCulture,
            $"{location} {unsaved:N0} more {(unsaved == 1 ? "run" : "runs")} with "
            + $"unexpected results {(unsaved == 1 ? "was" : "were")} not saved, "
            + $"because only the first run of each cell and {RunOutputRetention.MaxUnexpectedRuns} other runs are "
            + $"saved. To reproduce a run, use --seed and '--repeat 1' with a different --out folder.");
    }

    public static int GetExitCode(IReadOnlyCollection<RunRecord> records) =>
        records.Any(record => record.AsExpected == false) ? ExitCodes.Failure
        : records.Count == 0 || records.Any(record => record.AsExpected is null) ? ExitCodes.Inconclusive
        : ExitCodes.Success;

    private async Task<IReadOnlyList<ScenarioSource>?> ReadScenariosAsync()
    {
        string[] files = [.. arguments.Scenarios.Select(ScenarioSource.ResolveExisting).SelectMany(ScenarioSource.ListFiles)];
        var scenarios = new List<ScenarioSource>();
        foreach (var path in files)
        {
            var bytes = InputFile.Read(path);
            try
            {
                var source = ScenarioSource.Parse(path, bytes);
                if (source.FormatNotice is { } notice)
                {
                    _formatNotices.Add(notice);
                }

                source = ProfileOption.Apply(source, arguments.Profile);
                var file = source.File;
                var (seed, repeat) = (arguments.FirstSeed ?? file.Seed, arguments.SeedCount ?? file.Repeat);
                scenarios.Add(source with { File = file with { Seed = seed, Repeat = repeat } });
            }
            catch (SettingException invalid)
            {
                await context.Error.WriteLineAsync(invalid.Message); // Report the errors of every file.
            }
        }

        if (scenarios.GroupBy(source => source.File.Name).FirstOrDefault(group => group.Count() > 1) is { } duplicate)
        {
            throw new SettingException($"Two scenarios are named '{duplicate.Key}'. Rename one of them.");
        }

        var isSupported = !arguments.IsReal || _preparation.CheckSupport(scenarios);
        return isSupported && scenarios.Count == files.Length && files.Length > 0 ? scenarios : null;
    }

    private List<RunJob> ListJobs(IReadOnlyList<ScenarioFile> scenarios) =>
    [
        .. RunJobs.FromScenarios(scenarios, arguments.Cell)
            .Where((_, index) => index % arguments.Shard.Of == arguments.Shard.Part - 1),
    ];

    // A folder keeps its baselines, even if this command adds none.
    private BaselineStore? OpenBaselines()
    {
        var stored = arguments.OutputFolder is { } folder ? BaselineStore.Read(folder) : null;
        var baselines = stored ?? (arguments.MeasuresBaseline ? new BaselineStore(arguments.OutputFolder, []) : null);
        baselines?.Save();
        return baselines;
    }

    // Returns false if the batch ended early.
    private async Task<bool> RunJobsAsync(
        List<RunJob> jobs, ResultsFolder? folder, PooledRuns records, BaselineJob[] baselineJobs,
        BaselineStore? baselines, CancellationToken cancellationToken)
    {
        if (arguments.IsReal)
        {
            return await new RealJobRunner(context.Error, IsTerminal, arguments.FirstPort, RunReal)
                .RunAsync(jobs, folder, records, cancellationToken);
        }

        ScenarioFile[] files = [.. jobs.Select(job => job.Cell.File), .. baselineJobs.Select(job => job.File)];
        var duration = files.Aggregate(TimeSpan.Zero, (sum, file) => sum + ScenarioRunner.GetDuration(file));
        var progress = new RunProgressReporter(context.Error, IsTerminal, files.Length, duration);
        var options =
            new ParallelOptions { MaxDegreeOfParallelism = arguments.MaxParallelism, CancellationToken = cancellationToken };
        await Parallel.ForEachAsync(jobs, options, (job, token) =>
        {
            records.Add(job.Execute(folder, progress.AddSimulatedTime, token));
            progress.RecordRunCompleted();
            return ValueTask.CompletedTask;
        });
        await Parallel.ForEachAsync(baselineJobs, options, (job, token) =>
        {
            baselines!.Add(job.Execute(progress.AddSimulatedTime, token));
            progress.RecordRunCompleted();
            return ValueTask.CompletedTask;
        });
        progress.ClearLine();
        return true;
    }
}
