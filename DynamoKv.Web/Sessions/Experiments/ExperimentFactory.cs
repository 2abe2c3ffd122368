using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Published;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>Creates experiments from their stored definitions.</summary>
internal static class ExperimentFactory
{
    /// <summary>Returns null and an error message if the definition is invalid or has too many runs.</summary>
    public static IExperiment? TryCreate(string name, ExperimentKind kind, string definition, int maxRuns, out string error)
    {
        var experiment = kind == ExperimentKind.Published
            ? FromPublishedResult(name, definition, out error)
            : FromScenario(definition, out error);
        if (experiment is null || experiment.Parts.Length <= maxRuns)
        {
            return experiment;
        }

        error = $"The experiment has {experiment.Parts.Length:N0} runs, but the limit is {maxRuns:N0}.";
        return null;
    }

    private static IExperiment? FromPublishedResult(string name, string size, out string error)
    {
        error = $"There is no published result named '{name}' with size '{size}'.";
        return Enum.TryParse<ExperimentSize>(size, out var known) ? PublishedResults.Find(name, known) : null;
    }

    private static SweepExperiment? FromScenario(string text, out string error)
    {
        var (file, problems) = ScenarioReader.Read(text);
        error = problems.FirstOrDefault()?.ToString() ?? "";
        return file is null ? null : new SweepExperiment(file);
    }
}
