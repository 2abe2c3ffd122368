using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Sessions;
using DynamoKv.Engine.Scenarios.Assertions;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>Detects assertions that would pass vacuously because the run contains nothing for them to check.</summary>
internal static class VacuousAssertionDetector
{
    /// <summary>Explains why the assertion has nothing to check. Returns null if there is something to check.</summary>
    public static string? FindReason(Assertion assertion, RunEvidence evidence) => assertion switch
    {
        Assertion.StaleReads stale => ExplainMissingReads(evidence, stale.Key, stale.Window),
        Assertion.NoWorse { Figure: ServiceMetric.StaleReads } worse => ExplainMissingReads(evidence, null, worse.Window),
        Assertion.Linearizable linear => ExplainMissingReads(evidence, linear.Key),
        Assertion.Regular regular => ExplainMissingReads(evidence, regular.Key),
        Assertion.NoFalseSiblings => ExplainMissingReads(evidence),
        Assertion.NoLostWrites => HasSuccessfulOperation(evidence, HistoryKind.Write) ? null
            : "No write was acknowledged. Additions to sets do not count as writes here. Use set_complete to check them.",
        Assertion.NoResurrection => HasSuccessfulOperation(evidence, HistoryKind.Delete) ? null : "No delete was acknowledged.",
        Assertion.Session session => ExplainMissingSessionOperations(session.Guarantee, evidence.ClientHistory),
        Assertion.MerkleEqual => AreAllStoresEmpty(evidence) ? "Nothing was written, so the Merkle trees are empty." : null,
        Assertion.Eventually { State.Key: var key } => WasWritten(evidence, key) ? null : $"No client wrote to '{key}'{FormatKeySuggestion(evidence, key)}",
        _ => null,
    };

    public static bool AreAllStoresEmpty(RunEvidence evidence) => evidence.StoredState.Nodes.All(node => node.Rows.Count == 0 && node.Hints.Count == 0);

    private static string? ExplainMissingReads(RunEvidence evidence, Key? key = null, TimeWindow window = default)
    {
        if (key is { } wanted && evidence.ClientHistory.Rows.All(row => row.Key != wanted))
        {
            return $"No client requested '{wanted}'{FormatKeySuggestion(evidence, wanted)}";
        }

        var reads = evidence.ClientHistory.OfKey(key).Registers.SelectMany(rows => rows.Reads).Where(read => window.Contains(read.Invoked));
        return reads.Any() ? null
            : $"No read{(key is null ? "" : $" of '{key}'")}{(window == TimeWindow.Always ? "" : " in the time window")} succeeded.";
    }

    private static bool HasSuccessfulOperation(RunEvidence evidence, HistoryKind kind) => evidence.ClientHistory.Registers.SelectMany(key => key.Rows).Any(row => row.IsOk && row.Kind == kind);

    private static bool WasWritten(RunEvidence evidence, Key key) =>
        evidence.ClientHistory.Rows.Any(row => row.Key == key && row is { IsWrite: true, MayHaveHappened: true }) || StoreInspector.GetSortedKeys(evidence.StoredState).Contains(key);

    // A session guarantee applies only if a client performed two relevant operations on the same key.
    private static string? ExplainMissingSessionOperations(SessionGuarantee guarantee, History history)
    {
        var (earlier, later) = guarantee switch
        {
            SessionGuarantee.ReadYourWrites => ("written", "read"),
            SessionGuarantee.MonotonicReads => ("read", "read"),
            SessionGuarantee.MonotonicWrites => ("written", "written"),
            _ => ("read", "written"),
        };
        var hasPair = history.Registers.SelectMany(key => key.Rows.Where(row => row is { Process: not null, IsOk: true }).GroupBy(row => row.Process))
            .Any(session => session.SkipWhile(row => row.IsWrite != (earlier == "written")).Skip(1).Any(row => row.IsWrite == (later == "written")));
        return hasPair ? null : $"No client {(later == "written" ? "wrote" : "read")} a key that it had previously {earlier}.";
    }

    private static string FormatKeySuggestion(RunEvidence evidence, Key key)
    {
        string[] known = [.. evidence.ClientHistory.Keys.Select(one => one.Key.ToString())];
        return NearestWord.Find(key.ToString(), known) is { } near ? $". Did you mean '{near}'?" : ".";
    }
}
