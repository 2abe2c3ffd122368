using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Hunting.Search;
using DynamoKv.Engine.Hunting.Shrinking;
using DynamoKv.Engine.Hunting.Stories;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using static System.FormattableString;

namespace DynamoKv.Engine.Challenges;

/// <summary>Hunts for a violation of each guarantee in a configured scenario, and measures its budgets.</summary>
internal sealed class FixItAttack(ScenarioFile scenario, HuntOptions options, Action<HuntProgress>? progress)
{
    /// <summary>Bounds shrinking, in simulated events, so that it takes seconds even in WebAssembly.</summary>
    private const long MaxShrinkWork = 400_000;

    /// <summary>Returns a verdict whose number of moves is zero.</summary>
    public async Task<ChallengeVerdict> RunAsync(FixIt rules, bool explains, CancellationToken cancellationToken)
    {
        var goals = ImmutableArray.CreateBuilder<GoalStatus>();
        HuntFailure? failure = null;
        foreach (var guarantee in rules.Guarantees)
        {
            var attack = options with { Assertion = guarantee.Assertion, IsGuided = false };
            var search = await FailureSearch.RunAsync(scenario, attack, progress, cancellationToken);
            cancellationToken.ThrowIfCancellationRequested(); // A canceled search looks like one that found nothing.
            goals.Add(Summarize(guarantee, search));
            failure ??= search.Failure;
        }

        var measured = await HuntRunner.RunAsync(scenario, options, cancellationToken);
        foreach (var budget in rules.Budgets)
        {
            var result = measured.Verdicts.First(one => one.Id == budget.Assertion);
            goals.Add(new(budget.Text, result.Outcome == VerdictOutcome.Pass, ViolationText.DescribeWithoutRun(result)));
        }

        ImmutableArray<StoryLine> story = [];
        if (explains && failure is not null)
        {
            failure = (await ScenarioShrinker.ShrinkAsync(failure, MaxShrinkWork, options, progress, cancellationToken))
                .Failure;
            cancellationToken.ThrowIfCancellationRequested();
            story = await FailureStory.TellAsync(failure, options);
            var label = $" of '{failure.Verdict.Id}' ({failure.Verdict.Kind})"; // Players never see the assertions.
            story = [.. story.Select(line => line with { Text = line.Text.Replace(label, "", StringComparison.Ordinal) })];
        }

        var unmet = goals.FirstOrDefault(goal => !goal.IsMet);
        var reason = unmet is null
            ? Invariant($"The settings stay within the budget, and the hunt found no violation in {rules.Runs} runs.")
            : $"This requirement is not met: {unmet.PlainText} {unmet.Detail}";
        return new(unmet is null, 0, reason)
        {
            Goals = goals.ToImmutable(),
            Replay = failure?.Scenario ?? scenario,
            Counterexample = failure,
            Story = story,
        };
    }

    private static GoalStatus Summarize(FixItRequirement guarantee, SearchResult search)
    {
        var (runs, unknown) = (search.Coverage.Runs, search.Coverage.Assertions[0].UnknownRuns);

        // Settings under which nothing succeeds violate nothing, but they do not keep the guarantee either.
        return search.Failure is not null
                ? new(guarantee.Text, false, Invariant($"The hunt found a violation in run {runs}."))
            : 2 * unknown > runs
                ? new(guarantee.Text, false, Invariant($"It could not be checked in {unknown} of {runs} runs."))
            : new(guarantee.Text, true, Invariant($"The hunt found no violation in {runs} runs."));
    }
}
