// Builds captions for simulator events such as crashes, faults and dropped messages.
using static DynamoKv.Engine.Projections.CaptionFormat;
using static DynamoKv.Engine.Projections.CaptionTemplates;

namespace DynamoKv.Engine.Projections;

internal static class WorldNarration
{
    public static Narration.CaptionDraft? DescribeEvent(WorldEvent worldEvent, ClusterSnapshot before) => worldEvent switch
    {
        WorldEvent.MessageDropped dropped => DescribeDroppedMessage(dropped, before.InFlight.GetValueOrDefault(dropped.Number)?.Message),
        WorldEvent.MessageDelayed { IsByBandwidth: false } delayed =>
            CreateFaultCaption(FillTemplate(DelayedManually, delayed.Sender, delayed.Receiver)),
        WorldEvent.MessageDelayed queued when queued.Waited >= WorldEvent.MessageDelayed.MinNoticeableWait =>
            DescribeQueuedMessage(queued, before.InFlight.GetValueOrDefault(queued.Number)?.Message),
        WorldEvent.NodeCrashed { IsRollback: true } crashed =>
            CreateFaultCaption(FillTemplate(RolledBack, crashed.Node)),
        WorldEvent.NodeCrashed crashed => CreateFaultCaption(FillTemplate(GetCrashTemplate(crashed.Loss), crashed.Node) + BackgroundWorkNarration.FormatLostRows(before, crashed)),
        WorldEvent.NodeRestarted restarted when !before.Nodes.ContainsKey(restarted.Node) => new(CaptionTone.Request, FillTemplate(NodeStartedFirstTime, restarted.Node), null),
        WorldEvent.NodeRestarted restarted => CreateRecoveryCaption(FillTemplate(NodeRestarted, restarted.Node)),
        WorldEvent.NodePaused paused => CreateFaultCaption(FillTemplate(NodePaused, paused.Node)),
        WorldEvent.NodeResumed resumed => CreateRecoveryCaption(FillTemplate(NodeResumed, resumed.Node)),
        WorldEvent.BitFlipped flipped => CreateFaultCaption(FillTemplate(BitFlipped, flipped.Node, flipped.Key)),
        WorldEvent.FaultInjected fault => CreateFaultCaption(FillTemplate(FaultInjected, fault.Description)),
        WorldEvent.FaultPlanned planned => CreateFaultCaption(FillTemplate(FaultScheduled, planned.Plan)),
        WorldEvent.SelectorResolved { Nodes.IsEmpty: true } unmatched => CreateFaultCaption(
            FillTemplate(SelectorMatchedNoNodes, unmatched.Fault, unmatched.Selector)),
        WorldEvent.SelectorResolved resolved => CreateFaultCaption(
            FillTemplate(SelectorMatched, resolved.Fault, resolved.Selector, JoinWithAnd(resolved.Nodes))),
        WorldEvent.FaultPassedOver skipped => CreateFaultCaption(FillTemplate(FaultSkipped, skipped.Fault, skipped.Reason)),
        WorldEvent.FaultHealed healed => CreateRecoveryCaption(FillTemplate(FaultHealed, GetFaultDescription(healed.Fault, before))),
        _ => null,
    };

    /// <summary>Describes a dropped message. <paramref name="message"/> is null if the drop occurred on send.</summary>
    private static Narration.CaptionDraft DescribeDroppedMessage(WorldEvent.MessageDropped dropped, Message? message) =>
        new(CaptionTone.Fault, FillTemplate(GetDropTemplate(dropped.Reason), dropped.Sender, dropped.Receiver), message?.About, IsBackground: message is { About: null });

    private static Narration.CaptionDraft DescribeQueuedMessage(WorldEvent.MessageDelayed queued, Message? message) => new(
        CaptionTone.Fault,
        FillTemplate(
            DelayedByBandwidth, queued.Sender, queued.Receiver,
            DurationText.Exact(TimeSpan.FromMilliseconds(Math.Round(queued.Waited.TotalMilliseconds)))),
        message?.About, IsBackground: message is { About: null });

    private static string GetFaultDescription(string fault, ClusterSnapshot before) =>
        before.Faults.TryGetValue(fault, out var view) ? view.Description : fault;

    private static string GetDropTemplate(DropReason reason) => reason switch
    {
        DropReason.Partition => DroppedByPartition,
        DropReason.ReceiverDown => DroppedReceiverDown,
        DropReason.ByHand => DroppedManually,
        _ => MessageLost,
    };

    private static string GetCrashTemplate(CrashLoss loss) => loss switch
    {
        CrashLoss.Disk => CrashedWithDiskLoss,
        CrashLoss.Unsynced => CrashedWithPowerLoss,
        _ => CrashedWithDiskIntact,
    };

    private static Narration.CaptionDraft CreateFaultCaption(string text) => new(CaptionTone.Fault, text, null);

    private static Narration.CaptionDraft CreateRecoveryCaption(string text) => new(CaptionTone.Mended, text, null);
}
