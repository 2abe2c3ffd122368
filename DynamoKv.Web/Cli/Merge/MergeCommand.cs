using System.CommandLine;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Web.Cli.Run;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Merge;

/// <summary>The 'merge' command, which combines the results folders of sharded runs and evaluates them.</summary>
internal sealed class MergeCommand : OfflineCommand
{
    private readonly Argument<string[]> _foldersArgument = new("folder")
    {
        Description = "Results folder produced by 'run --shard'.",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string> _outputFolderOption =
        CliOptions.CreateString("--out", "folder", "Folder for the combined results. Required.");

    private readonly Option<ImmutableArray<string>?> _metricsOption = SweepMetricsOption.CreateRunOption();

    public MergeCommand()
        : base("merge", "Combine the results of sharded runs.")
    {
        Add(_foldersArgument);
        AddOptions(_outputFolderOption, _metricsOption);
    }

    public override string HelpNotes => """
        A run that appears in more than one folder must have identical results in each.
        Real and simulated runs cannot be merged, nor can the results of two versions.

        Exit codes:
          0   Every assertion had the expected result.
          1   At least one assertion did not have the expected result.
          2   A result is unknown, runs are missing, or the folders could not be merged.
        """;

    protected override string FormatArgumentCountError(ParseResult result) =>
        $"The 'merge' command requires at least one input folder and --out <folder>. {HelpHint}";

    protected override Task<int> ExecuteAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken)
    {
        var folders = result.GetRequiredValue(_foldersArgument);
        if (folders.FirstOrDefault(folder => !Directory.Exists(folder)) is { } missing)
        {
            throw new SettingException($"The folder '{missing}' does not exist.");
        }

        var target = result.GetValue(_outputFolderOption) ?? throw new SettingException(FormatArgumentCountError(result));
        return MergeAsync(folders, target, result.GetValue(_metricsOption) ?? SweepExperiment.UsualFigures, context);
    }

    private static async Task<int> MergeAsync(
        string[] folders, string target, ImmutableArray<string> metrics, CommandContext context)
    {
        var versions = ResultVersions.RequireSame(folders.Append(target));
        var records = new Dictionary<(string, string, ulong), RunRecord>();
        var scenarios = new SortedDictionary<string, ScenarioSource>(StringComparer.Ordinal);
        foreach (var folder in folders)
        {
            foreach (var source in ScenarioSource.ReadAll(folder))
            {
                AddOrVerify(scenarios, source, folder);
            }

            foreach (var record in ResultsFolder.ReadRecords(folder))
            {
                AddOrVerify(records, record, folder);
            }
        }

        if (records.Count == 0)
        {
            throw new SettingException("The specified folders contain no results.");
        }

        metrics = SweepMetricsOption.Resolve(metrics, scenarios.Values.Select(source => source.File));
        var baselines = BaselineMerger.Merge(folders, target);
        var isReal = records.Values.First().Real is not null;
        var existing = ResultsFolder.Open(target, [.. scenarios.Values], resumes: true, new RunOutputOptions(), isReal);
        foreach (var record in existing.ReadRuns())
        {
            AddOrVerify(records, record, target);
        }

        var measured = scenarios.Values.Select(source => CreateManifestEntry(source, target, records.Values));
        var manifest = ResultsManifest.Start(
            target, "merge", context.Arguments, measured, TimeProvider.System, (folders, versions));
        if (isReal)
        {
            manifest.MarkAsReal();
        }

        CopyRuns(folders, target);
        var pooled = new PooledRuns(records.Values);
        ResultsFile.Write(Path.Combine(target, ResultsFolder.ResultsFileName), records.Values);
        baselines?.Save();
        ResultsFolder.WriteSummary(target, pooled, metrics);
        manifest.Complete();
        var missing = MissingRunDetector.DescribeMissingShards(
            folders, [.. scenarios.Values.Select(source => source.File)], records.Values);
        return await ReportAsync(target, RunSweeps.FromFolder(target, pooled), records.Values, missing, context);
    }

