using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Accounting;
using DynamoKv.Engine.Checking.Histories.Registers;
using DynamoKv.Engine.Checking.Histories.Service;
using DynamoKv.Engine.Checking.Histories.Sessions;
using DynamoKv.Engine.Scenarios.Assertions;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>Evaluates an assertion against the evidence from a run by dispatching to its checker.</summary>
internal static class AssertionEvaluator
{
    private const int MaxReportedFaults = 3;

    public static AssertionVerdict Evaluate(Assertion assertion, RunEvidence evidence) =>
        EvaluateCore(assertion, evidence) is var verdict && verdict.Outcome != VerdictOutcome.Unknown && VacuousAssertionDetector.FindReason(assertion, evidence) is { } missingEvidence
            ? CreateVerdict(assertion, verdict.Kind, VerdictOutcome.Unknown, missingEvidence)
            : verdict.Outcome == VerdictOutcome.Fail && FindActiveFaults(verdict.Lines, evidence) is { Length: > 0 } faults
            ? verdict with { Sentence = $"{verdict.Sentence} Active {(faults.Length == 1 ? "fault" : "faults")} at the time: {string.Join("; ", faults)}." }
            : verdict;

    /// <summary>Lists the faults that were active at the given log events, as likely causes of a failure.</summary>
    private static string[] FindActiveFaults(ImmutableArray<long> eventNumbers, RunEvidence evidence)
    {
        if (eventNumbers.IsEmpty || eventNumbers[^1] > evidence.Log.Count)
        {
            return [];
        }

        var (from, until) = (evidence.Log[(int)eventNumbers[0] - 1].At, evidence.Log[(int)eventNumbers[^1] - 1].At);
        return [.. evidence.Faults.Where(fault => fault.From <= until && fault.Until >= from)
            .Select(fault => fault.What).Distinct().Take(MaxReportedFaults)];
    }

    private static AssertionVerdict EvaluateCore(Assertion assertion, RunEvidence evidence) => assertion switch
    {
        Assertion.NoLostWrites => RunHistoryChecker(assertion, "no_lost_acked_writes", new LostWrites { SettledFrom = evidence.EndTime }, evidence.History),
        Assertion.NoResurrection => RunHistoryChecker(assertion, "no_resurrection", new Resurrection { SettledFrom = evidence.EndTime }, evidence.History),
        Assertion.NoFalseSiblings => RunHistoryChecker(assertion, "no_false_siblings", new FalseSiblings(), evidence.History),
        Assertion.SetComplete complete => SetAssertion.Check(complete, evidence),
        Assertion.Converged converged => ConvergenceAssertions.Evaluate(converged, evidence),
        Assertion.StaleReads stale => RunHistoryChecker(assertion, "stale_reads", new Staleness { Key = stale.Key, Window = stale.Window, MaxShare = stale.Max }, evidence.ClientHistory),
        Assertion.FreshProbability fresh => FreshnessAssertions.Evaluate(fresh, evidence),
        Assertion.PbsMatches matches => FreshnessAssertions.Evaluate(matches, evidence),
        Assertion.Available available => RunHistoryChecker(
            assertion, "availability", new Availability { MinShare = available.Min, Kinds = ToKindFilter(available.Operation), Window = available.Window }, evidence.ClientHistory),
        Assertion.Latency latency => RunHistoryChecker(
            assertion, "latency",
            new Latency { Max = latency.Max, Share = latency.Percentile / 100, Kinds = ToKindFilter(latency.Operation), Window = latency.Window }, evidence.ClientHistory),
        Assertion.Recovered recovered => ServiceAssertions.Check(recovered, evidence),
        Assertion.NoWorse noWorse => ServiceAssertions.Check(noWorse, evidence),
        Assertion.NobodySuspects suspects => SuspicionAssertion.Check(suspects, evidence),
        Assertion.Session session => RunHistoryChecker(assertion, "session", new SessionChecker(session.Guarantee), evidence.ClientHistory),
        Assertion.Linearizable linear => RunHistoryChecker(assertion, "linearizable", new LinearizableRegister { Key = linear.Key, MaxSteps = linear.Steps }, evidence.ClientHistory),
        Assertion.Regular regular => RunHistoryChecker(assertion, "regular", new RegularRegister { Key = regular.Key }, evidence.ClientHistory),
        Assertion.Siblings siblings => SiblingAssertion.Check(siblings, evidence),
        Assertion.HintsDrained drained => CheckHints(drained, evidence),
        Assertion.MerkleEqual => CheckMerkleRoots(assertion, evidence),
        Assertion.Durable => UnderReplicationAssertion.Check(assertion, evidence),
        Assertion.Eventually eventually => ConvergenceAssertions.Evaluate(eventually, evidence),
    };

