using static DynamoKv.Engine.Projections.CaptionFormat;

namespace DynamoKv.Engine.Projections;

/// <summary>Builds captions for key range transfers (Dynamo paper, section 4.9).</summary>
internal static class TransferNarration
{
    private const string TransferOffered = "{1} offers to transfer {3} ({4}) to {2}. Reason: {0}.";
    private const string TransferStarted = "{1} starts fetching {2} from {3}. Reason: {0}.";
    private const string TransferResumed = "{0} resumes its transfer from {1} after a restart, with {2} already received.";
    private const string BatchStored = "{0} receives {1} from {2} ({3} of about {4} so far).";
    private const string TransferCompleted = "{1} completes its transfer from {2} ({3} received). Reason: {0}.";
    private const string SourceReplaced = "{0} gets no response from {1} and fetches the ranges from {2} instead.";
    private const string StrayKeysRemoved =
        "{0} removes {1} that it no longer replicates, now that all current replicas have confirmed that they hold the data.";
    private const string AllTransfersPaused = "{0} pauses its transfers.";
    private const string AllTransfersResumed = "{0} resumes its transfers.";

    public static Narration.CaptionDraft? Describe(LogEntry entry, TraceEvent.OfTransfer transferEvent) => transferEvent switch
    {
        TraceEvent.TransferOffered transfer => CreateProgressCaption(
            FillTemplate(TransferOffered, transfer.Reason, entry.Node, transfer.Target,
                CountedNoun.Format(transfer.Ranges, "range"), FormatKeyEstimate(transfer.Keys))),
        TraceEvent.TransferStarted transfer => CreateProgressCaption(
            FillTemplate(TransferStarted, transfer.Reason, entry.Node,
                CountedNoun.Format(transfer.Ranges, "range"), transfer.Source)),
        TraceEvent.TransferResumed transfer => CreateRecoveryCaption(
            FillTemplate(TransferResumed, entry.Node, transfer.Source, FormatKeyCount(transfer.KeysDone))),
        TraceEvent.TransferBatchStored transfer => CreateProgressCaption(
            FillTemplate(BatchStored, entry.Node, FormatKeyCount(transfer.Keys), transfer.Source, transfer.KeysDone, transfer.KeysTotal)),
        TraceEvent.TransferCompleted transfer => new Narration.CaptionDraft(
            CaptionTone.Success, FillTemplate(TransferCompleted, transfer.Reason, entry.Node, transfer.Source, FormatKeyCount(transfer.KeysDone)), null),
        TraceEvent.TransferSourceReplaced transfer => new Narration.CaptionDraft(
            CaptionTone.Trouble, FillTemplate(SourceReplaced, entry.Node, transfer.Source, JoinWithAnd(transfer.Others)), null),
        TraceEvent.StraysHandedOver transfer => CreateRecoveryCaption(FillTemplate(StrayKeysRemoved, entry.Node, FormatKeyCount(transfer.Keys))),
        TraceEvent.TransfersSwitched transfer => CreateProgressCaption(FillTemplate(transfer.IsPaused ? AllTransfersPaused : AllTransfersResumed, entry.Node)),
        _ => null,
    };

    private static Narration.CaptionDraft CreateProgressCaption(string text) => new(CaptionTone.Progress, text, null);

    private static Narration.CaptionDraft CreateRecoveryCaption(string text) => new(CaptionTone.Mended, text, null);

    private static string FormatKeyEstimate(long keys) => keys == 0 ? "probably empty" : "about " + FormatKeyCount(keys);
}
