using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Service;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Finds the requests that succeeded only because the end of the run lifted a fault.</summary>
internal static class HeldRequests
{
    // Some requests are in flight at the end of any run, and one of them can be the slowest by chance.
    private const int MinWaitFactor = 2;

    /// <summary>
    /// Returns the requests that were pending at the end, and were either sent to a paused node or took much longer
    /// than any that succeeded during the fault.
    /// </summary>
    public static HashSet<HistoryIntent> Find(RunEvidence evidence)
    {
        var (file, end) = (evidence.File, Instant.After(evidence.File.Until));
        var lifted = file.Faults.Where(fault => CanBlock(fault.What) && !EndsByItself(fault, end)
            && evidence.FaultEndTimes.GetValueOrDefault(fault.Id) >= end).ToList();
        if (lifted.Count == 0 && file.ManualActions.IsEmpty)
        {
            return [];
        }

        var successes = evidence.ClientHistory.Operations.Where(one => one.IntendedAt < end && one.Wait is not null)
            .ToLookup(one => one.DoneBy!.Returned >= end);
        var (pending, earlier) = (successes[true], successes[false]);
        var start = lifted.Min(fault => (Instant?)(fault.EarliestStart ?? Instant.Zero));
        var longest = earlier.Where(one => one.IntendedAt >= start).Max(one => one.Wait)
            ?? earlier.Max(one => one.Wait) ?? TimeSpan.Zero;
        var resumed = pending.Any() ? ListResumedNodes(evidence.Log, end) : [];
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
