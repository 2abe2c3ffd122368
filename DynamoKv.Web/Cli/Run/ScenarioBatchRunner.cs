using System.Collections.Concurrent;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Runs every seed and sweep cell of a set of scenarios, and prints and saves the results.</summary>
internal sealed class ScenarioBatchRunner(RunArguments arguments, CommandContext context)
{
    /// <summary>Explains why some metrics are empty in a folder that an older version wrote.</summary>
    public const string OlderRunsNotice =
        "Some runs were stored by an older version, so some of their metrics are missing. "
        + "To measure them, run the scenario again with a different --out folder.";

    /// <summary>Runs the scenarios and returns the exit code.</summary>
    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        if (await ReadScenariosAsync() is not { } sources)
        {
            return ExitCodes.Inconclusive;
        }

        ScenarioFile[] scenarios = [.. sources.Select(source => source.File)];
        RunJobs.ValidateCellName(scenarios, arguments.Cell);
        var metrics = SweepMetricsOption.Resolve(arguments.Metrics, scenarios);
        if (arguments is { Resume: true, OutputFolder: { } existing })
        {
            ResultsFolder.ValidateFirstSeeds(existing, scenarios);
        }

        var path = arguments.OutputFolder;
        var folder = path is null ? null : ResultsFolder.Open(path, sources, arguments.Resume, arguments.FilesToKeep);
        var measured = sources.Select(ManifestScenario.FromSource);
        var manifest =
            path is null ? null : ResultsManifest.Start(path, "run", context.Arguments, measured, TimeProvider.System);
        manifest?.RecordShardAndCell(arguments.Shard, arguments.Cell);
        var kept = folder?.ExistingRuns ?? [];
        var jobs = GetPendingJobs(scenarios, [.. kept.Where(record => folder!.HasRequiredFiles(record))]);
        var pending = jobs.Select(job => job.Key).ToHashSet();
        var records = new ConcurrentBag<RunRecord>(kept.Where(record => !pending.Contains(record.Key)));
        await RunJobsAsync(jobs, folder, records, cancellationToken);
        if (arguments.OutputFolder is not null)
        {
            ResultsFolder.WriteSummary(
                arguments.OutputFolder, [.. records], metrics, arguments.FilesToKeep.KeepsAllHistories);
            manifest!.Complete();
        }

        var sweeps = new RunSweeps(scenarios, records);
        await PrintResultsAsync(records, sweeps, context.Output);
        if (records.Any(record => record.Metrics is null))
        {
            await context.Error.WriteLineAsync(OlderRunsNotice);
        }

        if (records.Any(record => record.AsExpected == false))
        {
            await context.Error.WriteLineAsync(DescribeSavedFiles(RunOutputRetention.SelectExcess(sweeps, records).Length));
        }

        return GetExitCode([.. records]);
    }

    private string DescribeSavedFiles(int unsaved)
    {
        if (arguments.OutputFolder is not { } results)
        {
            return
                "Add '--out results' to save the event log, which contains "
                + "the events cited above, and an HTML replay of the run.";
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

    /// <summary>Prints unexpected verdicts (or all verdicts of a single run), then the results table.</summary>
    public static async Task PrintResultsAsync(
        IReadOnlyCollection<RunRecord> records, RunSweeps sweeps, TextWriter output)
    {
        foreach (var record in sweeps.Sort(records).Where(record => record.AsExpected != true || records.Count == 1))
        {
            var cell = record.Cell.Length == 0 ? "" : $" ({record.Cell})";
            await output.WriteLineAsync($"{record.Scenario}{cell}, seed {record.Seed}:");
            if (record.StoppedBecause is { } reason)
            {
                await output.WriteLineAsync($"  Stopped: {reason}");
            }

            if (record.IdleSteps is { } idle)
            {
                await output.WriteLineAsync($"  {idle}");
            }

            foreach (var verdict in record.Verdicts.Where(verdict => verdict.AsExpected != true || records.Count == 1))
            {
                var expected = verdict.Expected == "any" ? "no expected result" : $"expected: {verdict.Expected}";
                await output.WriteLineAsync(
                    $"  {verdict.Id} {verdict.Kind}: {verdict.Outcome} ({expected}). {verdict.Sentence}");
            }
        }

        await output.WriteLineAsync();
        await output.WriteAsync(RunTable.ToText(records, sweeps));
    }

    private string[] ListScenarioFiles() =>
    [
        .. arguments.Scenarios.SelectMany(path => Directory.Exists(path)
            ? Directory.GetFiles(path).Where(file => Path.GetExtension(file) is ".yaml" or ".yml" or ".json")
                .Order(StringComparer.Ordinal)
            : (IEnumerable<string>)[path]),
    ];

    private async Task<IReadOnlyList<ScenarioSource>?> ReadScenariosAsync()
    {
        var files = ListScenarioFiles();
        var scenarios = new List<ScenarioSource>();
        foreach (var path in files)
        {
            if (!File.Exists(path))
            {
                throw new SettingException(
                    $"The file or folder '{path}' does not exist. {PastedCharacter.In(path)?.Advice}".TrimEnd());
            }

            var bytes = await File.ReadAllBytesAsync(path);
            var (file, problems) = ScenarioReader.Read(bytes);
            foreach (var problem in problems)
            {
                await context.Error.WriteLineAsync($"{path}: {problem}");
            }

            if (file is not null)
            {
                var (seed, repeat) = (arguments.FirstSeed ?? file.Seed, arguments.SeedCount ?? file.Repeat);
                scenarios.Add(new ScenarioSource(path, bytes, file with { Seed = seed, Repeat = repeat }));
            }
        }

        if (scenarios.GroupBy(source => source.File.Name).FirstOrDefault(group => group.Count() > 1) is { } duplicate)
        {
            throw new SettingException($"Two scenarios are named '{duplicate.Key}'. Rename one of them.");
        }

        return scenarios.Count == files.Length && files.Length > 0 ? scenarios : null;
    }

    private List<RunJob> GetPendingJobs(IReadOnlyList<ScenarioFile> scenarios, IReadOnlyList<RunRecord> kept)
    {
        var done = kept.Select(record => record.Key).ToHashSet();
        return
        [
            .. RunJobs.FromScenarios(scenarios, arguments.Cell)
                .Where((_, index) => index % arguments.Shard.Of == arguments.Shard.Part - 1)
                .Where(job => !done.Contains(job.Key)),
        ];
    }

    private async Task RunJobsAsync(
        List<RunJob> jobs, ResultsFolder? folder, ConcurrentBag<RunRecord> records, CancellationToken cancellationToken)
    {
        var duration = jobs.Aggregate(TimeSpan.Zero, (sum, job) => sum + ScenarioRunner.EndOf(job.Cell.File));
        var isTerminal = ReferenceEquals(context.Error, Console.Error) && !Console.IsErrorRedirected;
        var progress = new RunProgressReporter(context.Error, isTerminal, jobs.Count, duration);
        var options =
            new ParallelOptions { MaxDegreeOfParallelism = arguments.MaxParallelism, CancellationToken = cancellationToken };
        await Parallel.ForEachAsync(jobs, options, (job, token) =>
        {
            records.Add(job.Execute(folder, progress.AddSimulatedTime, token));
            progress.RecordRunCompleted();
            return ValueTask.CompletedTask;
        });
        progress.ClearLine();
    }
}
