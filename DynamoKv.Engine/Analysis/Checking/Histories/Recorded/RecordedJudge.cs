using DynamoKv.Engine.Checking.Histories.Accounting;
using DynamoKv.Engine.Checking.Histories.Registers;
using DynamoKv.Engine.Checking.Histories.Sessions;

namespace DynamoKv.Engine.Checking.Histories.Recorded;

/// <summary>Checks a recorded history against every guarantee that applies to it.</summary>
public sealed class RecordedJudge
{
    private const long DefaultMaxSteps = 10_000_000;
    private const int DefaultStepsPerOperation = 100;

    /// <summary>The names of the supported checks, which match the scenario assertion names.</summary>
    public static ImmutableArray<string> Kinds { get; } =
    [
        "linearizable", "regular", "stale_reads", "read_your_writes", "monotonic_reads", "monotonic_writes", "writes_follow_reads",
        "no_lost_acked_writes", "no_resurrection", "no_false_siblings", "set_complete",
    ];

    /// <summary>The checks to run. If empty, all checks that apply to the history are run.</summary>
    public ImmutableArray<string> Only { get; init; } = [];

    /// <summary>The maximum allowed fraction of stale reads, from 0 to 1.</summary>
    public double MaxStale { get; init; }

    /// <summary>The linearizability search limit per key. Default: 10,000,000 steps, or more for large keys.</summary>
    public long? MaxSteps { get; init; }

    /// <summary>Runs the checks and returns the verdicts in the order of <see cref="Kinds"/>.</summary>
    public ImmutableArray<RecordedVerdict> Check(RecordedHistory recorded)
    {
        ArgumentNullException.ThrowIfNull(recorded);
        return [.. Kinds.Where(kind => Only.IsEmpty ? IsApplicable(kind, recorded.History) : Only.Contains(kind)).Select(kind => Check(kind, recorded))];
    }

    private RecordedVerdict Check(string kind, RecordedHistory recorded)
    {
        if (DescribeMissingData(kind, recorded) is { } missing)
        {
            return new RecordedVerdict(kind, new HistoryVerdict(kind, VerdictOutcome.Unknown, missing), IsAnswerable: false);
        }

        var (checker, history) = CreateChecker(kind, recorded);
        var verdict = checker.Check(history);
        if (kind == "set_complete" && recorded.Format != RecordedFormat.Run && FindRemoval(history, verdict) is { } row)
        {
            var reason = $"The set '{row.Key}' is also changed by {VerdictFormatter.FormatOperation(row)}"
                + $"{VerdictFormatter.FormatLineNumbers(row)}, so a missing element may not be lost. "
                + "Record a history that only adds to sets and reads them.";
            return new RecordedVerdict(kind, new HistoryVerdict(kind, VerdictOutcome.Unknown, reason), true);
        }

        if (kind == "no_resurrection" && verdict.Outcome == VerdictOutcome.Fail && !recorded.HasCausalContexts)
        {
            verdict = RecheckWithoutSiblings(checker, history);
        }

        // The linearizability search can run out of steps.
        return new RecordedVerdict(kind, verdict, verdict.Outcome != VerdictOutcome.Unknown || kind == "linearizable");
    }

    // Finds a delete or put that could explain the reported violation of a set.
    private static HistoryRow? FindRemoval(History history, HistoryVerdict verdict) =>
        verdict.Example is [var culprit, ..]
            ? history.OfKey(culprit.Key).Rows.FirstOrDefault(
                row => row is { Kind: HistoryKind.Write or HistoryKind.Delete, MayHaveHappened: true })
            : null;

    // A value that the deleting client had not read survives the delete as a sibling, which is not a resurrection.
    private static HistoryVerdict RecheckWithoutSiblings(HistoryChecker checker, History history)
    {
        var withSiblings = history.Registers.Where(key => key.Reads.LastOrDefault()?.Seen.Length > 1);
        var verdict = checker.Check(history.Without(withSiblings.SelectMany(key => key.Rows)));
        return verdict.Outcome == VerdictOutcome.Fail ? verdict : new HistoryVerdict(
            checker.Name,
            VerdictOutcome.Unknown,
            "A value written before a delete remains as a sibling. Whether the delete superseded it depends on causal "
            + "contexts, which the history does not record.");
    }

    private static bool IsApplicable(string kind, History history) => kind switch
    {
        "set_complete" => history.Keys.Any(key => key.IsSet),
        "no_resurrection" => history.Registers.Any(key => key.Writes.Any(row => row is { Kind: HistoryKind.Delete, IsOk: true })),
        "no_false_siblings" => history.Registers.Any(key => key.Reads.Any(row => row.Seen.Length > 1)),
        _ => history.Registers.Any(),
    };

    // Describes the data that the check needs but the history lacks, or returns null if nothing is missing.
    private static string? DescribeMissingData(string kind, RecordedHistory recorded)
    {
        var history = recorded.History;
        return kind == "set_complete" ? history.Keys.Any(key => key.IsSet) ? null : "The history contains no operations that add an element to a set."
            : !(kind is "no_lost_acked_writes" or "no_resurrection" ? history : recorded.ClientHistory).Registers.Any(key => key.Rows.Any(row => ObservesValue(row, kind)))
                ? "The history contains no successful reads."
            : kind is "read_your_writes" or "monotonic_reads" && !history.HasClientNames
                ? "The history does not record which client issued each operation."
            : kind is "monotonic_writes" or "writes_follow_reads" or "no_false_siblings" && !recorded.HasCausalContexts
                ? "This check requires causal contexts, which the history does not record."
            : kind == "no_resurrection" && !IsApplicable(kind, history) ? "No delete was acknowledged."
            : null;
    }

    // A compare-and-set also reads a value, but only the linearizability check takes that into account.
    private static bool ObservesValue(HistoryRow row, string kind) =>
        row.IsOk && (!row.IsWrite || (row.Compared is not null && kind == "linearizable"));

    private (HistoryChecker Checker, History History) CreateChecker(string kind, RecordedHistory recorded) => kind switch
    {
        "linearizable" => (new LinearizableRegister { MaxSteps = MaxSteps ?? DefaultMaxSteps, StepsPerOperation = MaxSteps is null ? DefaultStepsPerOperation : 0 }, recorded.ClientHistory),
        "regular" => (new RegularRegister(), recorded.ClientHistory),
        "stale_reads" => (new Staleness { MaxShare = MaxStale }, recorded.ClientHistory),
        "no_lost_acked_writes" => (recorded.HasCausalContexts ? new LostWrites { SettledFrom = recorded.SettledFrom } : new LostByTimes(), recorded.History),
        "no_resurrection" => (new Resurrection { SettledFrom = recorded.SettledFrom }, recorded.History),
        "no_false_siblings" => (new FalseSiblings(), recorded.History),
        "set_complete" => (new SetAccounting(), recorded.History),
        _ => (recorded.HasCausalContexts ? new SessionChecker(ParseSessionGuarantee(kind)) : new SessionByTimes(ParseSessionGuarantee(kind)), recorded.ClientHistory),
    };

    private static SessionGuarantee ParseSessionGuarantee(string kind) => kind switch
    {
        "read_your_writes" => SessionGuarantee.ReadYourWrites,
        "monotonic_reads" => SessionGuarantee.MonotonicReads,
        "monotonic_writes" => SessionGuarantee.MonotonicWrites,
        "writes_follow_reads" => SessionGuarantee.WritesFollowReads,
        _ => throw new ArgumentException($"Unknown check '{kind}'. Use one of: {string.Join(", ", Kinds)}.", nameof(kind)),
    };
}
