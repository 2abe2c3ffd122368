using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Web.Sessions.Files;

namespace DynamoKv.Web.Hosting.Running;

/// <summary>
/// The command "merge": joins results folders of one scenario that were made in parts, and judges them together.
/// </summary>
internal static class MergeVerb
{
    private const string Help = """
        Combine the results folders produced by 'run --shard'. A run that appears in more than one folder must have
        identical results in each.

        Usage: dynamokv merge <folder>... --out <folder> [--figure <names>]

        Options:
          --out <folder>     Folder for the combined results. Required.
          --figure <names>   Comma-separated metrics to plot for a sweep. 'dynamokv experiment --help' lists them.

        Exit codes:
          0   Every assertion had the expected result.
          1   At least one assertion did not have the expected result.
          2   A result is unknown, runs are missing, or the folders could not be merged.
        """;

    /// <summary>Joins; gives the exit code.</summary>
    /// <exception cref="SettingException">When the words are wrong or the folders don't fit.</exception>
    public static async Task<int> RunAsync(IReadOnlyList<string> words, TextWriter output)
    {
        if (words.Any(word => word is "--help" or "-h" or "-?"))
        {
            await output.WriteLineAsync(Help);
            return 0;
        }

        var (folders, target, figures) = Read(words);
        var records = new Dictionary<(string, string, ulong), RunRecord>();
        var scenarios = new SortedDictionary<string, ScenarioSource>(StringComparer.Ordinal);
        foreach (var folder in folders)
        {
            foreach (var source in ScenarioSource.AllIn(folder))
            {
                Agree(scenarios, source, folder);
            }

            foreach (var record in ResultsFolder.Read(folder))
            {
                Agree(records, record, folder);
            }
        }

        if (records.Count == 0)
        {
            throw new SettingException("The specified folders contain no results.");
        }

        var open = ResultsFolder.Open(target, [.. scenarios.Values], resumes: true, new KeptFiles());
        foreach (var record in open.Kept)
        {
            Agree(records, record, target);
        }

        var measured = scenarios.Values.Select(source => MeasuredBy(source, target, records.Values));
        var manifest = ResultsManifest.Begin(target, "merge", words, measured, TimeProvider.System, folders);

        CopyRuns(folders, target);
        ResultsFolder.WriteSummary(target, [.. records.Values], figures);
        manifest.End();
        await RunVerb.TellAsync(records.Values, RunSweeps.Of(target, records.Values), output);
        var missing = MissingRuns.Tell(folders, [.. scenarios.Values.Select(source => source.File)], records.Values);
        foreach (var sentence in missing)
        {
            await output.WriteLineAsync(sentence);
        }

        return RunVerb.CodeOf(records.Values) is var code && code == 0 && !missing.IsEmpty ? RunVerb.Unknown : code;
    }

    private static (List<string> Folders, string Target, ImmutableArray<string> Figures) Read(IReadOnlyList<string> words)
    {
        var folders = new List<string>();
        string? target = null;
        var figures = SweepExperiment.UsualFigures;
        for (var index = 0; index < words.Count; index++)
        {
            if (words[index] == "--out")
            {
                target = index + 1 < words.Count ? words[++index] : throw MeantWord.MissingValue("merge", "--out");
            }
            else if (words[index] == "--figure")
            {
                figures = FigureChoice.ReadOfRuns(index + 1 < words.Count ? words[++index] : throw MeantWord.MissingValue("merge",
                    "--figure"));
            }
            else if (words[index].StartsWith('-'))
            {
                throw MeantWord.Refusal("merge", words[index], "--out", "--figure");
            }
            else
            {
                folders.Add(Directory.Exists(words[index]) ? words[index] : throw new SettingException(
                    $"The folder '{words[index]}' does not exist."));
            }
        }

        return folders.Count == 0 || target is null
            ? throw new SettingException(
                $"The 'merge' command requires at least one input folder and --out <folder>. {MeantWord.SeeHelp("merge")}")
            : (folders, target, figures);
    }

    // The seeds are those of the runs: each folder may have been made with others.
    private static MeasuredFile MeasuredBy(ScenarioSource source, string target, IEnumerable<RunRecord> records)
    {
        var measured = MeasuredFile.Of(source with { Path = Path.Combine(target, source.Name) });
        ulong[] seeds = [.. records.Where(record => record.Scenario == source.File.Name).Select(record => record.Seed)];
        return seeds.Length == 0 ? measured : measured with { FirstSeed = seeds.Min(), LastSeed = seeds.Max() };
    }

    private static void Agree(SortedDictionary<string, ScenarioSource> scenarios, ScenarioSource source, string folder)
    {
        if (!scenarios.TryAdd(source.Name, source) && !scenarios[source.Name].IsSameButForSeeds(source))
        {
            throw new SettingException(
                $"Cannot merge the results because '{folder}' contains a "
                + $"different version of the scenario '{source.Name}'.");
        }
    }

    private static void Agree(Dictionary<(string, string, ulong), RunRecord> records, RunRecord record, string folder)
    {
        if (!records.TryAdd(record.Key, record) && records[record.Key].ToLine() != record.ToLine())
        {
            throw new SettingException(
                $"The scenario '{record.Scenario}' with seed {record.Seed} has a different result "
                + $"in '{folder}'. The folders were produced by different versions of DynamoKv.");
        }
    }

    private static void CopyRuns(List<string> folders, string target)
    {
        foreach (var file in folders.Select(folder => Path.Combine(folder, "runs")).Where(Directory.Exists).SelectMany(runs => Directory.GetFiles(runs, "*", SearchOption.AllDirectories)))
        {
            var run = new DirectoryInfo(Path.GetDirectoryName(file)!).Name;
            var copy = Path.Combine(Directory.CreateDirectory(Path.Combine(target, "runs", run)).FullName, Path.GetFileName(file));
            if (!File.Exists(copy))
            {
                File.Copy(file, copy);
            }
        }
    }
}
