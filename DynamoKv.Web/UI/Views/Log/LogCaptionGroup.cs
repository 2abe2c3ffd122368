using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Log;

/// <summary>
/// The captions for one request, for all undelivered messages outside requests, or for any other single event.
/// </summary>
/// <param name="Captions">The captions, oldest first.</param>
public sealed record LogCaptionGroup(OperationView? Operation, ImmutableArray<Caption> Captions)
{
    /// <summary>The caption that reports the request's outcome, or null while the request is pending.</summary>
    public Caption? Outcome => Operation is null ? null
        : Captions.FirstOrDefault(caption => caption.Tone is CaptionTone.Success or CaptionTone.Trouble);

    /// <summary>Text that reports the number of repaired replicas, or an empty string if none were repaired.</summary>
    public string RepairSummary => Captions.Count(caption => caption.Tone == CaptionTone.Mended) switch
    {
        0 => string.Empty,
        1 => " " + LogText.RepairedOne,
        var count => " " + TextTemplate.Format(LogText.Repaired, count),
    };

    /// <summary>The routes of undelivered messages, such as "A, B → D". Empty for other groups.</summary>
    public ImmutableArray<string> UndeliveredRoutes =>
    [
        .. Captions.Select(caption => caption.UndeliveredRoute).OfType<(NodeId Sender, NodeId Receiver)>().Distinct()
            .Order().GroupBy(route => route.Receiver, route => route.Sender).OrderBy(senders => senders.Key)
            .Select(senders => TextTemplate.Format("{0} → {1}", TextTemplate.FormatList(senders), senders.Key)),
    ];

    /// <summary>The sentence that replaces the captions of undelivered messages, or null for other groups.</summary>
    public string? UndeliveredSummary => UndeliveredRoutes is [_, ..] routes
        ? TextTemplate.Format(LogText.Undelivered, string.Join("; ", routes))
        : null;

    /// <summary>The caption whose time the group displays: the first caption, or the latest undelivered message.</summary>
    public Caption Anchor => Captions[0].UndeliveredRoute is null ? Captions[0] : Captions[^1];

    /// <summary>
    /// Formats the time of a caption. Only the anchor shows a clock time, and later captions show an offset from it,
    /// so the clock times in a list of overlapping requests stay in order.
    /// </summary>
    public string FormatTime(Caption caption) => caption.EventNumber == Anchor.EventNumber
        ? TextTemplate.FormatTime(caption.At)
        : TextTemplate.Format(LogText.Offset, (caption.At - Anchor.At).TotalMilliseconds);

    /// <summary>Formats a request's state as its client sees it, such as "succeeded after 12 ms".</summary>
    public static string FormatStatus(OperationView operation)
    {
        if (operation.IsAbandoned)
        {
            return LogText.NoResponse;
        }

        var isKnown = operation.IsHeard || operation.State == OperationState.Unknown;
        var duration = operation is { IsHeard: true, EndedAt: { } end }
            ? TextTemplate.Format(LogText.DurationSuffix, (end - operation.StartedAt).TotalMilliseconds)
            : null;
        return OperationFormatter.FormatState(isKnown ? operation.State : OperationState.Running) + duration;
    }

    /// <summary>Groups chronological captions by request and returns the newest group first.</summary>
    /// <param name="key">The key whose requests to include, or null to include everything.</param>
    /// <param name="includesKeyless">True to keep the captions that belong to no request, such as faults.</param>
    public static ImmutableArray<LogCaptionGroup> Create(
        IReadOnlyList<Caption> captions, ClusterSnapshot snapshot, Key? key, bool includesKeyless = false)
    {
        var known = snapshot.Operations.ToDictionary(operation => operation.Id);
        return
        [
            .. captions
                .Where(caption => key is null
                    || (caption.Operation is { } operationId ? known.GetValueOrDefault(operationId)?.Key == key : includesKeyless))
                .GroupBy(caption => (
                    caption.Operation, caption is { Operation: null, UndeliveredRoute: null } ? caption.EventNumber : 0))
                .Select(group => Create(group.First().Operation is { } id ? known.GetValueOrDefault(id) : null, [.. group]))
                .OrderByDescending(group => group.Anchor.EventNumber),
        ];
    }

    /// <summary>Drops a second caption about the request as redundant, unless the request is a put.</summary>
    private static LogCaptionGroup Create(OperationView? operation, Caption[] captions)
    {
        var isRedundant = operation is { Kind: not OperationKind.Put }
            && captions is [{ Tone: CaptionTone.Request }, { Tone: CaptionTone.Request }, ..];
        return new LogCaptionGroup(operation, isRedundant ? [captions[0], .. captions[2..]] : [.. captions]);
    }
}
