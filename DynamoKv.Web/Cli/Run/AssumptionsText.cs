using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Names the clients, their default timeout and the protocol of the runs that 'run' and 'merge' print.</summary>
internal static class AssumptionsText
{
    /// <summary>Returns a paragraph. A sentence names its scenario unless it applies to every scenario.</summary>
    public static string Format(RunSweeps sweeps)
    {
        var runs = sweeps.Records.ToLookup(run => run.Scenario);
        var scenarios = sweeps.Reports
            .Select(one => (one.File.Name, Sentences: Describe(one.File, runs[one.File.Name]))).ToList();
        var lines =
            from scenario in scenarios
            from sentence in scenario.Sentences
            let isShared = scenarios.TrueForAll(other => other.Sentences.Contains(sentence))
            select isShared ? $"{sentence}\n" : $"{scenario.Name}: {sentence}\n";
        return scenarios.Count == 0 ? "" : $"\n{string.Concat(lines.Distinct())}";
    }

    /// <summary>Describes the cells that have runs. Real processes ignore the file's profile.</summary>
    public static ImmutableArray<string> Describe(ScenarioFile file, IEnumerable<RunRecord> runs)
    {
        var runsByCell = runs.ToLookup(run => run.Cell);
        var cells =
            from cell in SweepCells.Of(file)
            from run in runsByCell[cell.Title].Take(1)
            select run.Real is null ? cell.File : ExecutedScenario.From(cell.File);
        return ScenarioAssumptions.Describe([.. cells]);
    }
}
