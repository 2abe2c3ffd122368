using static DynamoKv.Engine.Projections.CaptionFormat;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Projections;

/// <summary>Creates captions for anti-entropy events (Dynamo paper, section 4.7).</summary>
internal static class AntiEntropyNarration
{
    private const string TreesBuildingTemplate = "{0} rebuilds its Merkle trees for {1} of the ring, one tree per range.";
    private const string TreesReadyTemplate = "{0}'s Merkle trees are ready. They cover {1} in {2}.";
    private const string ManualStartTemplate = "{0} starts a manual Merkle tree comparison with {1} ({2} in {3}).";
    private const string DryRunStartTemplate = "{0} starts a dry-run Merkle tree comparison with {1}. No data will change.";
    private const string BucketsDifferTemplate = "{0} and {1} compare {3} and find differences in {2}.";
    private const string MissingKeyTemplate = "{0} is missing {2}, which {1} has.";
    private const string ExtraKeyTemplate = "{1} is missing {2}, which {0} has.";
    private const string MismatchedKeyTemplate = "{0} and {1} hold different versions of {2}.";
    private const string NoDifferencesTemplate = "{0} and {1} compare {2} and find no differences.";
    private const string DryRunEndTemplate = "{0} and {1} differ on {2}. This is a dry run, so no data changes.";
    private const string SynchronizedTemplate =
        "{0} and {1} synchronize {2} by sending {3:N0} bytes (copying all the data would send about {4:N0} bytes).";
    private const string AbandonedTemplate = "{0} abandons the Merkle tree comparison with {1} because {2}";
    private const string PausedTemplate = "{0} pauses anti-entropy.";
    private const string ResumedTemplate = "{0} resumes anti-entropy.";
    private const string RepairedTemplate = "Anti-entropy brings {0}'s copy of {1} up to date.";

    /// <summary>Returns the caption for an event, or null if the event has no caption.</summary>
    public static Narration.CaptionDraft? Describe(LogEntry entry, TraceEvent.OfAntiEntropy traceEvent) => traceEvent switch
    {
        TraceEvent.TreesBuilding building when entry.At.Microseconds > 0 =>
            CreateProgressCaption(TreesBuildingTemplate, entry.Node, FormatCount(building.Ranges, "range", "ranges")),
        TraceEvent.TreesReady { Keys: > 0 } ready =>
            CreateProgressCaption(TreesReadyTemplate, entry.Node, FormatKeyCount(ready.Keys), FormatCount(ready.Ranges, "range", "ranges")),
        TraceEvent.ExchangeStarted { IsDryRun: true } started => CreateRequestCaption(DryRunStartTemplate, entry.Node, started.Peer),
        TraceEvent.ExchangeStarted { IsByHand: true } started =>
            CreateRequestCaption(ManualStartTemplate, entry.Node, started.Peer, FormatKeyCount(started.Keys), FormatCount(started.Ranges, "shared range", "shared ranges")),
        TraceEvent.BucketsDiffer differ => CreateProgressCaption(
            BucketsDifferTemplate, entry.Node, differ.Peer, FormatCount(differ.Buckets, "bucket", "buckets"), FormatCount(differ.Hashes, "hash", "hashes")),
        TraceEvent.KeyDiffers differs => CreateProgressCaption(GetText(differs.Difference), entry.Node, differs.Peer, differs.Key),
        TraceEvent.ExchangeEnded ended => DescribeExchangeEnd(entry, ended),
        TraceEvent.ExchangeAbandoned abandoned => new Narration.CaptionDraft(
            CaptionTone.Trouble, FillTemplate(AbandonedTemplate, entry.Node, abandoned.Peer, GetText(abandoned.Reason)), null),
        TraceEvent.AntiEntropyPaused => CreateProgressCaption(PausedTemplate, entry.Node),
        TraceEvent.AntiEntropyResumed => CreateProgressCaption(ResumedTemplate, entry.Node),
        _ => null,
    };

    public static Narration.CaptionDraft DescribeStoredVersions(LogEntry entry, TraceEvent.VersionsStored traceEvent) =>
        new(CaptionTone.Mended, FillTemplate(RepairedTemplate, entry.Node, traceEvent.Key), null);

    private static Narration.CaptionDraft DescribeExchangeEnd(LogEntry entry, TraceEvent.ExchangeEnded ended)
    {
        var counts = ended.Counts;
        var text = counts.Differing == 0
            ? FillTemplate(NoDifferencesTemplate, entry.Node, ended.Peer, FormatCount(counts.Hashes, "hash", "hashes"))
            : ended.IsDryRun
                ? FillTemplate(DryRunEndTemplate, entry.Node, ended.Peer, FormatKeyCount(counts.Differing))
                : FillTemplate(SynchronizedTemplate, entry.Node, ended.Peer, FormatKeyCount(counts.Differing), counts.Bytes, ended.FullCopyBytes);
        return new Narration.CaptionDraft(CaptionTone.Success, text, null);
    }

    private static string GetText(KeyDifference difference) => difference switch
    {
        KeyDifference.Missing => MissingKeyTemplate,
        KeyDifference.Extra => ExtraKeyTemplate,
        _ => MismatchedKeyTemplate,
    };

    private static string GetText(ExchangeRefusal reason) => reason switch
    {
        ExchangeRefusal.Building => "the peer is still building its Merkle trees.",
        ExchangeRefusal.OtherRing => "their views of the membership differ.",
        ExchangeRefusal.Paused => "the peer has paused anti-entropy.",
        ExchangeRefusal.Silent => "the peer does not respond.",
        _ => "of a manual comparison, a pause or a membership change.",
    };

    private static Narration.CaptionDraft CreateProgressCaption(string template, params object?[] parts) =>
        new(CaptionTone.Progress, FillTemplate(template, parts), null);

    private static Narration.CaptionDraft CreateRequestCaption(string template, params object?[] parts) =>
        new(CaptionTone.Request, FillTemplate(template, parts), null);
}
