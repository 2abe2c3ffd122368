using DynamoKv.Engine.Challenges;

namespace DynamoKv.Tests.Challenges;

/// <summary>Tests the observations that unmet goals show to the player.</summary>
public sealed class GoalObservationTests
{
    [Fact]
    public void Every_unmet_goal_of_the_built_in_challenges_says_what_was_seen()
    {
        var challenges = ChallengeFiles.Names.Select(name => ChallengeReader.Read(ChallengeFiles.ReadText(name)).Challenge!);
        var details = new HashSet<string>();
        foreach (var challenge in challenges.Where(challenge => challenge.BreakIt is not null))
        {
            using var game = new ChallengeGame(challenge);
            Assert.All(game.Verdict.Goals, goal => Assert.Empty(goal.Detail));
            foreach (var move in challenge.BreakIt!.Solution)
            {
                Assert.Null(game.TryPlay(move, TestContext.Current.CancellationToken));
                details.UnionWith(game.Verdict.Goals.Where(goal => !goal.IsMet).Select(goal => goal.Detail));
            }
        }

        Assert.NotEmpty(details);
        Assert.All(details, detail => Assert.Matches("^(?!The check ).+[.]$", detail));
    }
}
