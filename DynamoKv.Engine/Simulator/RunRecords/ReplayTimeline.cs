// Selects the frames of an HTML replay from a run's event log.
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.RunRecords;

/// <summary>One step of a replay: a caption and the cluster state at that event.</summary>
/// <param name="IsAfterGap">True if the captions just before this frame were omitted.</param>
/// <param name="Key">The most recently mentioned key, or null if there is none yet.</param>
internal sealed record ReplayFrame(Caption Caption, ClusterSnapshot Snapshot, bool IsAfterGap, Key? Key);

/// <summary>
/// The frames of a replay. A long log is reduced to its beginning and the events around each fault and verdict, so that
/// important late events are still shown. The nodes' routine work before the first request or fault is omitted.
/// </summary>
internal sealed record ReplayTimeline(IReadOnlyList<ReplayFrame> Frames, bool IsComplete)
{
    private const int MaxFrames = 4_000;
    private const int ContextEventsBefore = 150;
    private const int ContextEventsAfter = 30;

    public static ReplayTimeline FromLog(
        IReadOnlyCollection<NodeId> nodes, IReadOnlyList<LogEntry> log, RunOutcome outcome) => FromLog(
        nodes, log, outcome.Verdicts.SelectMany(one => one.Lines).Concat(outcome.Faults.Select(one => one.Line)));

    /// <param name="importantEvents">The numbers of the events that a long log must keep.</param>
    /// <param name="requests">The requests of a test, or null for the run of a scenario.</param>
    public static ReplayTimeline FromLog(
        IReadOnlyCollection<NodeId> nodes, IReadOnlyList<LogEntry> log, IEnumerable<long> importantEvents,
        int maxFrames = MaxFrames, IEnumerable<ReplayRequest>? requests = null)
    {
        var known = (requests ?? []).DistinctBy(one => one.Operation).ToDictionary(one => one.Operation);

        // A node logs its response whether or not the client will receive it.
        HashSet<OperationId> lost =
        [
            .. known.Values.Where(one => one.IsUnheard).Select(one => one.Operation),
            .. log.Select(entry => (entry.What as WorldEvent.ClientLeft)?.Operation).OfType<OperationId>(),
        ];
        var maxContextFrames = maxFrames * 3 / 4;
        long[] keyEvents = [.. importantEvents.Distinct().Order()];
        List<(Caption Caption, ClusterSnapshot Seen, int Place)> leadingFrames = [], contextFrames = [];
        var (snapshot, captions, next) = (ClusterSnapshot.Before(nodes), 0, 0);
        var isStartup = true;
        foreach (var entry in log)
        {
            while (next < keyEvents.Length && keyEvents[next] + ContextEventsAfter < entry.Number)
            {
                next++;
            }

            if (next == keyEvents.Length && leadingFrames.Count == maxFrames)
            {
                return MergeFrames(leadingFrames, contextFrames, maxFrames, isComplete: false);
            }

            var caption = Narrate(entry, snapshot, known, lost);
            snapshot = snapshot.Apply(entry);
            isStartup &= caption?.Tone is not (CaptionTone.Request or CaptionTone.Fault);
            if (caption is null || (isStartup && entry.What is TraceEvent.Started or TraceEvent.OfAntiEntropy))
            {
                continue;
            }

            captions++;
            var isNearKeyEvent = next < keyEvents.Length && keyEvents[next] - ContextEventsBefore <= entry.Number;
            if (isNearKeyEvent && (contextFrames.Count < maxContextFrames || Array.BinarySearch(keyEvents, entry.Number) >= 0))
            {
                contextFrames.Add((caption, snapshot, captions));
            }
            else if (leadingFrames.Count < maxFrames)
            {
                leadingFrames.Add((caption, snapshot, captions));
            }
        }

        return MergeFrames(leadingFrames, contextFrames, maxFrames, captions <= maxFrames);
    }

    /// <summary>Adds captions that the log does not record, each after the frames of the same instant.</summary>
    public ReplayTimeline Insert(IEnumerable<Caption> captions, IReadOnlyCollection<NodeId> nodes)
    {
        List<ReplayFrame> frames = [.. Frames];
        foreach (var caption in captions)
        {
            var index = frames.FindLastIndex(frame => frame.Caption.At <= caption.At) + 1;
            var before = frames.ElementAtOrDefault(index - 1);
            frames.Insert(index, new(caption, before?.Snapshot ?? ClusterSnapshot.Before(nodes), false, before?.Key));
        }

        return this with { Frames = frames };
    }

    private static Caption? Narrate(
        LogEntry entry, ClusterSnapshot before, Dictionary<OperationId, ReplayRequest> known, HashSet<OperationId> lost)
    {
        if (entry.What is WorldEvent.ClientAsked asked && known.GetValueOrDefault(asked.Operation)?.Client is { } name)
        {
            entry = entry with { What = asked with { Client = name } };
        }

        var client = entry.What is TraceEvent.ClientAnswered answered
            ? known.GetValueOrDefault(answered.Response.Operation)?.Client
            : null;
        var caption = Narration.Of(entry, before, client);
        return caption?.Operation is { } id && lost.Contains(id)
            ? ClientResponseNarration.MarkLost(caption, client)
            : caption;
    }

    private static ReplayTimeline MergeFrames(
        List<(Caption Caption, ClusterSnapshot Seen, int Place)> leadingFrames, List<(Caption Caption, ClusterSnapshot Seen, int Place)> contextFrames,
        int maxFrames, bool isComplete)
    {
        var (frames, previousPosition, key) = (new List<ReplayFrame>(), 0, (Key?)null);
        foreach (var (caption, snapshot, position) in leadingFrames.Take(Math.Max(0, maxFrames - contextFrames.Count)).Concat(contextFrames).OrderBy(one => one.Place))
        {
            key = snapshot.Operations.FirstOrDefault(operation => operation.Id == caption.Operation)?.Key ?? key;
            frames.Add(new ReplayFrame(caption, snapshot, position > previousPosition + 1, key));
            previousPosition = position;
        }

        return new ReplayTimeline(frames, isComplete);
    }
}