    public static AssertionVerdict CreateVerdict(Assertion assertion, string kind, VerdictOutcome outcome, string sentence, params ReadOnlySpan<long> eventNumbers) =>
        new(assertion.Id, kind, assertion.Expect, outcome, sentence, [.. eventNumbers]);

    public static AssertionVerdict CreateDivergenceFailure(Assertion assertion, string kind, Divergence divergence, RunEvidence evidence, string prefix = "") =>
        CreateVerdict(assertion, kind, VerdictOutcome.Fail, prefix + divergence.Description, divergence.FindCausingEntries(evidence.Log).AsSpan());

    public static AssertionVerdict RunHistoryChecker(Assertion assertion, string kind, HistoryChecker checker, History history)
    {
        var verdict = checker.Check(history);
        return new AssertionVerdict(
            assertion.Id, kind, assertion.Expect, verdict.Outcome, verdict.Sentence, verdict.Lines)
        {
            Witness = verdict.Witness,
            Measured = Measure(checker, history, verdict),
        };
    }

    private static Measurement Measure(
        HistoryChecker checker, History history, HistoryVerdict verdict) => checker switch
        {
            Staleness staleness when staleness.Measure(history) is var reads =>
                Measurement.FromShare(reads.Stale.Length, reads.Reads),
            Availability availability when availability.Measure(history) is var operations =>
                Measurement.FromShare(operations.Done, operations.Total),
            Timeliness timeliness when timeliness.FindLateOperations(history) is var (total, late) =>
                Measurement.FromShare(total - late.Length, total),
            Latency latency => Measurement.FromLatencies(latency.Measure(history), latency.Share),
            _ => verdict.Outcome == VerdictOutcome.Unknown ? Measurement.None : new Measurement(verdict.ViolationCount),
        };

    private static AssertionVerdict CheckHints(Assertion.HintsDrained drained, RunEvidence evidence)
    {
        const string Kind = "hints_drained";
        if (evidence.Monitor.GetHintsAtDeadline(drained) is not { } hints)
        {
            return CreateVerdict(
                drained, Kind, VerdictOutcome.Unknown, "The run ended before the deadline for delivering hints.");
        }

        var verdict = hints.First is { } kept
            ? CreateDivergenceFailure(drained, Kind, kept, evidence)
            : CreateVerdict(drained, Kind, VerdictOutcome.Pass, "No undelivered hints remained at the deadline.");
        return verdict with { Measured = new Measurement(hints.Count) };
    }

    private static AssertionVerdict CheckMerkleRoots(Assertion assertion, RunEvidence evidence)
    {
        const string Kind = "merkle_equal";
        var roots = evidence.StoredState.MerkleRoots;
        if (roots.IsEmpty)
        {
            return CreateVerdict(assertion, Kind, VerdictOutcome.Unknown, "No node has Merkle trees to compare.");
        }

        var trees = NumberText.FormatCount(roots.Length, "tree", "trees");
        var verdict = StoreInspector.FindMerkleRootMismatch(evidence.StoredState) is { } divergence
            ? CreateDivergenceFailure(assertion, Kind, divergence, evidence)
            : CreateVerdict(
                assertion, Kind, VerdictOutcome.Pass, $"The Merkle roots match for every range ({trees} compared).");
        var ranges = roots.GroupBy(tree => tree.Range, tree => tree.Root).Count(range => range.Distinct().Count() > 1);
        return verdict with { Measured = new Measurement(ranges) };
    }

    /// <summary>Converts an optional operation kind to a filter. An empty filter matches all kinds.</summary>
    public static ImmutableArray<HistoryKind> ToKindFilter(HistoryKind? kind) => kind is { } one ? [one] : [];
}
