using DynamoKv.Engine.Projections.Entries;
using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Log;

/// <summary>Builds the text that a search compares, from the same parts that the log view shows.</summary>
internal static class LogSearchText
{
    /// <summary>Collapses white space as a browser does, so that text copied from the page matches.</summary>
    public static string Normalize(string text) =>
        string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    /// <summary>Returns the cells of an entry's row, followed by the heading of its request.</summary>
    public static string Format(LogEntry entry, ClusterSnapshot before, ClusterSnapshot after)
    {
        var (kind, caption) = (EntryKinds.Of(entry.What), Narration.Of(entry, before));
        var operation = caption?.Operation is { } id ? after.Operations.FindLast(one => one.Id == id) : null;
        return Join(
            entry.Number.ToString(CultureInfo.InvariantCulture),
            TextTemplate.FormatTime(entry.At),
            LogEventFormatter.FormatLocation(entry) ?? LogText.NoNode,
            EntryKindFormatter.GetSymbol(kind),
            EntryKindFormatter.GetDisplayName(kind),
            caption?.Text,
            LogEventFormatter.FormatName(entry.What),
            LogEventFormatter.FormatDetail(entry.What),
            entry.Cause > 0 ? entry.Cause.ToString(CultureInfo.InvariantCulture) : LogText.NoNode,
            operation is null ? null : FormatHeading(operation));
    }

    /// <summary>
    /// Returns the events whose rows in the list of recent activity contain a text. That list also shows text that no
    /// single event determines, such as time offsets and the summary of undelivered messages.
    /// </summary>
    public static IEnumerable<long> FindInActivity(IEnumerable<LogCaptionGroup> groups, string text)
    {
        var wanted = Normalize(text);
        return from one in groups
               from caption in one.Captions
               where FormatActivity(one, caption).Contains(wanted, StringComparison.OrdinalIgnoreCase)
               select caption.EventNumber;
    }

    private static string FormatActivity(LogCaptionGroup group, Caption caption) => Join(
        group.Operation is { } operation && caption == group.Anchor ? FormatHeading(operation) : null,
        group.FormatTime(caption),
        caption.Node?.Value,
        caption.Tone == CaptionTone.Progress ? null : CaptionToneStyle.GetIcon(caption.Tone),
        group.UndeliveredSummary ?? caption.Text,
        caption == group.Outcome ? group.RepairSummary : null);

    private static string FormatHeading(OperationView operation) =>
        Join(OperationFormatter.Format(operation.Kind, operation.Key), LogCaptionGroup.FormatStatus(operation));

    private static string Join(params string?[] parts) => Normalize(string.Join(' ', parts));
}
