using System.Text.Json;
using System.Text.Json.Nodes;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.RealRuns.Evidence;
using DynamoKv.Web.Sessions.Recordings;

namespace DynamoKv.Web.Cli.Run;

/// <summary>
/// Stores the results of scenario runs. Each completed run is appended to results.jsonl, so a killed process loses only
/// the runs in progress. Selected runs also get a folder with full output (see <see cref="RunOutputRetention"/>). Other runs get
/// a history folder only if all histories are kept.
/// </summary>
internal sealed class ResultsFolder
{
    /// <summary>The file that lists client requests and their responses.</summary>
    public const string HistoryFileName = "history.csv";

    /// <summary>The file that lists the contents of each node's disk at the end of a run.</summary>
    public const string FinalStateFileName = "rest.csv";

    public const string ReplayFileName = "replay.html";

    public const string ResultsFileName = "results.jsonl";

    private readonly string _folder;
    private readonly RunOutputOptions _outputOptions;
    private readonly Lock _gate = new();
    private readonly RunSweeps _sortOrder;
    // Runs with unexpected results whose full output is kept.
    private ImmutableArray<RunRecord> _retainedUnexpectedRuns;

    private ResultsFolder(string folder, RunOutputOptions outputOptions, IReadOnlyList<ScenarioFile> scenarios)
    {
        (_folder, _outputOptions, _sortOrder) = (folder, outputOptions, new RunSweeps(scenarios, new PooledRuns([])));
        var first = scenarios.Select(file => (file.Name, file.Seed)).ToHashSet();
        var unexpected = ReadRuns().Where(run => run.AsExpected != true && !first.Contains((run.Scenario, run.Seed)));
        _retainedUnexpectedRuns =
            RunOutputRetention.SelectRetained(_sortOrder, unexpected.Select(run => run.WithoutPooledData()));
    }

    public bool IsMetricsOnly => _outputOptions.IsMetricsOnly;

    /// <summary>Opens a results folder for the given scenarios.</summary>
    /// <exception cref="SettingException">The folder contains conflicting results or is not writable.</exception>
    public static ResultsFolder Open(
        string folder, IReadOnlyList<ScenarioSource> scenarios, bool resumes, RunOutputOptions outputOptions,
        bool isReal = false)
    {
        WritableFolder.Prepare(folder, "--out");
        ValidateExistingRuns(folder, resumes, isReal);
        foreach (var scenario in scenarios)
        {
            SaveScenario(scenario, Path.Combine(folder, scenario.FileName));
        }

        var results = Path.Combine(folder, ResultsFileName);
        if (File.Exists(results))
        {
            ResultsFile.Normalize(results);
        }

        return new ResultsFolder(folder, outputOptions, [.. scenarios.Select(scenario => scenario.File)]);
    }

    /// <summary>Reads the stored runs one at a time.</summary>
    public IEnumerable<RunRecord> ReadRuns() => ResultsFile.Read(Path.Combine(_folder, ResultsFileName));

    /// <summary>Checks the runs that a folder already contains.</summary>
    /// <exception cref="SettingException">The command may not add its runs to them.</exception>
    public static void ValidateExistingRuns(string folder, bool resumes, bool isReal)
    {
        var results = Path.Combine(folder, ResultsFileName);
        if (ResultsFile.Read(results).Any(record => record.Real is not null != isReal))
        {
            throw new SettingException(
                $"The folder '{folder}' contains {(isReal ? "simulated" : "real")} runs. "
                + "Real and simulated runs cannot share a folder. Choose a different --out folder, "
                + "and use 'dynamokv compare' to compare the two.");
        }

        if (!resumes && File.Exists(results))
        {
            throw new SettingException(
                $"The folder '{folder}' already contains results. "
                + "Add --resume to continue from them, or choose a different folder.");
        }
    }

    /// <summary>Verifies that a resumed command starts at the same seed as the existing runs.</summary>
    public static void ValidateFirstSeeds(string folder, IEnumerable<ScenarioFile> scenarios)
    {
        foreach (var file in File.Exists(Path.Combine(folder, ResultsFileName)) ? scenarios : [])
        {
            if (ResultsManifest.ReadFirstSeed(folder, file.Name) is { } first && first != file.Seed)
            {
                throw new SettingException(
                    $"The runs of '{file.Name}' in '{folder}' start at seed "
                    + $"{first}, but this command starts at seed {file.Seed}. "
                    + $"Use '--seed {first}' to resume them, or choose a different "
                    + "--out folder and combine the two with 'merge'.");
            }
        }
    }

    private static void SaveScenario(ScenarioSource scenario, string path)
    {
        var existing = File.Exists(path) ? File.ReadAllBytes(path) : null;
        if (existing is not null && ScenarioSource.Read(path)?.IsCompatibleWith(scenario) != true)
        {
            throw new SettingException(
                $"'{path}' is a different version of the scenario '{scenario.File.Name}'. "
                + "Results from different versions cannot share a folder. Choose a different --out folder.");
        }

        // Do not overwrite the user's own scenario file, which may be in this folder and contain comments.
        if (existing is null || IsGeneratedCopy(existing))
        {
            AtomicFile.Write(path, stream => stream.Write(scenario.Bytes));
        }
    }

