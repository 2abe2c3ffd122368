using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Hunting.Stories;
using static DynamoKv.Tests.Challenges.ChallengeFiles;

namespace DynamoKv.Tests.Challenges;

/// <summary>Plays every challenge in scenarios/challenges.</summary>
public sealed class ChallengeFileTests
{
    public static TheoryData<string> AllNames => [.. Names];

    public static TheoryData<string> BreakItNames => [.. Names.Where(name => IsOfKind(name, "break_it"))];

    public static TheoryData<string> FixItNames => [.. Names.Where(name => IsOfKind(name, "fix_it"))];

    [Theory]
    [MemberData(nameof(AllNames))]
    public void A_challenge_is_complete_and_named_after_its_file(string name)
    {
        var challenge = Load(name);

        Assert.Equal(name, challenge.Id);
        Assert.NotNull(challenge.Solution);
        Assert.NotEmpty(challenge.Hints);
        Assert.All([challenge.Summary, challenge.Explanation], text => Assert.NotEmpty(text));
        Assert.True(File.Exists(Repository.GetPath($"scenarios/lessons/{challenge.Lesson}.yaml")));
    }

    [Theory]
    [Slow]
    [MemberData(nameof(AllNames))]
    public async Task Each_variant_starts_unsolved_and_accepts_its_par_solution(string name) =>
        Assert.Empty(await ChallengeTrial.FindProblemsAsync(Load(name), Judge, TestContext.Current.CancellationToken));

    [Theory]
    [MemberData(nameof(BreakItNames))]
    public async Task The_par_solution_solves_the_original(string name)
    {
        var challenge = Load(name);

        var verdict = await JudgeAsync(challenge, challenge.Solution!);

        Assert.True(verdict.IsSolved, verdict.Reason);
    }

    [Theory]
    [Slow]
    [MemberData(nameof(AllNames))]
    public async Task An_answer_copied_from_another_variant_fails(string name)
    {
        var (one, other) = (ChallengeVariant.Create(Load(name), 1), ChallengeVariant.Create(Load(name), 2));

        Assert.False((await JudgeAsync(other, one.Solution!)).IsSolved);
        Assert.False((await JudgeAsync(one, other.Solution!)).IsSolved);
    }

    [Theory]
    [MemberData(nameof(BreakItNames))]
    public async Task Every_move_of_a_par_solution_is_needed(string name)
    {
        var challenge = Load(name);
        var moves = challenge.Solution!.Moves;

        for (var index = 0; index < moves.Length; index++)
        {
            var verdict = await JudgeAsync(challenge, new ChallengeAnswer { Moves = moves.RemoveAt(index) });
            Assert.False(verdict.IsSolved, $"Move {index + 1} is not needed.");
        }
    }

    [Theory]
    [MemberData(nameof(BreakItNames))]
    public void The_text_of_a_variant_never_names_an_original_key(string name)
    {
        var (original, variant) = (Load(name), ChallengeVariant.Create(Load(name), 1));
        string[] texts =
            [variant.Text, variant.Explanation, .. variant.Hints, .. variant.BreakIt!.Goals.Select(goal => goal.Text)];

        Assert.DoesNotContain(texts, text => original.BreakIt!.Keys.Except(variant.BreakIt.Keys)
            .Any(key => text.Contains($"`{key}`", StringComparison.Ordinal)));
    }

    [Theory]
    [Slow]
    [MemberData(nameof(FixItNames))]
    public async Task No_answer_beats_par(string name)
    {
        var original = Load(name);
        for (var number = 0; number <= original.Alternatives.Length; number++)
        {
            var challenge = ChallengeVariant.Create(original, (ulong)number);
            var rules = challenge.FixIt!;
            var answers = rules.Settings.Aggregate(
                (IEnumerable<ChallengeAnswer>)[ChallengeAnswer.Empty],
                (partial, setting) => partial.SelectMany(answer => setting.Choices.Select(choice =>
                    answer with { Settings = answer.Settings.SetItem(setting.Id, choice) })));
            foreach (var answer in answers.Where(answer => rules.CountChanges(answer.Settings) < rules.Par))
            {
                Assert.False((await JudgeAsync(challenge, answer)).IsSolved, $"Variant {number}: {answer}");
            }
        }
    }

    [Theory]
    [Slow]
    [MemberData(nameof(FixItNames))]
    public async Task The_story_of_a_failure_names_no_operation_id(string name)
    {
        var verdict = await JudgeAsync(Load(name), ChallengeAnswer.Empty);
        var story = verdict.Counterexample is { } failure ? FailureStory.Tell(failure).Select(line => line.Text) : [];

        Assert.False(verdict.IsSolved);
        Assert.All([verdict.Reason, .. story], text => Assert.DoesNotMatch(@"\w#\d", text));
    }

    [Theory]
    [InlineData("fresh-reads", "{ r: 3 }", "The first operation over the limit was a read on")]
    [InlineData("right-timeout", "{ timeout: 50ms }", "First unsuccessful operation: a read on")]
    public async Task A_missed_budget_is_explained_without_internal_names(string name, string answer, string expected)
    {
        var verdict = await JudgeAsync(Load(name), answer);

        Assert.Contains(expected, verdict.Goals[^1].Detail, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"\w#\d|\(events? \d", $"{verdict.Reason} {verdict.Goals[^1].Detail}");
    }

    [Theory]
    [InlineData("lost-write", "[{ put: { key: 'cart:you', value: x } }, { crash: { node: A } }, "
        + "{ crash: { node: B } }, { crash: { node: C } }, { get: { key: 'cart:you' } }]")]
    [InlineData("lost-write", "[{ put: { key: 'cart:you', value: x } }, "
        + "{ put: { key: 'cart:you', value: milk, context: none } }, { get: { key: 'cart:you' } }]")]
    [InlineData("stale-read", "[{ put: { key: 'cart:you', value: x, via: D } }, "
        + "{ put: { key: 'cart:you', value: milk } }, { get: { key: 'cart:you', via: C } }]")]
    [InlineData("deleted-item-returns", "[{ id: p, partition: { groups: [[D, E], [A, B, C]] } }, "
        + "{ delete: { key: 'cart:you', via: D } }, { get: { key: 'cart:you', via: C } }]")]
    public async Task An_imitation_of_the_anomaly_does_not_solve_the_challenge(string name, string answer)
    {
        var verdict = await JudgeAsync(Load(name), answer);

        Assert.Equal((false, false), (verdict.IsSolved, verdict.IsRejected));
    }

    private static bool IsOfKind(string name, string section) =>
        ReadText(name).Contains($"\n{section}:", StringComparison.Ordinal);
}
