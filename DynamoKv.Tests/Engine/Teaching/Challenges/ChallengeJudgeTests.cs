using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Running;
using static DynamoKv.Tests.Challenges.ChallengeFiles;

namespace DynamoKv.Tests.Challenges;

/// <summary>Tests the rules, limits and hunts that decide a verdict.</summary>
public sealed class ChallengeJudgeTests
{
    private static readonly Challenge StaleRead = Load("stale-read");
    private static readonly Challenge FreshReads = Load("fresh-reads");

    [Theory]
    [InlineData("[{ get: { key: 'cart:you', r: 1 } }]", "Changing N, R, W")]
    [InlineData("[{ put: { key: 'cart:you', value: x, n: 1 } }]", "Changing N, R, W")]
    [InlineData("[{ get: { key: 'cart:you', sloppy: false } }]", "Changing N, R, W")]
    [InlineData("[{ command: { node: A, stage_quorum: { n: 3, r: 1, w: 1 } } }]", "Changing N, R, W")]
    [InlineData("[{ leave: { node: A } }]", "membership")]
    [InlineData("[{ command: { node: A, stage_leave: B } }]", "membership")]
    [InlineData("[{ wait: 1s }, { crash: { node: A, lose: disk } }]", "Move 2 was rejected. Destroying")]
    [InlineData("[{ disk: { node: A, bitflip: 'cart:you' } }]", "corrupting a disk")]
    [InlineData("[{ get: { key: 'cart:you', timeout: 1ms } }]", "request options")]
    [InlineData("[{ pause: { node: A } }]", "does not allow 'pause'")]
    [InlineData("[{ get: { key: other } }]", "Use cart:you")]
    [InlineData("[{ get: { key: 'cart:you', as: eve } }]", "Use you")]
    [InlineData("[{ get: { key: 'cart:you', via: Z } }]", "'Z'")]
    [InlineData("[{ heal: { fault: missing } }]", "missing")]
    [InlineData("[{ wait: 11s }]", "at most 10s")]
    [InlineData("{ r: 1 }", "list of moves")]
    public async Task Rejects_moves_that_break_a_rule(string answer, string reason) =>
        AssertRejected(await JudgeAsync(StaleRead, answer), reason);

    [Theory]
    [InlineData(101, "at most 100 characters")]
    [InlineData(601, "limit of 600 characters")]
    [Limit("Move in a challenge")]
    public async Task Rejects_a_long_move(int length, string reason) => AssertRejected(
        await JudgeAsync(StaleRead, $"[{{ put: {{ key: 'cart:you', value: {new string('x', length)} }} }}]"), reason);

    [Fact]
    public async Task Rejects_too_many_moves_without_playing_them()
    {
        var verdict = await JudgeAsync(StaleRead, $"[{string.Join(", ", Enumerable.Repeat("{ wait: 1s }", 13))}]");

        AssertRejected(verdict, "the limit is 12");
        Assert.Null(verdict.Replay);
    }

    [Theory]
    [InlineData("[{ join: { node: F, tokens: 257 } }]")]
    [InlineData("[{ command: { node: A, stage_join: { node: F, tokens: 257 } } }]")]
    [InlineData("[{ command: { node: A, forget: { node: B, by: F, tokens: 257 } } }]")]
    public async Task Rejects_a_node_with_too_many_tokens(string answer)
    {
        var challenge = Parse(Edit("stale-read", "  allow: [", "  permit: [membership]\n  allow: [members, "));

        AssertRejected(await JudgeAsync(challenge, answer), "at most 256 tokens");
    }

    [Fact]
    public async Task Accepts_a_restricted_move_that_the_challenge_permits()
    {
        var challenge = Parse(Edit("stale-read", "  max_moves:", "  permit: [disks]\n  max_moves:"));

        Assert.False((await JudgeAsync(challenge, "[{ crash: { node: A, lose: disk } }]")).IsRejected);
        AssertRejected(await JudgeAsync(challenge, "[{ get: { key: 'cart:you', r: 1 } }]"), "Changing N, R, W");
    }

