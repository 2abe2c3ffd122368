using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using static DynamoKv.Tests.Challenges.ChallengeFiles;

namespace DynamoKv.Tests.Challenges;

/// <summary>Tests that a live game keeps its verdict current and agrees with the judge.</summary>
public sealed class ChallengeGameTests
{
    private static readonly Challenge StaleRead = Load("stale-read");

    /// <summary>The par moves, and others that are allowed, forbidden, or valid only in some states.</summary>
    private static readonly ImmutableArray<LessonAct> Moves =
    [
        .. StaleRead.Solution!.Moves,
        .. ParseAnswer("""
            - { heal: { fault: split } }
            - { crash: { node: C } }
            - { restart: { node: C } }
            - { crash: { node: B, lose: disk } }
            - { put: { key: "cart:you", value: "a \"b\"\n🛒: #", context: none } }
            - { get: { key: "cart:you" } }
            - { wait: 1500ms }
            """).Moves,
    ];

    [Slow]
    [Fact]
    public async Task Playing_with_undos_and_refused_moves_matches_the_judge()
    {
        var random = new DeterministicRandom(1);
        for (var round = 0; round < 40; round++)
        {
            using var game = new ChallengeGame(StaleRead);
            for (var remaining = random.NextInt32(11); remaining > 0; remaining--)
            {
                _ = game.Verdict; // The page reads the verdict after every step.
                var step = random.NextInt32(Moves.Length + 2);
                if (step < Moves.Length)
                {
                    game.TryPlay(Moves[step], TestContext.Current.CancellationToken);
                }
                else
                {
                    game.Undo();
                }
            }

            var verdict = await JudgeAsync(StaleRead, ChallengeAnswer.FromLink(game.Answer.ToLink(), out _)!);
            Assert.Equal(Describe(game.Verdict), Describe(verdict));
        }
    }

    [Fact]
    public void Undo_makes_a_solved_challenge_unsolved()
    {
        using var game = Play(StaleRead.Solution!.Moves);
        Assert.True(game.Verdict.IsSolved);

        game.Undo();

        Assert.False(game.Verdict.IsSolved);
        Assert.Equal([true, false], game.Verdict.Goals.Select(goal => goal.IsMet));
    }

    [Fact]
    public void A_goal_that_stops_holding_makes_the_challenge_unsolved()
    {
        var challenge = Parse(
            Edit("five-siblings", "answered, op: get, versions:", "siblings, key: 'cart:team', count:"));
        using var game = Play(challenge.Solution!.Moves, challenge);
        Assert.True(game.Verdict.IsSolved);

        Assert.Null(game.TryPlay(challenge.Solution.Moves[1], TestContext.Current.CancellationToken));

        Assert.False(game.Verdict.IsSolved);
    }

    [Fact]
    public void The_replay_reproduces_the_run()
    {
        using var game = Play(StaleRead.Solution!.Moves);
        var file = ScenarioReader.Require(ScenarioWriter.Write(game.Verdict.Replay!));
        using var runner = new ScenarioRunner(file, file.Seed, new MemoryStoreFactory());

        runner.Run.RunUntil(game.Run.Now);

        Assert.Equal(game.Run.LogHash(), runner.Run.LogHash());
    }

    [Fact]
    public void A_move_that_passes_the_time_limit_is_refused_and_leaves_no_trace()
    {
        using var game = new ChallengeGame(Parse(Edit("stale-read", "until: 1h", "until: 6s")));
        var before = game.Run.LogHash();

        var problem = game.TryPlay(Moves[0], TestContext.Current.CancellationToken);

        Assert.Contains("time limit of 6s", problem, StringComparison.Ordinal);
        Assert.Equal((before, ChallengeAnswer.Empty), (game.Run.LogHash(), game.Answer));
    }

    [Fact]
    [Limit("Run of a challenge")]
    public void A_move_that_passes_the_event_limit_is_refused()
    {
        using var game = new ChallengeGame(Parse(Edit("stale-read", "every: 1s", "every: 10ms")));

        var problem = game.TryPlay(new LessonAct.Wait(TimeSpan.FromSeconds(10)), TestContext.Current.CancellationToken);

        Assert.Contains("100,000 events", problem, StringComparison.Ordinal);
    }

    [Fact]
    public void A_move_past_the_move_limit_is_refused()
    {
        using var game = Play([.. Enumerable.Repeat(Moves[^1], StaleRead.BreakIt!.MaxMoves)]);

        var problem = game.TryPlay(Moves[^1], TestContext.Current.CancellationToken);

        Assert.Contains("all 12 moves", problem, StringComparison.Ordinal);
    }

    private static ChallengeGame Play(ImmutableArray<LessonAct> moves, Challenge? challenge = null)
    {
        var game = new ChallengeGame(challenge ?? StaleRead);
        Assert.All(moves, move => Assert.Null(game.TryPlay(move)));
        return game;
    }

    // The replay lists the time and simulator step of every action, so equal replays mean equal runs.
    private static string Describe(ChallengeVerdict verdict) =>
        $"{verdict.IsSolved} {verdict.MovesUsed} {verdict.Reason} {string.Concat(verdict.Goals)} "
        + ScenarioWriter.Write(verdict.Replay!);
}
