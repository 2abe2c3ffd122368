using System.Text.Json;
using System.Text.Json.Nodes;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Sessions.Files;

namespace DynamoKv.Web.Hosting.Running;

/// <summary>
/// A folder with the results of runs. results.jsonl gets a line when a run is over, so a killed process loses only
/// the runs that were under way.
/// Some runs get a folder of their own with everything (<see cref="WholeRuns"/>); the others get one with their history
/// when all are to be kept.
/// </summary>
internal sealed class ResultsFolder
{
    /// <summary>What clients asked and were told.</summary>
    public const string History = "history.csv";

    /// <summary>What disks held in the end.</summary>
    public const string Rest = "rest.csv";

    /// <summary>The run as a page.</summary>
    public const string Replay = "replay.html";

    private const string Results = "results.jsonl";

    private readonly string _folder;
    private readonly KeptFiles _keeps;
    private readonly Lock _gate = new();
    private readonly RunSweeps _order;
    private ImmutableArray<RunRecord> _unexpected; // those that have a folder with everything

    private ResultsFolder(string folder, IReadOnlyList<RunRecord> kept, KeptFiles keeps, IReadOnlyList<ScenarioFile> scenarios)
    {
        (_folder, Kept, _keeps, _order) = (folder, kept, keeps, new RunSweeps(scenarios, []));
        var first = scenarios.Select(file => (file.Name, file.Seed)).ToHashSet();
        _unexpected = WholeRuns.First(
            _order, kept.Where(record => record.AsExpected != true && !first.Contains((record.Scenario, record.Seed))));
    }

    /// <summary>Runs that the folder has already.</summary>
    public IReadOnlyList<RunRecord> Kept { get; }

    /// <summary>Opens a folder for the scenarios.</summary>
    /// <exception cref="SettingException">When it holds other results, or can't be written to.</exception>
    public static ResultsFolder Open(string folder, IReadOnlyList<ScenarioSource> scenarios, bool resumes, KeptFiles keeps)
    {
        WritableFolder.Prepare(folder, "--out");
        var results = Path.Combine(folder, Results);
        if (File.Exists(results) && !resumes)
        {
            throw new SettingException(
                $"The folder '{folder}' already contains results. "
                + "Add --resume to continue from them, or choose a different folder.");
        }

        foreach (var scenario in scenarios)
        {
            Keep(scenario, Path.Combine(folder, scenario.Name));
        }

        var records = Read(folder);
        if (File.Exists(results))
        {
            AtomicFile.Write(results, Lines(records)); // without the half line of a killed process
        }

        return new ResultsFolder(folder, records, keeps, [.. scenarios.Select(scenario => scenario.File)]);
    }

    /// <summary>Refuses to go on from another first seed.</summary>
    /// <exception cref="SettingException">When the runs that are there begin with another one.</exception>
    public static void RequireSeeds(string folder, IEnumerable<ScenarioFile> scenarios)
    {
        foreach (var file in File.Exists(Path.Combine(folder, Results)) ? scenarios : [])
        {
            if (ResultsManifest.FirstSeedOf(folder, file.Name) is { } first && first != file.Seed)
            {
                throw new SettingException(
                    $"The runs of '{file.Name}' in '{folder}' start at seed "
                    + $"{first}, but this command starts at seed {file.Seed}. "
                    + $"Use '--seed {first}' to resume them, or choose a different "
                    + "--out folder and combine the two with 'merge'.");
            }
        }
    }

    private static void Keep(ScenarioSource scenario, string path)
    {
        var kept = File.Exists(path) ? File.ReadAllBytes(path) : null;
        if (kept is not null && ScenarioSource.Read(path)?.IsSameButForSeeds(scenario) != true)
        {
            throw new SettingException(
                $"'{path}' is a different version of the scenario '{scenario.File.Name}'. "
                + "Results from different versions cannot share a folder. Choose a different --out folder.");
        }

        // The folder may be the one where somebody keeps the scenario itself, with comments.
        if (kept is null || IsRewritten(kept))
        {
            AtomicFile.Write(path, stream => stream.Write(scenario.Bytes));
        }
    }

    // Older versions put the scenario there in their own words.
    private static bool IsRewritten(byte[] kept) =>
        ScenarioReader.Read(kept).File is { } file && ScenarioWriter.Write(file) == TextDecoding.Show(kept);

    /// <summary>The runs of a folder; of one that was made again the last.</summary>
    public static IReadOnlyList<RunRecord> Read(string folder)
    {
        var results = Path.Combine(folder, Results);
        return File.Exists(results)
            ? [.. File.ReadLines(results).Select(RunRecord.FromLine).OfType<RunRecord>().GroupBy(record => record.Key).Select(same => same.Last())]
            : [];
    }

    /// <summary>Whether all is there that is to be kept of a run; if not, it is made again.</summary>
    public bool IsWhole(RunRecord record) => !_keeps.AllHistories || File.Exists(Path.Combine(_folder, "runs", Named(record), History));

