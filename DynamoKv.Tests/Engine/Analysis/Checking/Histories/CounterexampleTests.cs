// Tests that a failing history stops failing once its counterexample is removed.
using DynamoKv.Engine.Checking.Histories;

namespace DynamoKv.Tests.Checking.Histories;

public sealed class CounterexampleTests
{
    private const int HistoryCount = 1_000;

    [Slow]
    [Fact]
    public void Random_histories_stop_failing_once_the_counterexample_is_removed() =>
        RandomHistories.OperationLists.ForAll(
            drafts =>
            {
                foreach (var history in new[] { RandomHistories.BuildMixedHistory(drafts),
                    RandomHistories.BuildRegisterHistory(drafts), RandomHistories.BuildCompareAndSetHistory(drafts),
                    RandomHistories.BuildSetHistory(drafts) })
                {
                    foreach (var checker in TestHistoryCheckers.All)
                    {
                        AssertCounterexampleExplainsFailure(checker, history);
                    }
                }
            },
            seed: "8AZwYzhkmO37", // Regression seed: the last read of a set returned an element that was never added.
            iter: HistoryCount);

    [Slow]
    [Fact]
    public void Every_checker_rejects_at_least_one_random_history()
    {
        var failed = new int[TestHistoryCheckers.All.Length];
        RandomHistories.OperationLists.ForAll(
            drafts =>
            {
                foreach (var history in new[] { RandomHistories.BuildMixedHistory(drafts), RandomHistories.BuildSetHistory(drafts) })
                {
                    for (var index = 0; index < failed.Length; index++)
                    {
                        if (TestHistoryCheckers.All[index].Check(history).Outcome == VerdictOutcome.Fail)
                        {
                            Interlocked.Increment(ref failed[index]);
                        }
                    }
                }
            },
            iter: 3_000);

        // Skip the latency checker, which has its own tests: the median latency of these histories is always below 100
        // ms.
        Assert.All(Enumerable.Range(0, failed.Length - 1), index => Assert.True(failed[index] > 0, $"'{TestHistoryCheckers.All[index].Name}' never failed."));
    }

    [Fact]
    public void Removing_a_write_also_removes_its_value_from_reads()
    {
        var history = HistoryScriptParser.Parse(
            "c1 0-10 put x milk", "c2 0-10 put x bread", "c3 20-30 get x -> milk bread", "c3 40-50 get x -> milk", "c3 60-70 get x -> nothing");

        var remaining = history.Without([history.Rows[0]]);

        Assert.Equal(["c2-1", "c3-1", "c3-3"], remaining.Rows.Select(row => row.Operation));
        Assert.Equal("bread", Assert.Single(remaining.Rows[1].Seen).Text);
    }

    [Fact]
    public void A_history_rejects_duplicate_or_inconsistent_rows()
    {
        var row = HistoryScriptParser.Parse("c1 0-10 put x milk").Rows[0];

        Assert.Throws<ArgumentException>(() => History.Of([row, row]));
        Assert.Throws<ArgumentException>(() => History.Of([row with { Returned = null }]));
    }

    private static void AssertCounterexampleExplainsFailure(HistoryChecker checker, History history)
    {
        var verdict = checker.Check(history);
        if (verdict.Outcome != VerdictOutcome.Fail)
        {
            return;
        }

        var after = checker.Check(history.Without(verdict.Witness));
        Assert.True(after.Outcome != VerdictOutcome.Fail, $"{verdict}\nstill fails without its counterexample: {after}");
    }
}
