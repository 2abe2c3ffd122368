using DynamoKv.Engine.RunRecords;

namespace DynamoKv.Web.Cli.Run;

/// <summary>
/// Decides which runs keep their full output: the first run in each sweep cell, and the first ten other runs with
/// unexpected results. The selection is deterministic, because it does not depend on completion order. Real runs cannot
/// be reproduced, so they always keep their full output.
/// </summary>
internal static class RunOutputRetention
{
    public const int MaxUnexpectedRuns = 10;

    private static readonly string[] HistoryFileNames = [ResultsFolder.HistoryFileName, ResultsFolder.FinalStateFileName, "operations.csv", "verdicts.json"];

    // The replay marks a folder as having full output, so it is deleted last.
    private static readonly string[] DetailFileNames =
    [
        "log.jsonl", "log.jsonl.gz", "shiviz.log", "shiviz.log.gz", "latency.svg", "throughput.svg",
        ResultsFolder.ReplayFileName,
    ];

    public static ImmutableArray<RunRecord> SelectRetained(RunSweeps order, IEnumerable<RunRecord> unexpected) =>
        [.. order.Sort(unexpected.DistinctBy(record => record.Key)).Take(MaxUnexpectedRuns)];

    /// <summary>Selects the runs with unexpected results that exceed the retention limit.</summary>
    public static ImmutableArray<RunRecord> SelectExcess(RunSweeps order, IReadOnlyCollection<RunRecord> records)
    {
        var firstSeeds = records.GroupBy(record => record.Scenario).ToDictionary(runs => runs.Key, runs => runs.Min(run => run.Seed));
        var unexpected = records.Where(record =>
            record is { Real: null, AsExpected: not true } && record.Seed != firstSeeds[record.Scenario]);
        return [.. order.Sort(unexpected).Skip(MaxUnexpectedRuns)];
    }

    /// <summary>
    /// Deletes the full output of the named runs, except for histories that must be kept. Excess output appears when
    /// runs complete out of order or when folders are merged. Files that the user added are kept.
    /// </summary>
    public static void DeleteExcessOutput(string runsFolder, IEnumerable<string> folderNames, bool keepsHistories)
    {
        var preservesHistories = keepsHistories
            || (Directory.Exists(runsFolder) && Directory.EnumerateDirectories(runsFolder).Any(HasOnlyHistory));
        foreach (var folder in folderNames.Select(name => Path.Combine(runsFolder, name)).Where(HasFullOutput))
        {
            foreach (var name in preservesHistories ? DetailFileNames : [.. HistoryFileNames, .. DetailFileNames])
            {
                File.Delete(Path.Combine(folder, name));
            }

            if (!Directory.EnumerateFileSystemEntries(folder).Any())
            {
                Directory.Delete(folder);
            }
        }
    }

    private static bool HasOnlyHistory(string folder) =>
        File.Exists(Path.Combine(folder, ResultsFolder.HistoryFileName)) && !HasFullOutput(folder);

    private static bool HasFullOutput(string folder) => File.Exists(Path.Combine(folder, ResultsFolder.ReplayFileName));
}
