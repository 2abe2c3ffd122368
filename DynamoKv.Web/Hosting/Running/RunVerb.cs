using System.Collections.Concurrent;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Files;

namespace DynamoKv.Web.Hosting.Running;

/// <summary>
/// The command "run": runs scenarios without a browser, judges them and writes down what came of them.
/// </summary>
internal static class RunVerb
{
    /// <summary>The exit code when something did not come as expected.</summary>
    public const int NotAsExpected = 1;

    /// <summary>The exit code when nobody can tell, or it could not run.</summary>
    public const int Unknown = 2;

    private static readonly TimeSpan Slice = TimeSpan.FromSeconds(1); // of virtual time, after which a run looks whether it is to stop

    /// <summary>Runs; gives the exit code.</summary>
    /// <exception cref="SettingException">When the words are wrong.</exception>
    public static async Task<int> RunAsync(IReadOnlyList<string> words, TextWriter output, TextWriter errors, CancellationToken stop = default)
    {
        if (words.Any(word => word is "--help" or "-h" or "-?"))
        {
            await output.WriteLineAsync(RunArguments.Help);
            return 0;
        }

        var order = RunArguments.Read(words);
        if (await ReadAllAsync(order, errors) is not { } sources)
        {
            return Unknown;
        }

        ScenarioFile[] scenarios = [.. sources.Select(source => source.File)];
        RunJobs.RequireCell(scenarios, order.Cell);
        if (order is { Resumes: true, Out: { } before })
        {
            ResultsFolder.RequireSeeds(before, scenarios);
        }

        var folder = order.Out is { } path ? ResultsFolder.Open(path, sources, order.Resumes, order.Keeps) : null;
        var manifest = order.Out is { } made
            ? ResultsManifest.Begin(made, "run", words, sources.Select(MeasuredFile.Of), TimeProvider.System)
            : null;
        manifest?.Note(order.Shard, order.Cell);
        var kept = folder?.Kept ?? [];
        var jobs = JobsOf(order, scenarios, [.. kept.Where(record => folder!.IsWhole(record))]);
        var again = jobs.Select(job => job.Key).ToHashSet();
        var records = new ConcurrentBag<RunRecord>(kept.Where(record => !again.Contains(record.Key)));
        await RunJobsAsync(order, jobs, folder, records, errors, stop);
        if (order.Out is not null)
        {
            ResultsFolder.WriteSummary(order.Out, [.. records], order.Figures, order.Keeps.AllHistories);
            manifest!.End();
        }

        var sweeps = new RunSweeps(scenarios, records);
        await TellAsync(records, sweeps, output);
        if (records.Any(record => record.AsExpected == false))
        {
            await errors.WriteLineAsync(WhereToLook(order, WholeRuns.Without(sweeps, records).Length));
        }

        return CodeOf([.. records]);
    }

    private static string WhereToLook(RunArguments order, int without)
    {
        if (order.Out is not { } results)
        {
            return
                "Add '--out results' to save the event log, which contains "
                + "the events cited above, and an HTML replay of the run.";
        }

        var (runs, log) = (Path.Combine(results, "runs"), order.Keeps.Logs == LogFiles.Gzip ? "log.jsonl.gz" : "log.jsonl");
        var where = order.Keeps.Logs == LogFiles.None
            ? $"Each saved run has a folder in {runs}. Open replay.html in that folder to replay the run."
            : $"Each saved run has a folder in {runs}. The events cited above are in {log}, and replay.html replays the run.";
        return without == 0 ? where : string.Create(
            CultureInfo.InvariantCulture,
            $"{where} {without:N0} more {(without == 1 ? "run" : "runs")} with "
            + $"unexpected results {(without == 1 ? "was" : "were")} not saved, "
            + $"because only the first run of each cell and {WholeRuns.MostUnexpected} other runs are "
            + $"saved. To reproduce a run, use --seed and '--repeat 1' with a different --out folder.");
    }

    /// <summary>The exit code of runs.</summary>
    public static int CodeOf(IReadOnlyCollection<RunRecord> records) =>
        records.Any(record => record.AsExpected == false) ? NotAsExpected : records.Count == 0 || records.Any(record => record.AsExpected is null) ? Unknown : 0;

