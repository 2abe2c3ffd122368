using DynamoKv.Engine.Experiments.Sweeps;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Lists the assumptions of the runs that 'run' and 'merge' print.</summary>
internal static class AssumptionsText
{
    /// <summary>Returns a paragraph. A sentence names its scenario unless it applies to every scenario.</summary>
    public static string Format(RunSweeps sweeps)
    {
        var scenarios = sweeps.Reports
            .Select(one => (one.File.Name, Sentences: RunAssumptions.Describe(one.Report, sweeps.IsReal))).ToList();
        var lines =
            from scenario in scenarios
            from sentence in scenario.Sentences
            let isShared = scenarios.TrueForAll(other => other.Sentences.Contains(sentence))
            select isShared ? $"{sentence}\n" : $"{scenario.Name}: {sentence}\n";
        return scenarios.Count == 0 ? "" : $"\n{string.Concat(lines.Distinct())}";
    }
}