    [Theory]
    [InlineData("as: ann", false)]
    [InlineData("as: ann, context: none", true)]
    [InlineData("as: bob", true)]
    public async Task A_challenge_can_forbid_blind_writes(string fields, bool isRejected)
    {
        var challenge = Parse(Edit("five-siblings", "  max_moves:", "  blind_writes: false\n  max_moves:"));

        var verdict = await JudgeAsync(challenge, $"[{{ put: {{ key: 'cart:team', value: x, {fields} }} }}]");

        Assert.Equal(isRejected, verdict.IsRejected);
    }

    [Fact]
    public async Task Zero_moves_do_not_solve_a_goal_that_already_holds()
    {
        var challenge = Parse(Edit("five-siblings", "answered, op: get, versions: 5", "node, node: A, is: up"));

        Assert.False((await JudgeAsync(challenge, ChallengeAnswer.Empty)).IsSolved);
    }

    [Theory]
    [InlineData("{ n: 1 }", "no setting 'n'")]
    [InlineData("{ r: 4 }", "Choose from: 1, 2, 3")]
    [InlineData("[{ wait: 1s }]", "takes settings")]
    public async Task Rejects_settings_that_are_not_offered(string answer, string reason) =>
        AssertRejected(await JudgeAsync(FreshReads, answer), reason);

    [Fact]
    public async Task Settings_that_keep_the_guarantee_must_also_meet_the_budget()
    {
        var verdict = await JudgeAsync(FreshReads, "{ r: 2, w: 2, quorum: strict }");

        Assert.Equal((false, 3, null), (verdict.IsSolved, verdict.MovesUsed, verdict.Counterexample));
        Assert.Equal([true, false], verdict.Goals.Select(goal => goal.IsMet));
    }

    [Slow]
    [Fact]
    public async Task Explaining_shrinks_the_counterexample_without_changing_the_verdict()
    {
        var (answer, yields) = (ParseAnswer("{ r: 2, w: 2 }"), 0);
        var judge = new ChallengeJudge { Explains = true, Yield = _ => CountYield() };

        var explained = await judge.JudgeAsync(FreshReads, answer, TestContext.Current.CancellationToken);

        var plain = await JudgeAsync(FreshReads, answer);
        Assert.Equal((false, plain.Reason), (explained.IsSolved, explained.Reason));
        Assert.InRange(explained.Replay!.Workload!.Script.Length, 2, 4);
        Assert.Contains("fallback", string.Concat(explained.Story), StringComparison.Ordinal);
        Assert.Equal(
            VerdictOutcome.Fail, ScenarioRunner.RunToEnd(explained.Replay, explained.Replay.Seed).Verdicts[0].Outcome);
        Assert.NotEqual(0, yields);

        ValueTask CountYield()
        {
            yields++;
            return ValueTask.CompletedTask;
        }
    }

    [Fact]
    public async Task Variants_with_the_same_rules_share_one_hunt()
    {
        var reports = 0;
        var judge = new ChallengeJudge { Progress = _ => reports++ };
        var token = TestContext.Current.CancellationToken;
        await judge.JudgeAsync(ChallengeVariant.Create(FreshReads, 1), ChallengeAnswer.Empty, token);
        var first = reports;

        await judge.JudgeAsync(ChallengeVariant.Create(FreshReads, 4), ParseAnswer("{ r: 1 }"), token);

        Assert.NotEqual(0, first);
        Assert.Equal(first, reports);
    }

    [Theory]
    [InlineData("stale-read")]
    [InlineData("fresh-reads")]
    public async Task Cancellation_throws_instead_of_returning_a_verdict(string name)
    {
        var challenge = Load(name);
        using var stop = new CancellationTokenSource();
        var judge = new ChallengeJudge { Yield = _ => new ValueTask(stop.CancelAsync()) };

        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => judge.JudgeAsync(challenge, challenge.Solution!, stop.Token));
    }

    private static void AssertRejected(ChallengeVerdict verdict, string reason)
    {
        Assert.Contains(reason, verdict.Reason, StringComparison.Ordinal);
        Assert.Equal((false, true), (verdict.IsSolved, verdict.IsRejected));
    }
}