    /// <summary>Tells what came of runs: the table, and each verdict that is not as expected.</summary>
    public static async Task TellAsync(IReadOnlyCollection<RunRecord> records, RunSweeps sweeps, TextWriter output)
    {
        foreach (var record in sweeps.Sorted(records).Where(record => record.AsExpected != true || records.Count == 1))
        {
            await output.WriteLineAsync(string.Create(CultureInfo.InvariantCulture, $"{record.Scenario}{(record.Cell.Length == 0 ? "" : $" ({record.Cell})")}, seed {record.Seed}:"));
            if (record.StoppedBecause is { } why)
            {
                await output.WriteLineAsync($"  Stopped: {why}");
            }

            if (record.IdleSteps is { } idle)
            {
                await output.WriteLineAsync($"  {idle}");
            }

            foreach (var verdict in record.Verdicts.Where(verdict => verdict.AsExpected != true || records.Count == 1))
            {
                var expected = verdict.Expected == "any" ? "no expected result" : $"expected: {verdict.Expected}";
                await output.WriteLineAsync($"  {verdict.Id} {verdict.Kind}: {verdict.Outcome} ({expected}). {verdict.Sentence}");
            }
        }

        await output.WriteLineAsync();
        await output.WriteAsync(RunTable.ToText(records, sweeps));
    }

    private static string[] FilesOf(RunArguments order) =>
    [
        .. order.Scenarios.SelectMany(path => Directory.Exists(path)
            ? Directory.GetFiles(path).Where(file => Path.GetExtension(file) is ".yaml" or ".yml" or ".json").Order(StringComparer.Ordinal)
            : (IEnumerable<string>)[path]),
    ];

    private static async Task<IReadOnlyList<ScenarioSource>?> ReadAllAsync(RunArguments order, TextWriter errors)
    {
        var files = FilesOf(order);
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
                await errors.WriteLineAsync($"{path}: {problem}");
            }

            if (file is not null)
            {
                scenarios.Add(new ScenarioSource(path, bytes, file with { Seed = order.Seed ?? file.Seed, Repeat = order.Repeat ?? file.Repeat }));
            }
        }

        if (scenarios.GroupBy(source => source.File.Name).FirstOrDefault(group => group.Count() > 1) is { } twice)
        {
            throw new SettingException($"Two scenarios are named '{twice.Key}'. Rename one of them.");
        }

        return scenarios.Count == files.Length && files.Length > 0 ? scenarios : null;
    }

    private static List<RunJob> JobsOf(RunArguments order, IReadOnlyList<ScenarioFile> scenarios, IReadOnlyList<RunRecord> kept)
    {
        var done = kept.Select(record => record.Key).ToHashSet();
        return
        [
            .. RunJobs.Of(scenarios, order.Cell).Where((_, index) => index % order.Shard.Of == order.Shard.Part - 1)
                .Where(job => !done.Contains(job.Key)),
        ];
    }

    private static async Task RunJobsAsync(
        RunArguments order, List<RunJob> jobs, ResultsFolder? folder, ConcurrentBag<RunRecord> records, TextWriter errors, CancellationToken stop)
    {
        var all = jobs.Aggregate(TimeSpan.Zero, (sum, job) => sum + ScenarioRunner.EndOf(job.Cell.File));
        var progress = new RunProgress(errors, ReferenceEquals(errors, Console.Error) && !Console.IsErrorRedirected, jobs.Count, all);
        await Parallel.ForEachAsync(jobs, new ParallelOptions { MaxDegreeOfParallelism = order.Parallel, CancellationToken = stop }, (job, cancelled) =>
        {
            records.Add(RunOne(job.File, job.Cell, job.Seed, folder, progress, cancelled));
            progress.End();
            return ValueTask.CompletedTask;
        });
        progress.Close();
    }

    private static RunRecord RunOne(ScenarioFile file, SweepCell cell, ulong seed, ResultsFolder? folder, RunProgress progress, CancellationToken stop)
    {
        using var runner = new ScenarioRunner(cell.File, seed, new MemoryStoreFactory()); // what happens is the same as on SQLite
        while (!runner.IsOver)
        {
            stop.ThrowIfCancellationRequested();
            var before = runner.Run.Now;
            runner.Advance(Slice);
            progress.Pass(runner.Run.Now - before);
        }

        var outcome = runner.Judge();
        var record = RunRecord.Of(file.Name, cell.Title, outcome);
        folder?.Add(record, runner, outcome, isFirst: seed == file.Seed);
        return record;
    }
}
