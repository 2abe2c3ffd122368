using DynamoKv.Engine.Hunting.Remedies;
using DynamoKv.Engine.Hunting.Search;
using DynamoKv.Engine.Hunting.Shrinking;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Hunting;

/// <summary>Searches a scenario for a failure, shrinks the failure, and tries remedies.</summary>
internal static class ScenarioHunt
{
    /// <summary>Returns the reason that the scenario cannot be hunted with these options, or null if it can.</summary>
    public static string? FindProblem(ScenarioFile file, HuntOptions options) =>
        HuntSetup.Create(file, options).Problem;

    /// <summary>Runs a hunt. If canceled, returns the best result so far.</summary>
    /// <param name="progress">Called on any thread, but never concurrently.</param>
    /// <exception cref="ArgumentException"><see cref="FindProblem"/> finds a problem.</exception>
    public static async Task<HuntResult> RunAsync(
        ScenarioFile file, HuntOptions options, Action<HuntProgress>? progress, CancellationToken cancellationToken)
    {
        var setup = HuntSetup.Require(file, options);
        var search = await FailureSearch.RunAsync(setup.Scenario, options, progress, cancellationToken);
        var result = new HuntResult
        {
            Coverage = search.Coverage,
            Assumptions = ScenarioAssumptions.Describe(setup.Scenario),
            Notes = setup.Notes,
        };
        if (search.Failure is not { } original)
        {
            return result with
            {
                CanceledIn = search.WasCanceled ? HuntPhase.Searching : null,
                Warnings = search.Coverage.Runs == 0
                    ? []
                    : [.. setup.Scenario.Assertions.Select(search.Coverage.Reach.FindGap).OfType<string>()],
            };
        }

        var shrunk = await ScenarioShrinker.ShrinkAsync(original, options, progress, cancellationToken);
        result = result with
        {
            Original = original,
            Minimal = shrunk.Failure,
            ShrinkRuns = shrunk.Runs,
            IsFullyShrunk = shrunk.IsFullyShrunk,
        };
        if (cancellationToken.IsCancellationRequested)
        {
            return result with { CanceledIn = HuntPhase.Shrinking };
        }

        if (!options.TriesRemedies)
        {
            return result;
        }

        var remedies = await RemedyTrials.RunAsync(
            setup.Scenario, original, shrunk.Failure, search.Coverage, options, progress, cancellationToken);
        return result with
        {
            Remedies = remedies,
            CanceledIn = cancellationToken.IsCancellationRequested ? HuntPhase.TryingRemedies : null,
        };
    }
}
