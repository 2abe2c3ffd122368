// Compares the two linearizability checkers with each other and with brute force on random histories.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Registers;

namespace DynamoKv.Tests.Checking.Histories;

public sealed class LinearizabilityTests
{
    private const int LargeHistoryCount = 2_000;
    private const int SmallHistoryCount = 1_000;

    private static readonly LinearizableRegister SearchChecker = new();
    private static readonly ZonedRegister ZoneChecker = new();

    [Slow]
    [Fact]
    public void The_search_based_and_zone_based_linearizability_checkers_agree() =>
        RandomHistories.OperationLists.ForAll(
            drafts =>
            {
                var history = RandomHistories.BuildRegisterHistory(drafts);
                Assert.Equal(ZoneChecker.Check(history).Outcome, SearchChecker.Check(history).Outcome);
            },
            iter: LargeHistoryCount);

    [Fact]
    public void The_search_checker_agrees_with_brute_force() =>
        RandomHistories.SmallOperationLists.ForAll(
            drafts =>
            {
                var history = RandomHistories.BuildRegisterHistory(drafts);
                Assert.Equal(BruteForceLinearizability.IsLinearizable(history.Keys[0]), SearchChecker.Check(history).Outcome == VerdictOutcome.Pass);
            },
            iter: SmallHistoryCount);

    [Fact]
    public void The_search_checker_agrees_with_brute_force_on_compare_and_set_histories() =>
        RandomHistories.SmallOperationLists.ForAll(
            drafts =>
            {
                var history = RandomHistories.BuildCompareAndSetHistory(drafts);
                Assert.Equal(BruteForceLinearizability.IsLinearizable(history.Keys[0]), SearchChecker.Check(history).Outcome == VerdictOutcome.Pass);
            },
            iter: SmallHistoryCount);

    [Fact]
    public void The_verdict_for_a_nonlinearizable_read_includes_the_expected_value()
    {
        var plain = ParseWithoutDots("c1 0-10 put x milk", "c2 5-30 put x bread", "c1 20-40 put x eggs", "c3 50-60 get x -> bread", "c3 70-80 get x -> eggs");
        var history = History.Of(plain.Rows.Select(row => row.Operation == "c2-1" ? row with { Compared = new HistoryValue("milk") } : row));

        var verdict = SearchChecker.Check(history);

        Assert.Matches(@"^Read c3-1 .*'bread'.*'x'.* held the value written by put c1-2 \('eggs'\) \(events 30, 35, 40, 45\)\.$", verdict.Sentence);
        Assert.Equal(VerdictOutcome.Pass, SearchChecker.Check(history.Without(verdict.Witness)).Outcome);
    }

    /// <summary>Each of these writes may take effect at any time, so trying every order would never finish.</summary>
    [Fact]
    public void Search_stays_within_its_step_limit_for_many_identical_indeterminate_writes()
    {
        var history = ParseWithoutDots(
        [
            "c0 0-1 put x start", .. Enumerable.Range(1, 40).Select(number => $"c{number} {number}-? put x again"),
            "r 100-101 get x -> start", "r 102-103 get x -> again", "r 104-105 get x -> start",
        ]);

        Assert.Equal(VerdictOutcome.Fail, new LinearizableRegister { MaxSteps = 5_000 }.Check(history).Outcome);
    }

    [Fact]
    public void Random_histories_include_both_passing_and_failing_cases()
    {
        var outcomes = new int[3];
        RandomHistories.OperationLists.ForAll(
            drafts => { Interlocked.Increment(ref outcomes[(int)SearchChecker.Check(RandomHistories.BuildRegisterHistory(drafts)).Outcome]); }, iter: 500);

        Assert.True(outcomes[(int)VerdictOutcome.Pass] > 50, $"Only {outcomes[(int)VerdictOutcome.Pass]} of 500 pass.");
        Assert.True(outcomes[(int)VerdictOutcome.Fail] > 50, $"Only {outcomes[(int)VerdictOutcome.Fail]} of 500 fail.");
    }

    [Fact]
    public void The_search_returns_unknown_when_it_reaches_the_step_limit()
    {
        var history = HistoryScriptParser.Parse("c1 0-10 put x milk", "c2 20-30 get x -> milk");

        var verdict = new LinearizableRegister { MaxSteps = 1 }.Check(history);

        Assert.Equal(VerdictOutcome.Unknown, verdict.Outcome);
        Assert.Contains("after 1 step ", verdict.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void The_check_can_be_limited_to_one_key()
    {
        var history = HistoryScriptParser.Parse("c1 0-10 put x milk", "c2 20-30 get x -> nothing", "c1 20-30 put y bread", "c2 40-50 get y -> bread");

        Assert.Equal(VerdictOutcome.Fail, new LinearizableRegister { Key = Engine.Primitives.Key.Of("x") }.Check(history).Outcome);
        Assert.Equal(VerdictOutcome.Pass, new LinearizableRegister { Key = Engine.Primitives.Key.Of("y") }.Check(history).Outcome);
    }

    [Fact]
    public void One_counterexample_covers_many_stale_reads_of_the_same_key()
    {
        string[] lines = ["c1 0-10 put x milk", .. Enumerable.Range(1, 200).Select(number => $"c2 {number * 20}-{(number * 20) + 5} get x -> nothing")];
        var history = HistoryScriptParser.Parse(lines);

        var verdict = SearchChecker.Check(history);

        Assert.Equal(200, verdict.ViolationCount);
        Assert.Equal(VerdictOutcome.Pass, SearchChecker.Check(history.Without(verdict.Witness)).Outcome);
    }

    private static History ParseWithoutDots(params IEnumerable<string> lines) => History.Of(HistoryScriptParser.Parse(lines).Rows.Select(row => row with
    {
        Written = row.Written is { } written ? new HistoryValue(written.Text) : null,
        Seen = [.. row.Seen.Select(value => new HistoryValue(value.Text))],
    }));
}
