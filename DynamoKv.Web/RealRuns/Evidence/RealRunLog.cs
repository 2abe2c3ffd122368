using DynamoKv.Web.Live.Tracing;
using DynamoKv.Web.RealRuns.Faults;
using DynamoKv.Web.RealRuns.Workloads;

namespace DynamoKv.Web.RealRuns.Evidence;

/// <summary>Merges the events of a real run's nodes, faults and clients into one log.</summary>
internal static class RealRunLog
{
    /// <summary>Returns the nodes' events from time zero on, in causal order and without the warm-up.</summary>
    public static List<MemberTraceEvent> MergeTraces(IEnumerable<ObservedNode> nodes)
    {
        var events = nodes.SelectMany(node => node.Events);
        var warmUp = events.Where(one => EventSubject.KeyOf(one.Event) is { } key && WarmUpKeys.Contains(key))
            .Select(one => EventSubject.OperationOf(one.Event)).OfType<OperationId>().ToHashSet();
        return CausalMerge.Merge([.. events.Select(one => RemoveWarmUp(one, warmUp)).OfType<MemberTraceEvent>()]);
    }

    /// <summary>Inserts the faults and the clients' events by time. The entries have no numbers yet.</summary>
    public static List<LogEntry> Interleave(
        List<MemberTraceEvent> traces, IEnumerable<AppliedFault> faults, IEnumerable<TracedAttempt> attempts)
    {
        var faultEvents = faults.SelectMany(fault => fault.Events.Select(entry => PlaceRestart(entry, fault, traces)));
        var outside = new Queue<LogEntry>(
            faultEvents.Concat(attempts.SelectMany(attempt => attempt.GetClientEvents())).OrderBy(entry => entry.At));
        var timeline = new List<LogEntry>(traces.Count + outside.Count);
        var now = Instant.Zero;
        foreach (var (node, at, what) in traces)
        {
            // Causal order can place an event after one with a later timestamp, but log times never decrease.
            now = at > now ? at : now;
            while (outside.TryPeek(out var next) && (next.At < now || (next.At == now && GoesFirst(next, what))))
            {
                timeline.Add(outside.Dequeue());
            }

            timeline.Add(new LogEntry(0, now, node, Cause: 0, what) { Lag = now - at });
        }

        timeline.AddRange(outside);
        return timeline;
    }

    /// <summary>
    /// Numbers the entries up to the end of the run. Adds the messages that the events imply, the rows that crashed
    /// nodes did not trace, and a marker where a trace ends early.
    /// </summary>
    public static List<LogEntry> Complete(
        List<LogEntry> timeline, TraceAudit audit, IEnumerable<ObservedNode> nodes, Instant end)
    {
        var log = new List<LogEntry>(timeline.Count);
        var now = Instant.Zero;
        var flows = new FlowTracer(Append);
        var gaps = new Queue<ObservedNode>(nodes.Where(node => node.TraceProblem is not null).OrderBy(GetTraceEnd));
        foreach (var entry in timeline.TakeWhile(entry => entry.At <= end))
        {
            AppendGapsBefore(entry.At);
            now = entry.At;
            if (entry is { What: not WorldEvent, Node: { } node })
            {
                flows.Add(new MemberTraceEvent(node, entry.HappenedAt, entry.What));
                continue;
            }

            foreach (var row in entry.What is WorldEvent.NodeCrashed ? audit.FindUntracedRows(entry) : [])
            {
                Append(now, row.Node, 0, row);
            }

            Append(now, entry.Node, 0, entry.What);
        }

        AppendGapsBefore(end);
        return log;

        void AppendGapsBefore(Instant time)
        {
            while (gaps.TryPeek(out var node) && GetTraceEnd(node) < time)
            {
                Append(now, node.Id, 0, new WorldEvent.TraceMissing(node.Id, null, gaps.Dequeue().TraceProblem!));
            }
        }

        LogEntry Append(Instant at, NodeId? node, long cause, TraceEvent what)
        {
            log.Add(new LogEntry(log.Count + 1, now, node, cause, what) { Lag = now - at });
            return log[^1];
        }
    }

    // A node stays down while its process starts, so the restart is logged just before the node's first event.
    private static LogEntry PlaceRestart(LogEntry entry, AppliedFault fault, List<MemberTraceEvent> traces)
    {
        if (entry.What is not WorldEvent.NodeRestarted restarted)
        {
            return entry;
        }

        var later = traces.Where(one => one.Node == restarted.Node && one.At >= entry.At).Select(one => one.At);
        return entry with { At = later.Append(fault.At).Min() };
    }

    private static Instant GetTraceEnd(ObservedNode node) => node.Events is [.., var last] ? last.At : Instant.Zero;

    // At equal times, the founders start first, and a client receives a response after the node has sent it.
    private static bool GoesFirst(LogEntry outside, TraceEvent traced) =>
        outside.What is not WorldEvent.ClientHeard && !(traced is TraceEvent.Started && outside.At == Instant.Zero);

    private static MemberTraceEvent? RemoveWarmUp(MemberTraceEvent traced, HashSet<OperationId> warmUp) =>
        traced.Event switch
        {
            TraceEvent.Started when traced.At < Instant.Zero => traced with { At = Instant.Zero },
            _ when traced.At < Instant.Zero => null,
            TraceEvent.RowsFlushed flushed => traced with
            {
                Event = flushed with { Keys = flushed.Keys.RemoveAll(WarmUpKeys.Contains) },
            },
            _ when EventSubject.KeyOf(traced.Event) is { } key && WarmUpKeys.Contains(key) => null,
            _ when EventSubject.OperationOf(traced.Event) is { } operation && warmUp.Contains(operation) => null,
            _ => traced,
        };
}