    /// <summary>A run is over.</summary>
    /// <param name="isFirst">Whether it has the first seed of its cell: then everything is kept.</param>
    public void Add(RunRecord record, ScenarioRunner runner, RunOutcome outcome, bool isFirst)
    {
        if (isFirst || (record.AsExpected != true && IsAmongFirst(record)))
        {
            WriteAll(record, runner, outcome);
        }
        else if (_keeps.AllHistories)
        {
            WriteHistory(FolderOf(record), record, runner.File, outcome);
        }

        lock (_gate)
        {
            File.AppendAllText(Path.Combine(_folder, Results), record.ToLine() + "\n");
        }
    }

    private bool IsAmongFirst(RunRecord record)
    {
        lock (_gate)
        {
            _unexpected = WholeRuns.First(_order, _unexpected.Prepend(record));
            return _unexpected.Contains(record);
        }
    }

    /// <summary>
    /// Writes what is made of all runs together; the same runs give the same files, in whatever order and parts they
    /// were made.
    /// </summary>
    /// <param name="figures">Which figures are drawn over the swept words.</param>
    /// <param name="keepsHistories">Whether the histories of all runs are to be kept.</param>
    public static void WriteSummary(
        string folder, IReadOnlyList<RunRecord> records, ImmutableArray<string> figures, bool keepsHistories = false)
    {
        var sweeps = RunSweeps.Of(folder, records);
        WholeRuns.Tidy(Path.Combine(folder, "runs"), WholeRuns.Without(sweeps, records).Select(Named), keepsHistories);
        AtomicFile.Write(Path.Combine(folder, Results), Lines(sweeps.Sorted(records)));
        AtomicFile.Write(Path.Combine(folder, "results.csv"), RunTable.ToCsv(records, sweeps));
        AtomicFile.Write(Path.Combine(folder, "means.csv"), SweepTables.Means(sweeps.Sweeps));
        AtomicFile.Write(Path.Combine(folder, "summary.txt"), RunTable.ToText(records, sweeps));
        foreach (var (scenario, cells) in sweeps.Sweeps)
        {
            foreach (var plot in figures.Select(figure => SweepFigurePlot.Of(cells, figure)).OfType<Plot>())
            {
                AtomicFile.Write(Path.Combine(folder, $"{scenario}-{plot.Name}.svg"), plot.ToSvg());
            }
        }
    }

    private static string Lines(IEnumerable<RunRecord> records) =>
        string.Concat(records.Select(record => record.ToLine() + "\n"));

    private void WriteAll(RunRecord record, ScenarioRunner runner, RunOutcome outcome)
    {
        var run = runner.Run;
        var folder = FolderOf(record);
        _keeps.Write(folder, "log.jsonl", log =>
        {
            foreach (var entry in run.Log)
            {
                log.WriteLine(LogLine.Format(entry));
            }
        });
        _keeps.Write(folder, "shiviz.log", log => ShivizLog.Write(run.Log, log));
        WriteHistory(folder, record, runner.File, outcome);
        Write(folder, "latency.svg", RunPlots.Latency(outcome).ToSvg());
        Write(folder, "throughput.svg", RunPlots.Throughput(outcome).ToSvg());
        Write(folder, Replay, ReplayPage.Of(record, runner.File.Summary, run.Nodes, run.Log, outcome));
    }

    private string FolderOf(RunRecord record) => Directory.CreateDirectory(Path.Combine(_folder, "runs", Named(record))).FullName;

    private static void WriteHistory(string folder, RunRecord record, ScenarioFile file, RunOutcome outcome)
    {
        Write(folder, "operations.csv", OperationText.ToCsv(outcome.History));
        Write(folder, History, HistoryText.ToCsv(outcome.History));
        Write(folder, Rest, HistoryText.RestToCsv(outcome));
        var verdicts = JsonSerializer.SerializeToNode(record.Verdicts, RunJson.Default.IReadOnlyListVerdictRecord)!.AsArray();
        foreach (var (verdict, settings) in verdicts.Zip(AssertionSettings.Of(file)))
        {
            verdict!["settings"] = new JsonObject(settings.Select(one => KeyValuePair.Create(one.Key, (JsonNode?)one.Value)));
        }

        Write(folder, "verdicts.json", verdicts.ToJsonString());
    }

    // The same seed makes these again: they are not worth waiting for the disk.
    private static void Write(string folder, string name, string content)
    {
        using var text = new StreamWriter(Path.Combine(folder, name)); // UTF-8 without a byte order mark
        text.Write(content);
    }

    private static string Named(RunRecord record)
    {
        var cell = new string([.. record.Cell.Select(c => char.IsAsciiLetterOrDigit(c) ? c : '-')]);
        return string.Create(CultureInfo.InvariantCulture, $"{record.Scenario}{(cell.Length == 0 ? "" : "-")}{cell}-seed-{record.Seed}");
    }
}
