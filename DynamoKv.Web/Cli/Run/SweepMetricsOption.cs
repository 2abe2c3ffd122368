using System.CommandLine;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Creates and resolves the --figure option, which selects the metrics to plot for a sweep.</summary>
internal static class SweepMetricsOption
{
    public static Option<ImmutableArray<string>?> CreateExperimentOption() =>
        Create("Comma-separated metrics to print and plot for a scenario's sweep. The metrics are listed below. "
            + $"Default: {string.Join(", ", SweepExperiment.UsualFigures)}.");

    public static Option<ImmutableArray<string>?> CreateRunOption() =>
        Create("Comma-separated metrics to plot for a sweep. 'dynamokv experiment --help' lists them. "
            + $"Default: {string.Join(", ", SweepExperiment.UsualFigures)}.");

    /// <summary>Replaces each "assert_{id}" with the full metric names of the matching assertions.</summary>
    /// <exception cref="SettingException">No scenario has such an assertion.</exception>
    public static ImmutableArray<string> Resolve(ImmutableArray<string> metrics, IEnumerable<ScenarioFile> scenarios)
    {
        if (!metrics.Any(AssertionMetrics.IsAssertion))
        {
            return metrics;
        }

        string[] known =
            [.. scenarios.SelectMany(file => SweepCells.Of(file)).SelectMany(GetMetricNames).Distinct()];
        return [.. metrics
            .SelectMany(name => AssertionMetrics.IsAssertion(name) ? Find(name, known) : [name]).Distinct()];

        static IEnumerable<string> GetMetricNames(SweepCell cell) => AssertionMetrics.GetNames(cell.File);
    }

    private static string[] Find(string name, string[] known) =>
        known.Contains(name) ? [name]
        : Array.FindAll(known, metric => AssertionMetrics.RemoveUnit(metric) == name) is [_, ..] found ? found
        : throw new SettingException($"Unknown metric '{name}'. No assertion has that ID. " + (known.Length == 0
            ? "Add the assertion to the scenario's 'assert' section."
            : $"Available assertion metrics: {string.Join(", ", known)}."));

    private static Option<ImmutableArray<string>?> Create(string description) =>
        CliOptions.Create<ImmutableArray<string>?>("--figure", "names", description, text => text
            .Split(',', StringSplitOptions.TrimEntries)
            .Select(name => ValidateMetricName(name.ToLowerInvariant()))
            .Distinct()
            .ToImmutableArray())
        .WithCompletions(() => SweepExperiment.KnownFigures);

    // Assertion metrics are validated by Resolve, after the scenarios have been read.
    private static string ValidateMetricName(string name)
    {
        var known = SweepExperiment.KnownFigures;
        var normalized = AssertionMetrics.Normalize(name);
        return AssertionMetrics.IsAssertion(normalized) ? normalized
            : known.Contains(name) ? name
            : throw new SettingException(
                $"Unknown metric '{name}'. "
                + SpellingSuggestions.FormatSuggestion(name, known, $"Available metrics: {string.Join(", ", known)}.")
                + " For the value that an assertion measures, use assert_<id>.");
    }
}
