// Tests the checks on seeded random histories in which many events have the same clock time.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Recorded;
using DynamoKv.Engine.Checking.Histories.Registers;

namespace DynamoKv.Tests.Checking.Histories.Recorded;

public sealed class RecordedOrderPropertyTests
{
    private static IEnumerable<int> Seeds => PropertyCheck.DrawSeeds(1_000).Select(seed => (int)(seed % int.MaxValue));

    [Slow]
    [Fact]
    public void A_linearizable_history_fails_no_check()
    {
        var passed = new HashSet<string>();
        foreach (var seed in Seeds)
        {
            var register = new CoarseClockHistory(seed, maxOperations: 24);
            var set = new CoarseClockHistory(seed, maxOperations: 12, isSet: true);
            foreach (var (history, recorded) in
                new[] { (register, register.ParseCsv()), (register, register.ParseEdn()), (set, set.ParseCsv()) })
            {
                var results = new RecordedJudge().Check(recorded).Where(result => result.IsAnswerable).ToArray();
                if (Array.Find(results, result => result.Verdict.Outcome != VerdictOutcome.Pass) is { } wrong)
                {
                    Assert.Fail($"Seed {seed}, {recorded.Format}: {wrong.Verdict}\n{history}");
                }

                passed.UnionWith(results.Select(result => result.Kind));
            }
        }

        Assert.Equal(
            ["monotonic_writes", "writes_follow_reads", "no_false_siblings"], RecordedJudge.Kinds.Except(passed));
    }

    [Fact]
    public void Linearizability_agrees_with_brute_force_when_times_are_equal()
    {
        var failures = 0;
        foreach (var seed in Seeds)
        {
            var history = new CoarseClockHistory(seed, maxOperations: 10).CorruptReads();
            var (recorded, expected) = (history.ParseCsv(), new BruteForceChecks(history).IsLinearizable);

            var verdict = new LinearizableRegister().Check(recorded.History);

            AssertSame(expected ? VerdictOutcome.Pass : VerdictOutcome.Fail, verdict.Outcome, "search", history);
            var zones = new ZonedRegister().Check(recorded.History).Outcome;
            AssertSame(verdict.Outcome, zones == VerdictOutcome.Unknown ? verdict.Outcome : zones, "zones", history);
            var fails = new RecordedJudge().Check(recorded).Any(one => one.Verdict.Outcome == VerdictOutcome.Fail);
            AssertSame(false, expected && fails, "a weaker check fails", history);
            failures += expected ? 0 : 1;
        }

        Assert.InRange(failures, Seeds.Count() / 10, Seeds.Count() * 9 / 10);
    }

    [Slow]
    [Fact]
    public void The_weaker_register_checks_agree_with_brute_force_when_times_are_equal()
    {
        var failed = new HashSet<string>();
        foreach (var seed in Seeds)
        {
            var history = new CoarseClockHistory(seed, maxOperations: 16).CorruptReads();
            var (recorded, expected) = (history.ParseCsv(), new BruteForceChecks(history));
            AssertSame(expected.IsRegular, CountViolations("regular") == 0, "regular", history);
            if (!expected.AreAllReadsPossible)
            {
                continue;
            }

            var missed = new Staleness().Measure(recorded.History).Stale.Select(stale => stale.Versions).Order();
            AssertSame(string.Join(' ', expected.MissedWriteCounts), string.Join(' ', missed), "missed", history);
            AssertSame(expected.ReadYourWritesViolations, CountViolations("read_your_writes"), "own writes", history);
            AssertSame(expected.MonotonicReadsViolations, CountViolations("monotonic_reads"), "monotonic", history);
            var actual = (CountViolations("no_lost_acked_writes"), CountViolations("no_resurrection"));
            var possible = expected.FinalReads
                .Select(read => (expected.CountLostWrites(read), expected.CountUndoneDeletes(read))).DefaultIfEmpty();
            AssertSame(true, possible.Contains(actual), $"lost and resurrected {actual}", history);

            int CountViolations(string kind)
            {
                var count = recorded.CheckGuarantee(kind).Verdict.ViolationCount;
                failed.UnionWith(count > 0 ? [kind] : []);
                return count;
            }
        }

        Assert.Equal(5, failed.Count);
    }

    [Slow]
    [Fact]
    public void The_set_check_agrees_with_brute_force_when_times_are_equal()
    {
        var failures = 0;
        foreach (var seed in Seeds)
        {
            var history = new CoarseClockHistory(seed, maxOperations: 12, isSet: true).CorruptReads();
            var expected = new BruteForceChecks(history);

            var fails = history.ParseCsv().CheckGuarantee("set_complete").Verdict.Outcome == VerdictOutcome.Fail;

            var possible = expected.FinalReads
                .Select(read => expected.HasUnexpectedElement || expected.HasLostElement(read)).DefaultIfEmpty();
            AssertSame(true, possible.Contains(fails), $"set fails: {fails}", history);
            failures += fails ? 1 : 0;
        }

        Assert.InRange(failures, Seeds.Count() / 20, Seeds.Count() * 9 / 10);
    }

    private static void AssertSame<T>(T expected, T actual, string subject, CoarseClockHistory history)
    {
        if (!EqualityComparer<T>.Default.Equals(expected, actual))
        {
            Assert.Fail($"{subject}: expected {expected}, but found {actual}.\n{history}");
        }
    }
}
