using static DynamoKv.Engine.Projections.CaptionFormat;
using static DynamoKv.Engine.Projections.CaptionTemplates;

namespace DynamoKv.Engine.Projections;

/// <summary>Builds captions for log entries, using only the entry and the preceding snapshot.</summary>
internal static class Narration
{
    /// <summary>Returns the caption for a log entry, or null if the entry needs no caption.</summary>
    /// <param name="client">The name of the client that receives a response, or null for "the client".</param>
    public static Caption? Of(LogEntry entry, ClusterSnapshot before, string? client = null)
    {
        var line = entry.What switch
        {
            TraceEvent.RequestEntered entered => DescribeRequest(entry, entered.Request),
            TraceEvent.RequestForwarded forwarded => DescribeForwarding(entry, forwarded),
            TraceEvent.Coordinating coordinating => DescribeCoordination(entry, coordinating),
            TraceEvent.VersionsStored stored => DescribeStoredVersions(entry, stored, before),
            TraceEvent.AnswerCounted counted => ReplicaResponseNarration.Describe(entry, counted, before),
            TraceEvent.ClientAnswered answered => ClientResponseNarration.Describe(entry, answered, before, client),
            TraceEvent.PeerSuspected suspected => new CaptionDraft(
                CaptionTone.Fault, FillTemplate(PeerUnreachable, entry.Node, suspected.Peer), null),
            TraceEvent.PeerHeardAgain recovered => new CaptionDraft(
                CaptionTone.Mended, FillTemplate(PeerReachableAgain, entry.Node, recovered.Peer), null),
            TraceEvent.RowRemoved { Reason: RemoveReason.SetAside } removed => new CaptionDraft(
                CaptionTone.Mended, FillTemplate(RowSetAside, entry.Node, removed.Key), null),
            TraceEvent.RowDamaged damaged => new CaptionDraft(
                CaptionTone.Fault, FillTemplate(RowCorrupted, entry.Node, damaged.Key), null),
            TraceEvent.WriteRefused refused => new CaptionDraft(
                CaptionTone.Fault, FillTemplate(WriteRejected, entry.Node, refused.Key, refused.Reason),
                refused.Operation),
            TraceEvent.Started { Incarnation: > 1 } started => new CaptionDraft(
                CaptionTone.Mended, FillTemplate(NodeStarted, entry.Node, started.Incarnation, FormatKeyCount(started.Keys)), null),
            TraceEvent.OfHandoff traceEvent => HandoffNarration.Describe(entry, traceEvent),
            TraceEvent.OfAntiEntropy traceEvent => AntiEntropyNarration.Describe(entry, traceEvent),
            TraceEvent.OfMembership traceEvent => MembershipNarration.Describe(entry, traceEvent),
            TraceEvent.OfTransfer traceEvent => TransferNarration.Describe(entry, traceEvent),
            TraceEvent.OfReaping traceEvent => ReapingNarration.Describe(entry, traceEvent),
            TraceEvent.RowsFlushed or TraceEvent.BackgroundPaced => BackgroundWorkNarration.Describe(entry),
            WorldEvent.OfLive traceEvent => LiveNarration.Describe(traceEvent, before),
            WorldEvent.OfClient traceEvent => ClientNarration.Describe(entry, traceEvent),
            WorldEvent traceEvent => WorldNarration.DescribeEvent(traceEvent, before),
            _ => null,
        };
        return line is { } draft ? new Caption(entry.Number, entry.At, draft.Tone, CaptionPart.RemoveMarkers(draft.Text), draft.Operation)
        {
            MarkedText = draft.Text,
            IsBackground = draft.IsBackground,
            IsResponse = entry.What is TraceEvent.ClientAnswered,
            UndeliveredRoute = entry.What is WorldEvent.MessageDropped dropped && draft.Operation is null
                ? (dropped.Sender, dropped.Receiver)
                : null,
            Node = entry.What switch
            {
                TraceEvent.AnswerCounted counted => counted.Replica,
                TraceEvent => entry.Node,
                _ => null,
            },
        } : null;
    }

    private static CaptionDraft DescribeRequest(LogEntry entry, ClientRequest request) => new(
        CaptionTone.Request,
        request switch
        {
            ClientRequest.Put put => FillTemplate(PutReceived, put.Key, entry.Node, FormatValue(put.Content)),
            ClientRequest.Get get => FillTemplate(GetReceived, get.Key, entry.Node),
            _ => FillTemplate(DeleteReceived, request.Key, entry.Node),
        },
        request.Operation);

    private static CaptionDraft DescribeForwarding(LogEntry entry, TraceEvent.RequestForwarded traceEvent) => new(
        CaptionTone.Progress, FillTemplate(RequestForwarded, entry.Node, traceEvent.Key, traceEvent.Coordinator), traceEvent.Operation);

    private static CaptionDraft DescribeCoordination(LogEntry entry, TraceEvent.Coordinating traceEvent)
    {
        var template = traceEvent.Kind switch
        {
            OperationKind.Put => CoordinatingWrite,
            OperationKind.Delete => CoordinatingDelete,
            _ => CoordinatingRead,
        };
        var others = traceEvent.Replicas.Remove(entry.Node!.Value);
        var text = others.IsEmpty ? FillTemplate(CoordinatingAsOnlyReplica, entry.Node) : FillTemplate(template, entry.Node, JoinWithAnd(others), traceEvent.Required);
        return new CaptionDraft(CaptionTone.Progress, text, traceEvent.Operation);
    }

    private static CaptionDraft? DescribeStoredVersions(LogEntry entry, TraceEvent.VersionsStored traceEvent, ClusterSnapshot before) => traceEvent.Reason switch
    {
        StoreReason.Coordinated => new CaptionDraft(
            CaptionTone.Progress, FillTemplate(traceEvent.IsBuffered ? CoordinatorBufferedWrite : CoordinatorStoredWrite, entry.Node), traceEvent.Operation),
        StoreReason.Repaired => new CaptionDraft(
            CaptionTone.Mended, FormatReadRepair(entry, traceEvent, before), traceEvent.Operation),
        StoreReason.Exchanged => AntiEntropyNarration.DescribeStoredVersions(entry, traceEvent),
        _ => null,
    };

    /// <summary>Formats a read repair caption that lists the versions the replica was missing.</summary>
    private static string FormatReadRepair(LogEntry entry, TraceEvent.VersionsStored traceEvent, ClusterSnapshot before)
    {
        var known = GetVersionsOnNode(before, entry.Node!.Value, traceEvent.Key).Siblings.Select(version => version.Dot).ToHashSet();
        var missed = traceEvent.Versions.Siblings.Where(version => !known.Contains(version.Dot)).ToArray();
        return missed.Length == 0 ? FillTemplate(ReadRepaired, entry.Node, traceEvent.Key) : FillTemplate(ReadRepairedWithValues, entry.Node, FormatSiblings(missed));
    }

    /// <summary>A caption before the event number and timestamp are added.</summary>
    internal readonly record struct CaptionDraft(CaptionTone Tone, string Text, OperationId? Operation, bool IsBackground = false);
}
