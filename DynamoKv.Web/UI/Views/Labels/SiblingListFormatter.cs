namespace DynamoKv.Web.UI.Views.Labels;

/// <summary>Formats the siblings of a key as one line of text.</summary>
public static class SiblingListFormatter
{
    public const int MaxSiblings = 5;
    private const int MaxValueLength = 60;

    /// <summary>Formats the first few siblings, such as "milk | deleted", followed by a count of the rest.</summary>
    public static string Format(SiblingSet versions)
    {
        var shown = versions.Siblings.Take(MaxSiblings).Select(FormatTruncatedValue);
        var rest = versions.Siblings.Length - MaxSiblings;
        return string.Join(" | ", rest > 0 ? shown.Append(TextTemplate.Format(RequestText.MoreSiblings, rest)) : shown);
    }

    private static string FormatTruncatedValue(Sibling sibling) => StoredValueLabel.Truncate(ClientResponseFormatter.FormatValue(sibling), MaxValueLength + 1);
}
