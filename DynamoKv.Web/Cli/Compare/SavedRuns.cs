using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Recorded;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.RunRecords.Comparing;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Cli.Run;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Compare;

/// <summary>Reads a results folder for a comparison. Damaged files are errors, so that no run is left out.</summary>
internal static class SavedRuns
{
    private const string ResultsFileName = ResultsFolder.ResultsFileName;

    public static bool ExistIn(string folder) => File.Exists(Path.Combine(folder, ResultsFileName));

    /// <summary>Returns one set of runs for each scenario and sweep cell, in the order of the results.</summary>
    /// <exception cref="SettingException">The folder has no results, or they are damaged.</exception>
    public static ImmutableArray<RunSet> Read(string folder)
    {
        if (!ExistIn(folder))
        {
            throw new SettingException(
                (Directory.Exists(folder) ? $"The folder '{folder}' has no {ResultsFileName}."
                    : File.Exists(folder) ? $"'{folder}' is a file, but a results folder is required."
                    : $"The folder '{folder}' does not exist.")
                + " Specify the --out folder of 'dynamokv run FILE --real'.");
        }

        var records = ReadRecords(Path.Combine(folder, ResultsFileName));
        var cells = ScenarioSource.ReadAll(folder)
            .SelectMany(source => SweepCells.Of(source.File)).ToLookup(cell => (cell.File.Name, cell.Title));
        return
        [
            .. records.GroupBy(record => (record.Scenario, record.Cell)).Select(runs => new RunSet(
                runs.Any(run => run.Real is not null) ? "real" : "simulated", [.. runs])
            {
                Scenario = cells[runs.Key].FirstOrDefault()?.File,
                FindHistory = record => ReadHistory(folder, record),
            }),
        ];
    }

    // If a run was repeated, the last record wins, as it does when a folder is resumed.
    private static RunRecord[] ReadRecords(string path)
    {
        RunRecord[] records =
        [
            .. LineFile.ReadNumbered(File.OpenRead(path), path)
                .Select(line => RunRecord.FromJsonLine(line.Text) is { } record && IsUsable(record)
                    ? record
                    : throw new SettingException(
                        $"Line {line.Number} of '{path}' is not the result of a run. "
                        + "Delete that line, or run the scenario again with a different --out folder."))
                .GroupBy(record => record.Key).Select(same => same.Last()),
        ];
        return records.Length > 0 ? records : throw new SettingException(
            $"'{path}' contains no runs. Run the scenario again with a different --out folder.");
    }

    // The scenario's name becomes part of a path.
    private static bool IsUsable(RunRecord record) =>
        record.IsWellFormed() && record.Scenario.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '-');

    private static History? ReadHistory(string folder, RunRecord record)
    {
        var path = ResultsFolder.GetHistoryPath(folder, record);
        try
        {
            return File.Exists(path) ? SavedHistoryParser.Parse(File.ReadAllText(path)) : null;
        }
        catch (RecordedHistoryException damaged)
        {
            throw new SettingException(
                $"The history '{path}' is damaged. {damaged.Message} Delete the file to compare the runs without it.");
        }
    }
}