    // Older versions saved a reformatted copy of the scenario instead of the original bytes.
    private static bool IsGeneratedCopy(byte[] existing) =>
        ScenarioReader.Read(existing).File is { } file && ScenarioWriter.Write(file) == TextDecoding.Decode(existing);

    /// <summary>Reads a folder's run records. If a run was repeated, the last record wins.</summary>
    public static IReadOnlyList<RunRecord> ReadRecords(string folder) =>
        [.. ResultsFile.Read(Path.Combine(folder, ResultsFileName))
            .GroupBy(run => run.Key).Select(same => same.Last())];

    /// <summary>
    /// Returns false if a run must be repeated: its history or hash is required but missing, or it is a real run that did not
    /// complete on schedule. A real run with an unexpected result is never repeated, so that its evidence stays.
    /// </summary>
    public bool IsComplete(RunRecord record) => record.Real is { } real
        ? record.AsExpected == false || (real.IsValid && HasHistory(record))
        : (IsMetricsOnly || record.Hash.Length > 0) && (!_outputOptions.KeepsAllHistories || HasHistory(record));

    public static string GetHistoryPath(string folder, RunRecord record) =>
        Path.Combine(folder, "runs", GetRunFolderName(record), HistoryFileName);

    private bool HasHistory(RunRecord record) => File.Exists(GetHistoryPath(_folder, record));

    /// <summary>Records a completed run.</summary>
    /// <param name="isFirst">True for a sweep cell's first seed, whose full output is kept.</param>
    public void AddRun(RunRecord record, ScenarioRunner runner, RunOutcome outcome, bool isFirst)
    {
        if (!IsMetricsOnly && (isFirst || (record.AsExpected != true && TryRetainUnexpectedRun(record))))
        {
            WriteFullOutput(record, runner.File, runner.Run.Nodes, runner.Run.Log, outcome);
        }
        else if (_outputOptions.KeepsAllHistories)
        {
            WriteHistory(CreateRunFolder(record), record, runner.File, outcome);
        }

        AppendRecord(record);
    }

    /// <summary>Records a real run with its full output. An earlier attempt moves to the "replaced" folder.</summary>
    public void AddRealRun(RunRecord record, ScenarioFile file, RealRunResult run)
    {
        var name = GetRunFolderName(record);
        if (Path.Combine(_folder, "runs", name) is var earlier && Directory.Exists(earlier))
        {
            var replaced = Directory.CreateDirectory(Path.Combine(_folder, "replaced")).FullName;
            Directory.Move(earlier, FindUnusedPath(replaced, name));
        }

        // The record comes first, so that the verdicts survive if the log fills the disk.
        AppendRecord(record);
        WriteFullOutput(record, file, run.Nodes, run.Log, run.Outcome);
        var recording = new RunRecording(file with { Seed = record.Seed, Repeat = 1 }, record, run.Outcome, run.Log);
        AtomicFile.Write(
            Path.Combine(CreateRunFolder(record), RunRecording.FileName),
            stream => recording.Write(stream, RecordingLimits.Default));
    }

    private static string FindUnusedPath(string folder, string name) => Enumerable.Range(1, int.MaxValue)
        .Select(number => Path.Combine(folder, string.Create(CultureInfo.InvariantCulture, $"{name}-{number}")))
        .First(path => !Path.Exists(path));

    private void AppendRecord(RunRecord record)
    {
        lock (_gate)
        {
            File.AppendAllText(Path.Combine(_folder, ResultsFileName), record.ToJsonLine() + "\n");
        }
    }

    private bool TryRetainUnexpectedRun(RunRecord record)
    {
        lock (_gate)
        {
            _retainedUnexpectedRuns = RunOutputRetention.SelectRetained(_sortOrder, _retainedUnexpectedRuns.Prepend(record));
            return _retainedUnexpectedRuns.Contains(record);
        }
    }

    /// <summary>Writes the summary tables and plots. The output does not depend on run order or sharding.</summary>
    public static void WriteSummary(
        string folder, PooledRuns runs, ImmutableArray<string> metrics, bool keepsHistories = false)
    {
        var sweeps = RunSweeps.FromFolder(folder, runs, [.. metrics.Union(ReportFiles.ListFigures(folder))]);
        WriteTables(folder, sweeps, keepsHistories);
        ReportFiles.WritePage(folder, sweeps);
        foreach (var (file, report) in sweeps.Reports)
        {
            ReportFiles.Write(folder, new SweepExperiment(file with { Repeat = 1 }), report);
        }
    }

