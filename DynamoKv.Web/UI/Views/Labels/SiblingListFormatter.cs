namespace DynamoKv.Web.UI.Views.Labels;

/// <summary>
/// Formats the siblings of a key as text. A value can contain any separator, so visible text quotes the values.
/// Descriptions of pictures number them instead, because screen readers skip most punctuation. Such a number is only
/// a position, which a reader could mistake for a version's name.
/// </summary>
public static class SiblingListFormatter
{
    private const int MaxSiblings = 5;
    private const int MaxValueLength = 60;

    /// <summary>Formats the first few siblings, followed by a count of the rest.</summary>
    /// <param name="formatClock">Formats the clock that follows each value, or null to omit the clocks.</param>
    public static string Format(SiblingSet versions, Func<Sibling, string>? formatClock = null) =>
        List(versions, MaxSiblings, MaxValueLength, formatClock);

    /// <summary>Formats every sibling, with as much of its value as a table shows.</summary>
    internal static string FormatAll(SiblingSet versions) => List(versions, versions.Count, int.MaxValue - 1, null);

    /// <summary>Returns the start of a value in quotation marks. A tombstone or an empty value is described.</summary>
    internal static string Quote(Sibling sibling, int maxLength) => sibling.IsTombstone || sibling.Value.IsEmpty
        ? ClientResponseFormatter.FormatValue(sibling)
        : TextTemplate.Format(RequestText.QuotedValue, Shorten(sibling, maxLength));

    /// <summary>Returns a single value unchanged, or a list such as "2 siblings: (1) milk, tea; (2) jam".</summary>
    public static string Format(IReadOnlyList<string> values) => Count(RequestText.SiblingList, values.Count, values);

    /// <summary>Formats what a node stores, with the annotations of each version.</summary>
    public static string FormatStored(IReadOnlyList<StoredValueLabel> labels) => Count(
        AreSiblings(labels) ? RequestText.SiblingList : RequestText.VersionList, labels.Count,
        [.. labels.Select(label => label.Description)]);

    /// <summary>Numbers the values without counting them. Returns a single value unchanged.</summary>
    public static string Number(IReadOnlyList<string> values) => values is [var only] ? only : string.Join(
        "; ", values.Select((value, index) => TextTemplate.Format(RequestText.NumberedValue, index + 1, value)));

    /// <summary>Returns a position such as "Sibling 1 of 2", or null for a single value.</summary>
    public static string? FormatPosition(int index, int count) =>
        count < 2 ? null : TextTemplate.Format(RequestText.SiblingPosition, index + 1, count);

    /// <summary>Returns the position of one of a node's versions, or null if it is the only one.</summary>
    public static string? FormatPosition(int index, IReadOnlyList<StoredValueLabel> labels) => AreSiblings(labels)
        ? FormatPosition(index, labels.Count)
        : TextTemplate.Format(RequestText.VersionPosition, index + 1, labels.Count);

    private static string List(SiblingSet versions, int maxCount, int maxLength, Func<Sibling, string>? formatClock)
    {
        var shown = string.Join("; ", versions.Siblings.Take(maxCount).Select(sibling =>
            (versions.Count > 1 ? Quote(sibling, maxLength) : Shorten(sibling, maxLength))
            + (formatClock is null ? "" : " " + formatClock(sibling))));
        var rest = versions.Count - maxCount;
        return (versions.Count > 1 ? TextTemplate.Format(RequestText.SiblingList, versions.Count, shown) : shown)
            + (rest > 0 ? "; " + TextTemplate.Format(RequestText.MoreSiblings, rest) : "");
    }

    private static string Shorten(Sibling sibling, int maxLength) =>
        StoredValueLabel.Truncate(ClientResponseFormatter.FormatValue(sibling), maxLength + 1);

    /// <summary>A hint or a buffered write can supersede the node's row, so it need not be a sibling.</summary>
    private static bool AreSiblings(IReadOnlyList<StoredValueLabel> labels) =>
        labels.DistinctBy(label => (label.HintTarget, label.IsInMemory)).Count() < 2;

    private static string Count(string template, int count, IReadOnlyList<string> values) =>
        count < 2 ? Number(values) : TextTemplate.Format(template, count, Number(values));
}
