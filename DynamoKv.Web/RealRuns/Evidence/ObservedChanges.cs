using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.RealRuns.Evidence;

/// <summary>Finds out from the nodes' traces which of a scenario's joins and leaves have finished.</summary>
internal static class ObservedChanges
{
    /// <summary>Replaces the simulated progress of each change with the real one.</summary>
    public static ImmutableArray<PlannedChange> Read(ImmutableArray<PlannedChange> planned, IEnumerable<LogEntry> log)
    {
        // Every node reports each step, and a new node also reports the earlier ones, so only the first report counts.
        var steps = log.Where(entry => entry.What is TraceEvent.MemberChanged).DistinctBy(entry => entry.What)
            .Select(entry => (entry.At, Step: (TraceEvent.MemberChanged)entry.What)).ToList();
        var begun = steps.Select(one => one.Step).ToHashSet();
        return [.. planned.Select(Observe)];

        PlannedChange Observe(PlannedChange change)
        {
            var observed = new PlannedChange(change.Fault, change.Node, change.IsJoin, change.RequestedAt);
            var index = steps.FindIndex(one => one.At >= change.RequestedAt && Finishes(one.Step, change));
            if (index >= 0)
            {
                observed = observed with { EndedAt = steps[index].At };
                steps.RemoveAt(index);
            }

            return observed;
        }

        // A founder is reported as joined without ever having been joining.
        bool Finishes(TraceEvent.MemberChanged step, PlannedChange change) => step.Member == change.Node
            && (change.IsJoin
                ? step.Phase == MemberPhase.Joined && begun.Contains(step with { Phase = MemberPhase.Joining })
                : step.Phase == MemberPhase.Removed);
    }

    /// <summary>Returns when the last transfer of ranges ended, zero if none began, or null during one.</summary>
    public static Instant? FindTransfersEnd(IEnumerable<LogEntry> log)
    {
        var placements = log.Where(entry => entry.What is TraceEvent.PlacementChanged)
            .Select(entry => (entry.At, Change: (TraceEvent.PlacementChanged)entry.What))
            .DistinctBy(one => one.Change.Epoch).OrderBy(one => one.Change.Epoch).ToList();
        var next = placements.FindLastIndex(one => !one.Change.Next.IsEmpty) + 1;
        return next == 0 ? Instant.Zero : next < placements.Count ? placements[next].At : null;
    }
}
