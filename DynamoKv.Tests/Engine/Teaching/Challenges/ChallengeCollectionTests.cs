using DynamoKv.Engine.Challenges;
using static DynamoKv.Tests.Challenges.ChallengeFiles;

namespace DynamoKv.Tests.Challenges;

/// <summary>Checks the range of the built-in challenges, and the shortcuts that their goals rule out.</summary>
public sealed class ChallengeCollectionTests
{
    private static readonly Challenge[] All = [.. Names.Select(Load).OrderBy(challenge => challenge.Number)];

    [Fact]
    public void The_library_has_at_least_twelve_challenges_with_both_kinds_at_every_level()
    {
        Assert.InRange(All.Length, 12, int.MaxValue);
        Assert.All(Enum.GetValues<ChallengeLevel>(), level =>
        {
            Assert.Contains(All, challenge => challenge.Level == level && challenge.BreakIt is not null);
            Assert.Contains(All, challenge => challenge.Level == level && challenge.FixIt is not null);
        });
    }

    [Fact]
    public void The_numbers_run_from_easy_to_hard()
    {
        Assert.Distinct(All.Select(challenge => challenge.Number));
        Assert.Equal(All.Select(challenge => challenge.Level).Order(), All.Select(challenge => challenge.Level));
    }

    [Theory]
    [InlineData("two-crashes", "[{ crash: { node: A } }, { crash: { node: B } }, { crash: { node: C } }, "
        + "{ put: { key: 'cart:you', value: x } }]")]
    [InlineData("failed-write", "[{ put: { key: 'cart:you', value: eggs } }, { get: { key: 'cart:you' } }, "
        + "{ crash: { node: A } }, { crash: { node: B } }, { put: { key: 'cart:you', value: x } }]")]
    [InlineData("back-in-time", "[{ put: { key: 'cart:you', value: eggs } }, { get: { key: 'cart:you' } }, "
        + "{ put: { key: 'cart:you', value: milk } }, { get: { key: 'cart:you' } }]")]
    public async Task A_shortcut_meets_every_goal_but_one(string name, string answer)
    {
        var verdict = await JudgeAsync(Load(name), answer);

        Assert.Single(verdict.Goals, goal => !goal.IsMet);
    }

    [Theory]
    [InlineData("cold-data", "{ hints: 'on', repair: synchronous }")]
    [InlineData("monotonic-reads", "{ r: 2, w: 2 }")]
    [InlineData("retry-storm", "{ retries: 1, backoff: 100ms }")]
    public async Task The_hunt_refutes_a_tempting_answer(string name, string answer) =>
        Assert.NotNull((await JudgeAsync(Load(name), answer)).Counterexample);
}
