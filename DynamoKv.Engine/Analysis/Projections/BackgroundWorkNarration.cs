using static DynamoKv.Engine.Projections.CaptionFormat;

namespace DynamoKv.Engine.Projections;

/// <summary>Builds captions for write buffer flushes and the throttling of background work.</summary>
internal static class BackgroundWorkNarration
{
    public static Narration.CaptionDraft? Describe(LogEntry entry) => entry.What switch
    {
        TraceEvent.RowsFlushed { Waiting: > 0 } flushed => new(
            CaptionTone.Fault, FillTemplate(
                "{0} flushes {1} to disk but cannot flush {2} more because the disk is full.",
                entry.Node, CountedNoun.Format(flushed.Keys.Length, "row"), flushed.Waiting), null),
        TraceEvent.RowsFlushed flushed => new(
            CaptionTone.Progress, FillTemplate("{0} flushes {1} from memory to disk.", entry.Node,
                CountedNoun.Format(flushed.Keys.Length, "row")), null),
        TraceEvent.BackgroundPaced paced when paced.P99 > paced.Threshold => new(
            CaptionTone.Fault, FillTemplate(
                "The p99 latency at {0} is {1}, so {0} throttles background work to {2:0.#} time slices per second.",
                entry.Node, DurationText.Rounded(paced.P99.Value), paced.SlicesPerSecond), null),
        TraceEvent.BackgroundPaced paced => new(
            CaptionTone.Mended, FillTemplate(
                "Latency at {0} is within the limit, so background work may increase to {1:0.#} time slices per second.",
                entry.Node, paced.SlicesPerSecond), null),
        _ => null,
    };

    /// <summary>Describes the buffered rows lost in a crash. Returns an empty string if there are none.</summary>
    public static string FormatLostRows(ClusterSnapshot before, WorldEvent.NodeCrashed crashed) =>
        before.Nodes.TryGetValue(crashed.Node, out var node) && node.Buffered.Count > 0
            ? FillTemplate(" {0} buffered in memory {1} lost.",
                CountedNoun.Format(node.Buffered.Count, "row"), node.Buffered.Count == 1 ? "is" : "are")
            : "";
}