    private static async Task<int> ReportAsync(
        string target, RunSweeps sweeps, IReadOnlyCollection<RunRecord> records, ImmutableArray<string> missing,
        CommandContext context)
    {
        var printer = new ResultsPrinter(context, printsDetails: true);
        await printer.PrintResultsAsync(sweeps);
        if (records.Any(record => SweepRunUpgrade.NeedsNotice(record.ToSweepRun())))
        {
            await printer.PrintNoticeAsync(SweepRunUpgrade.Notice);
        }

        foreach (var message in missing)
        {
            await printer.PrintLineAsync(message);
        }

        await printer.PrintReportPathAsync(target);
        var exitCode = ScenarioBatchRunner.GetExitCode(records);
        return exitCode == ExitCodes.Success && !missing.IsEmpty ? ExitCodes.Inconclusive : exitCode;
    }

    // The seed range comes from the runs, because each folder may have been produced with different seeds.
    private static ManifestScenario CreateManifestEntry(ScenarioSource source, string target, IEnumerable<RunRecord> records)
    {
        var measured = ManifestScenario.FromSource(source with { Path = Path.Combine(target, source.FileName) });
        var seeds = records.Where(run => run.Scenario == source.File.Name).Select(run => run.Seed).ToArray();
        return seeds.Length == 0 ? measured : measured with { FirstSeed = seeds.Min(), LastSeed = seeds.Max() };
    }

    private static void AddOrVerify(
        SortedDictionary<string, ScenarioSource> scenarios, ScenarioSource source, string folder)
    {
        if (!scenarios.TryAdd(source.FileName, source) && !scenarios[source.FileName].IsCompatibleWith(source))
        {
            throw new SettingException(
                $"Cannot merge the results because '{folder}' contains a "
                + $"different version of the scenario '{source.FileName}'.");
        }
    }

    private static void AddOrVerify(
        Dictionary<(string, string, ulong), RunRecord> records, RunRecord record, string folder)
    {
        if (records.Values.FirstOrDefault() is { } first && (first.Real is null) != (record.Real is null))
        {
            throw new SettingException(
                $"Cannot merge the {(record.Real is null ? "simulated" : "real")} runs in '{folder}' with "
                + $"{(first.Real is null ? "simulated" : "real")} runs. Use 'dynamokv compare' to compare them.");
        }

        if (records.TryAdd(record.Key, record))
        {
            return;
        }

        // A record can lack metrics, and one from --metrics-only lacks its hash, so only the rest can be compared.
        var known = records[record.Key];
        var isSame = GetDetail(known) == GetDetail(record)
            ? known.ToJsonLine() == record.ToJsonLine()
            : (known.Hash == record.Hash || known.Hash == "" || record.Hash == "") && known.Figures == record.Figures;
        if (!isSame)
        {
            throw new SettingException(
                $"The scenario '{record.Scenario}' with seed {record.Seed} has a different result "
                + $"in '{folder}'. " + (record.Real is null
                    ? "The folders were produced by different versions of DynamoKv."
                    : "Real runs never repeat exactly, so give each folder its own seeds with --seed or --shard."));
        }

        records[record.Key] = GetDetail(record) > GetDetail(known) ? record : known;
    }

    private static int GetDetail(RunRecord record) => record.Metrics switch
    {
        null => 0,
        { Timeline: null } => 1,
        { Impact: null } => record.Hash.Length == 0 ? 2 : 3,
        _ => record.Hash.Length == 0 ? 4 : 5,
    };

    private static void CopyRuns(string[] folders, string target)
    {
        var runFolders = folders.Select(folder => Path.Combine(folder, "runs")).Where(Directory.Exists);
        foreach (var file in runFolders.SelectMany(runs => Directory.GetFiles(runs, "*", SearchOption.AllDirectories)))
        {
            var run = new DirectoryInfo(Path.GetDirectoryName(file)!).Name;
            var destination = Directory.CreateDirectory(Path.Combine(target, "runs", run));
            var copy = Path.Combine(destination.FullName, Path.GetFileName(file));
            if (!File.Exists(copy))
            {
                File.Copy(file, copy);
            }
        }
    }
}
