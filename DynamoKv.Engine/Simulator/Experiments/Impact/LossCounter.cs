// Counts the acknowledged writes of every kind that a run lost.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Accounting;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>The numbers of lost puts, undone deletes and lost set additions.</summary>
internal readonly record struct LossKinds(long Puts, long Deletes, long SetAdditions)
{
    public static LossKinds operator +(LossKinds left, LossKinds right) =>
        new(left.Puts + right.Puts, left.Deletes + right.Deletes, left.SetAdditions + right.SetAdditions);
}

/// <summary>
/// Counts losses as 'no_lost_acked_writes', 'no_resurrection' and 'set_complete' do, except for the values that a
/// client overwrote itself.
/// </summary>
internal static class LossCounter
{
    /// <summary>Returns null if no write was acknowledged, or if none was lost but some could not be checked.</summary>
    public static (LossKinds Kinds, HistoryRow? Last)? Count(RunEvidence evidence)
    {
        var history = evidence.History;
        var acknowledged = evidence.ClientHistory.Rows.Where(row => row is { IsOk: true, IsWrite: true })
            .Select(row => row.Kind).ToHashSet();
        var puts = Check(HistoryKind.Write, new LostWrites
        {
            SettledFrom = evidence.EndTime,
            AllowsOwnOverwrites = AllowsOwnOverwrites(evidence.File),
        });
        var deletes = Check(HistoryKind.Delete, new Resurrection { SettledFrom = evidence.EndTime });
        var sets = SetAccounting.Measure(history);

        var kinds = new LossKinds(
            puts?.ViolationCount ?? 0, deletes?.ViolationCount ?? 0, sets.Count(ElementFate.Lost));
        var isInconclusive = acknowledged.Count == 0 || sets.Count(ElementFate.NeverRead) > 0
            || puts?.Outcome == VerdictOutcome.Unknown || deletes?.Outcome == VerdictOutcome.Unknown;
        if (kinds == default && isInconclusive)
        {
            return null;
        }

        var lostAdditions = sets.Elements.Where(element => element is { IsAcknowledged: true, Fate: ElementFate.Lost })
            .Select(element => element.Adds[^1]);
        var lost = lostAdditions.Concat(puts?.Witness ?? []).Concat(deletes?.Witness ?? []);
        return (kinds, lost.MaxBy(row => row.IntendedAt));

        HistoryVerdict? Check(HistoryKind kind, HistoryChecker checker) =>
            acknowledged.Contains(kind) ? checker.Check(history) : null;
    }

    /// <summary>
    /// Returns true if a write without a context follows an acknowledged write of its key, or a client overwrites its
    /// own value. Such a write is assumed to replace the earlier ones on purpose, including any that were already lost.
    /// </summary>
    public static bool MayHideLosses(ScenarioFile file, History history) => history.Registers.Any(key =>
        HasLaterBlindWrite(key) || (AllowsOwnOverwrites(file) && key.ListOwnOverwrites().Any()));

    private static bool HasLaterBlindWrite(KeyRows key) =>
        key.Writes.Where(write => write.IsOk).MinBy(write => write.EndMicroseconds) is { } first
        && key.Writes.Any(write => write is { Context: null, Written.Dot: not null } && first.Precedes(write));

    // Clients send the context of their last read, which never includes their own later writes.
    private static bool AllowsOwnOverwrites(ScenarioFile file) =>
        file.Cluster.Node.VersionMode == VersionMode.LastWriteWins
        && file.Cluster.Profile == ProtocolProfile.Production;
}
