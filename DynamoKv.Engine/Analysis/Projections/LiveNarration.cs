// Builds captions for membership and connectivity changes observed in a live cluster.
using static DynamoKv.Engine.Projections.CaptionFormat;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Projections;

internal static class LiveNarration
{
    private const string MemberDiscovered = "{0} is a member of this cluster.";
    private const string MemberRemoved = "{0} is no longer a member of this cluster.";
    private const string MemberRespondingAgain = "{0} is responding again.";
    private const string MemberNotResponding = "{0} is not responding to {1}. It may be down, paused or unreachable.";
    private const string MemberMarkedDown = "{1} marks {0} as down after a long silence, although {0} may still be running.";
    private const string EventsMissing = "The log is missing {0} from {1}: {2}";
    private const string EventStreamLost = "Events from {0} are no longer being received: {1}";

    public static Narration.CaptionDraft? Describe(WorldEvent.OfLive liveEvent, ClusterSnapshot before) => liveEvent switch
    {
        WorldEvent.MemberFound found => new(CaptionTone.Progress, FillTemplate(MemberDiscovered, found.Node), null),
        WorldEvent.MemberGone removed => new(CaptionTone.Progress, FillTemplate(MemberRemoved, removed.Node), null),
        WorldEvent.MemberSilent silent => new(CaptionTone.Fault, FillTemplate(silent.CountsAsDown ? MemberMarkedDown : MemberNotResponding, silent.Node, silent.SeenBy), null),
        WorldEvent.MemberTold report when WasUnresponsive(report, before) => new(CaptionTone.Mended, FillTemplate(MemberRespondingAgain, report.Node), null),
        WorldEvent.TraceMissing { IsUnwatched: true } => null,
        WorldEvent.TraceMissing missing => new(
            CaptionTone.Trouble,
            missing.Events is { } count
                ? FillTemplate(EventsMissing, FormatCount(count, "event", "events"), missing.Node, missing.Reason)
                : FillTemplate(EventStreamLost, missing.Node, missing.Reason),
            null),
        _ => null,
    };

    private static bool WasUnresponsive(WorldEvent.MemberTold report, ClusterSnapshot before) =>
        before.Nodes.TryGetValue(report.Node, out var node) && node.Condition is NodeCondition.Silent or NodeCondition.Down;
}
