using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Registers;
using DynamoKv.Engine.Experiments.Staleness;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Scenarios.Assertions;
using static DynamoKv.Engine.Checking.Histories.VerdictFormatter;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>Checks the fraction of fresh reads against a minimum or against the staleness model's prediction.</summary>
internal static class FreshnessAssertions
{
    private const int ModelTrials = 50_000;
    private const int MinReads = 100;

    public static AssertionVerdict Evaluate(Assertion.FreshProbability assertion, RunEvidence evidence)
    {
        var samples = FindEligibleReads(evidence).Where(sample => sample.Since >= assertion.At).ToArray();
        var share = new Proportion(samples.Count(sample => sample.IsFresh), samples.Length);
        if (samples.Length == 0)
        {
            return AssertionEvaluator.CreateVerdict(assertion, "fresh_probability", VerdictOutcome.Unknown,
                $"No read began at least {FormatDuration(assertion.At)} after an acknowledged write and before the next write.");
        }

        var interval = share.Wilson(NormalQuantile.TwoSided(assertion.Confidence));
        var outcome = interval.Low >= assertion.Min ? VerdictOutcome.Pass : interval.High < assertion.Min ? VerdictOutcome.Fail : VerdictOutcome.Unknown;
        HistoryRow[] stale = [.. samples.Where(sample => !sample.IsFresh).Select(sample => sample.Read)];
        var sentence = $"Of {FormatCount(samples.Length, "read", "reads")} that began at least {FormatDuration(assertion.At.Ticks / 10)} "
            + $"after the last acknowledged write, {FormatPercent(share.Share)} were fresh ({FormatPercent(assertion.Confidence)} confidence interval: "
            + $"{FormatPercent(interval.Low)} to {FormatPercent(interval.High)}). The required minimum is {FormatPercent(assertion.Min)}.";
        var verdict = stale is [var first, ..]
            ? AssertionEvaluator.CreateVerdict(assertion, "fresh_probability", outcome, sentence, first.BeginLine, first.EndLine) with { Witness = outcome == VerdictOutcome.Fail ? [.. stale] : [] }
            : AssertionEvaluator.CreateVerdict(assertion, "fresh_probability", outcome, sentence);
        return verdict with { Measured = Measurement.FromShare(share.Hits, share.Trials) };
    }

    public static AssertionVerdict Evaluate(Assertion.PbsMatches assertion, RunEvidence evidence)
    {
        var expected = PredictFreshness(evidence);
        if (expected.Length < MinReads)
        {
            return AssertionEvaluator.CreateVerdict(assertion, "pbs_matches", VerdictOutcome.Unknown,
                $"Too few reads ran while no fault was active ({expected.Length} of {MinReads} required).");
        }

        var (predicted, measured) = CompareWithModel(expected);
        var interval = measured.Wilson();
        var sentence = $"The PBS model predicts {FormatPercent(predicted)} fresh reads for these network latencies and read times. "
            + $"The run measured {FormatPercent(measured.Share)} "
            + $"of {FormatCount(expected.Length, "read", "reads")} (95% confidence interval: {FormatPercent(interval.Low)} to {FormatPercent(interval.High)}).";
        var verdict = AssertionEvaluator.CreateVerdict(assertion, "pbs_matches", VerdictOutcome.Pass, sentence) with
        {
            Measured = Measurement.FromShare(measured.Hits, measured.Trials),
        };
        if (Math.Abs(predicted - measured.Share) <= assertion.Tolerance)
        {
            return verdict;
        }

        var unexpectedReads = FindUnexpectedReads(expected, measured.Share < predicted, assertion.Tolerance);
        return verdict with
        {
            Outcome = VerdictOutcome.Fail,
            Lines = [unexpectedReads[0].BeginLine, unexpectedReads[0].EndLine],
            Witness = unexpectedReads,
        };
    }

    /// <summary>Returns the predicted and measured fractions of fresh reads while no fault was active.</summary>
    public static (double Predicted, Proportion Measured) CompareWithModel(RunEvidence evidence) => CompareWithModel(PredictFreshness(evidence));

    private static (double Predicted, Proportion Measured) CompareWithModel((HistoryRow Read, bool IsFresh, double Chance)[] expected) =>
        (expected.Sum(sample => sample.Chance) / expected.Length, new Proportion(expected.Count(sample => sample.IsFresh), expected.Length));

    private static (HistoryRow Read, bool IsFresh, double Chance)[] PredictFreshness(RunEvidence evidence)
    {
        var (scenario, node) = (evidence.Scenario, evidence.Scenario.Node);
        var cluster = new WarsTrials(node.Quorum, node.Coordinator, scenario.Members.Length)
        {
            ReadCoordinator = node.GetReadCoordinator(scenario.Profile),
            HedgeAfter = node.HedgeAfter,
        };
        var freshFrom = WarsByLatency.Draw(scenario.Network, cluster, ModelTrials, new DeterministicRandom(scenario.Seed).Stream("pbs"));
        return
        [
            .. from sample in FindEligibleReads(evidence)
               where !evidence.Faults.Any(fault => sample.Read.Invoked >= fault.From && sample.Write.Invoked < fault.Until)
               select (sample.Read, sample.IsFresh, freshFrom.AtMost(sample.Since.TotalMilliseconds).Share),
        ];
    }

    // Builds the counterexample by removing the least likely reads until the rest agree with the model.
    private static ImmutableArray<HistoryRow> FindUnexpectedReads((HistoryRow Read, bool IsFresh, double Chance)[] samples, bool areStale, double tolerance)
    {
        var (count, fresh, predicted) = (samples.Length, samples.Count(sample => sample.IsFresh), samples.Sum(sample => sample.Chance));
        var unexpectedReads = ImmutableArray.CreateBuilder<HistoryRow>();
        foreach (var sample in samples.Where(sample => sample.IsFresh != areStale).OrderBy(sample => areStale ? -sample.Chance : sample.Chance).ThenBy(sample => sample.Read.Number))
        {
            if (count == 0 || Math.Abs(predicted - fresh) / count <= tolerance)
            {
                break;
            }

            (count, fresh, predicted) = (count - 1, fresh - (sample.IsFresh ? 1 : 0), predicted - sample.Chance);
            unexpectedReads.Add(sample.Read);
        }

        return unexpectedReads.ToImmutable();
    }

    // Selects reads that begin after an acknowledged write to their key, with no other write in flight.
    private static IEnumerable<(HistoryRow Read, HistoryRow Write, TimeSpan Since, bool IsFresh)> FindEligibleReads(RunEvidence evidence)
    {
        foreach (var key in evidence.ClientHistory.Registers)
        {
            var times = new WriteTimeIndex(key);
            HistoryRow? last = null;
            var busyUntil = Moment.MinValue; // The end of the latest write that may be in flight.
            foreach (var row in key.Rows)
            {
                if (row.IsWrite && row.MayHaveHappened)
                {
                    busyUntil = Moment.Latest(busyUntil, row.End);
                    last = row.IsOk && (last is null || !row.End.IsBefore(last.End)) ? row : last;
                }
                else if (row is { Kind: HistoryKind.Read, IsOk: true } && last is not null && busyUntil.IsBefore(row.Start))
                {
                    yield return (row, last, row.Invoked - last.Returned!.Value, times.FindFirstMissedWrite(row) is null);
                }
            }
        }
    }
}