    /// <summary>Writes the files that cover all scenarios in the folder.</summary>
    public static void WriteTables(string folder, RunSweeps sweeps, bool keepsHistories)
    {
        var records = sweeps.Records;
        RunOutputRetention.DeleteExcessOutput(Path.Combine(folder, "runs"), RunOutputRetention.SelectExcess(sweeps, records).Select(GetRunFolderName), keepsHistories);
        ResultsFile.Sort(Path.Combine(folder, ResultsFileName), sweeps.Sort(records).Select(record => record.Key));
        AtomicFile.Write(Path.Combine(folder, "results.csv"), RunTable.ToCsv(records, sweeps));
        AtomicFile.Write(Path.Combine(folder, "means.csv"), SweepTables.Means(sweeps.Sweeps));
        AtomicFile.Write(Path.Combine(folder, "timeline.csv"), TimelineTables.FormatIntervals(sweeps.Sweeps));
        AtomicFile.Write(Path.Combine(folder, "periods.csv"), TimelineTables.FormatPeriods(sweeps.Sweeps));
        AtomicFile.Write(Path.Combine(folder, "summary.txt"), ResultsText.FormatAll(sweeps, maxWidth: null));
        if (sweeps.Conclude() is [_, ..] conclusions)
        {
            AtomicFile.Write(Path.Combine(folder, "impact.csv"), ImpactCsv.Format(sweeps.ImpactRows));
            AtomicFile.Write(Path.Combine(folder, "nodes.csv"), NodesCsv.Format(sweeps.Sweeps));
            AtomicFile.Write(
                Path.Combine(folder, "conclusion.txt"),
                ImpactReport.FormatConclusions(conclusions, sweeps.DescribeAssumptions));
        }
    }

    /// <summary>Moves a scenario's records and run folders to a new subfolder, and returns that subfolder.</summary>
    public static string SetAside(string folder, string scenario)
    {
        var target = FindUnusedPath(folder, "before");
        var records = ReadRecords(folder).ToLookup(record => record.Scenario == scenario);
        Directory.CreateDirectory(Path.Combine(target, "runs"));
        ResultsFile.Write(Path.Combine(target, ResultsFileName), records[true]);
        foreach (var run in records[true].Select(record => Path.Combine("runs", GetRunFolderName(record))))
        {
            if (Directory.Exists(Path.Combine(folder, run)))
            {
                Directory.Move(Path.Combine(folder, run), Path.Combine(target, run));
            }
        }

        ResultsFile.Write(Path.Combine(folder, ResultsFileName), records[false]);
        return target;
    }

    private void WriteFullOutput(
        RunRecord record, ScenarioFile file, IReadOnlyCollection<NodeId> nodes, IReadOnlyList<LogEntry> events,
        RunOutcome outcome)
    {
        var folder = CreateRunFolder(record);
        WriteHistory(folder, record, file, outcome);
        _outputOptions.WriteLog(folder, "log.jsonl", log =>
        {
            foreach (var entry in events)
            {
                log.WriteLine(LogLine.Format(entry));
            }
        });
        _outputOptions.WriteLog(folder, "shiviz.log", log => ShivizLog.Write(events, log));
        WriteFile(folder, "latency.svg", record.RenderPlot(RunPlots.Latency(outcome)));
        WriteFile(folder, "throughput.svg", record.RenderPlot(RunPlots.Throughput(outcome)));
        WriteFile(folder, ReplayFileName, ReplayHtmlRenderer.Render(record, file.Summary, nodes, events, outcome));
    }

    private string CreateRunFolder(RunRecord record) => Directory.CreateDirectory(Path.Combine(_folder, "runs", GetRunFolderName(record))).FullName;

    private static void WriteHistory(string folder, RunRecord record, ScenarioFile file, RunOutcome outcome)
    {
        WriteFile(folder, "operations.csv", OperationText.ToCsv(outcome.History));
        WriteFile(folder, HistoryFileName, HistoryText.ToCsv(outcome.History));
        WriteFile(folder, FinalStateFileName, HistoryText.RestToCsv(outcome));
        var verdicts = JsonSerializer.SerializeToNode(record.Verdicts, RunJson.Default.IReadOnlyListVerdictRecord)!.AsArray();
        foreach (var (verdict, settings) in verdicts.Zip(AssertionSettings.Of(file)))
        {
            verdict!["settings"] = new JsonObject(settings.Select(one => KeyValuePair.Create(one.Key, (JsonNode?)one.Value)));
        }

        WriteFile(folder, "verdicts.json", verdicts.ToJsonString());
    }

    // A batch can write thousands of these files, so they are written without waiting for an fsync.
    private static void WriteFile(string folder, string name, string content)
    {
        using var text = new StreamWriter(Path.Combine(folder, name)); // UTF-8 without a byte order mark
        text.Write(content);
    }

    private static string GetRunFolderName(RunRecord record)
    {
        var cell = new string([.. record.Cell.Select(c => char.IsAsciiLetterOrDigit(c) ? c : '-')]);
        return string.Create(CultureInfo.InvariantCulture, $"{record.Scenario}{(cell.Length == 0 ? "" : "-")}{cell}-seed-{record.Seed}");
    }
}
