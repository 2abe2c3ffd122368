// Builds captions for replica responses, whether they arrive before, at or after the quorum.
using static DynamoKv.Engine.Projections.CaptionFormat;
using static DynamoKv.Engine.Projections.CaptionTemplates;

namespace DynamoKv.Engine.Projections;

internal static class ReplicaResponseNarration
{
    public static Narration.CaptionDraft? Describe(LogEntry entry, TraceEvent.AnswerCounted counted, ClusterSnapshot before)
    {
        var operation = FindOperation(before, counted.Operation);
        if (!counted.IsSuccess)
        {
            return new(CaptionTone.Trouble, FormatWithCounts(ReplicaCannotServe, counted), counted.Operation);
        }

        if (operation is { State: not OperationState.Running, EndedAt: { } endedAt })
        {
            var isRead = IsReading(operation);
            var delay = entry.HappenedAt - endedAt;
            var versionsText = isRead ? FormatReturnedVersions(entry, counted, before, operation.Key) : null;
            var caption = delay <= TimeSpan.Zero // In a live cluster, events can be logged out of order.
                ? FillTemplate(isRead ? ReplicaRespondedAtCompletion : WriteAcknowledgedAtCompletion, counted.Replica, versionsText)
                : FillTemplate(isRead ? ReplicaRespondedLate : WriteAcknowledgedLate, counted.Replica, DurationText.Rounded(delay), versionsText);
            return new(CaptionTone.Progress, caption, counted.Operation);
        }

        return counted.Reached > counted.Required ? null
            : operation is null || !IsReading(operation) ? DescribeAcknowledgement(entry, counted)
            : new(
                CaptionTone.Progress,
                FillTemplate(ReplicaResponded, counted.Replica, counted.Reached, counted.Required, FormatReturnedVersions(entry, counted, before, operation.Key)),
                counted.Operation);
    }

    /// <summary>Returns true during the read phase of a get, a put-if-absent, or a delete without a context.</summary>
    private static bool IsReading(OperationView operation) => !operation.IsWriting && operation.Request
        is ClientRequest.Get or ClientRequest.Delete { Context: null } or ClientRequest.Put { OnlyIfAbsent: true };

    /// <summary>Returns a suffix such as " with milk", or an empty string if the replica's value is unknown.</summary>
    private static string FormatReturnedVersions(LogEntry entry, TraceEvent.AnswerCounted counted, ClusterSnapshot before, Key key)
    {
        var versions = counted.Replica == entry.Node ? GetLocalVersions(before, counted.Replica, key)
            : before.LastDelivered is { Message: Message.ReplicaGetAnswered response, Sender: var sender }
                && (response.Operation, sender) == (counted.Operation, counted.Replica) ? response.Versions
            : null;
        return versions is null ? "" : versions.IsEmpty ? NoValueSuffix : " with " + FormatSiblings(versions.Siblings);
    }

    /// <summary>Returns the coordinator's own versions, or null if the snapshot cannot determine them.</summary>
    private static SiblingSet? GetLocalVersions(ClusterSnapshot before, NodeId node, Key key) =>
        before.RowBound is null && !before.Nodes[node].Hints.Values.Any(kept => kept.ContainsKey(key)) ? GetVersionsOnNode(before, node, key) : null;

    private static Narration.CaptionDraft? DescribeAcknowledgement(LogEntry entry, TraceEvent.AnswerCounted counted)
    {
        var isLast = counted.Reached == counted.Required;
        if (counted.Replica == entry.Node)
        {
            // The coordinator's local write already has a caption from when it was stored.
            return isLast ? new(CaptionTone.Progress, FormatWithCounts(LocalWriteReachedQuorum, counted), counted.Operation) : null;
        }

        return new(CaptionTone.Progress, FormatWithCounts(isLast ? WriteReachedQuorum : WriteAcknowledged, counted), counted.Operation);
    }

    private static string FormatWithCounts(string template, TraceEvent.AnswerCounted counted) =>
        FillTemplate(template, counted.Replica, counted.Reached, counted.Required);
}
