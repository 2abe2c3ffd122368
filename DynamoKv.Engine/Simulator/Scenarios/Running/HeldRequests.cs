using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Service;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>Marks the requests that succeeded only because the end of the run lifted a fault.</summary>
internal static class HeldRequests
{
    // Some requests are in flight at the end of any run, and one of them can be the slowest by chance.
    private const int MinWaitFactor = 2;

    /// <summary>
    /// Sets <see cref="HistoryRow.IsHeld"/> for the requests that were pending at the end, and were either sent to a
    /// paused node or took much longer than any that succeeded during the fault.
    /// </summary>
    public static History Mark(
        History history, ScenarioFile file, IReadOnlyDictionary<string, Instant?> faultEnds,
        IReadOnlyList<LogEntry> log)
    {
        var held = Find(history, file, faultEnds, log).Select(operation => operation.DoneBy!.Number).ToHashSet();
        return held.Count == 0 ? history : History.Of(
            history.Rows.Select(row => held.Contains(row.Number) ? row with { IsHeld = true } : row),
            history.HasCausalContexts);
    }

    private static List<HistoryIntent> Find(
        History history, ScenarioFile file, IReadOnlyDictionary<string, Instant?> faultEnds,
        IReadOnlyList<LogEntry> log)
    {
        var end = Instant.After(file.Until);
        var lifted = file.Faults.Where(fault => CanBlock(fault.What) && !EndsByItself(fault, end)
            && faultEnds.GetValueOrDefault(fault.Id) >= end).ToList();
        if (lifted.Count == 0 && file.ManualActions.IsEmpty)
        {
            return [];
        }

        var successes = history.Operations.Where(one => one.IntendedAt < end && one.Wait is not null)
            .ToLookup(one => one.DoneBy!.Returned >= end);
        var (pending, earlier) = (successes[true], successes[false]);
        var start = lifted.Min(fault => (Instant?)(fault.EarliestStart ?? Instant.Zero));
        var longest = earlier.Where(one => one.IntendedAt >= start).Max(one => one.Wait)
            ?? earlier.Max(one => one.Wait) ?? TimeSpan.Zero;
        var resumed = pending.Any() ? ListResumedNodes(log, end) : [];
        return
        [
            .. pending.Where(one => (lifted.Count > 0 && one.Wait > MinWaitFactor * longest)
                || resumed.Exists(node => IsSentTo(one.DoneBy!, node))),
        ];
    }

    // A fault that only slows requests down would let them finish anyway.
    private static bool CanBlock(PlannedAction action) => action.HasDuration
        && action is not (PlannedAction.SlowNode or PlannedAction.SlowDisk or PlannedAction.Clock or PlannedAction.Link { Loss: 0 });

    private static bool EndsByItself(PlannedFault fault, Instant end) =>
        fault is { Start: FaultStart.At at, InTurn: null, For: { } duration } && at.Time + duration <= end;

    private static bool IsSentTo(HistoryRow attempt, NodeId node) =>
        attempt.Operation.StartsWith($"{node}#", StringComparison.Ordinal);

    private static List<NodeId> ListResumedNodes(IReadOnlyList<LogEntry> log, Instant end) =>
    [
        .. Enumerable.Range(1, log.Count).Select(back => log[log.Count - back]).TakeWhile(entry => entry.At >= end)
            .Select(entry => entry.What).OfType<WorldEvent.NodeResumed>().Select(resumed => resumed.Node),
    ];
}
