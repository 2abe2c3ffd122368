// Formats the durations, values and lists that appear in captions.

namespace DynamoKv.Engine.Projections;

internal static class CaptionFormat
{
    public const int MaxValueLength = 40;

    /// <summary>Formats a template with the invariant culture and makes whitespace in keys visible.</summary>
    public static string FillTemplate(string template, params object?[] parts) => string.Format(
        CultureInfo.InvariantCulture, template, Array.ConvertAll(parts, part => part is Key key ? VisibleText.Of(key.Text) : part));

    public static string JoinWithAnd<T>(IEnumerable<T> parts)
    {
        var texts = parts.Select(part => part?.ToString() ?? string.Empty).ToArray();
        return texts.Length < 2
            ? string.Concat(texts)
            : string.Join(", ", texts[..^1]) + CaptionTemplates.AndConjunction + texts[^1];
    }

    public static string FormatKeyCount(long count) => count switch
    {
        0 => CaptionTemplates.NoKeys,
        1 => CaptionTemplates.OneKey,
        _ => FillTemplate(CaptionTemplates.ManyKeys, count),
    };

    public static string FormatValue(Sibling sibling) =>
        sibling.IsTombstone ? CaptionTemplates.DeletedValue : FormatValue(sibling.Value, sibling.ContentType);

    /// <summary>Counts several siblings, so that a screen reader does not read them as one value.</summary>
    public static string FormatSiblings(IReadOnlyList<Sibling> siblings) => siblings is [var only]
        ? FormatValue(only)
        : FillTemplate(CaptionTemplates.CountedSiblings, siblings.Count, JoinWithAnd(siblings.Select(FormatValue)));

    public static string FormatValue(WriteContent content) => FormatValue(content.Value, content.ContentType);

    /// <summary>Returns the versions of a key in a node's write buffer or on its disk.</summary>
    public static SiblingSet GetVersionsOnNode(ClusterSnapshot snapshot, NodeId node, Key key) => snapshot.Nodes.GetValueOrDefault(node) is { } view
        ? view.Buffered.GetValueOrDefault(key) ?? view.Rows.GetValueOrDefault(key) ?? SiblingSet.Empty
        : SiblingSet.Empty;

    public static OperationView? FindOperation(ClusterSnapshot snapshot, OperationId operation)
    {
        for (var index = snapshot.Operations.Count - 1; index >= 0; index--)
        {
            if (snapshot.Operations[index].Id == operation)
            {
                return snapshot.Operations[index];
            }
        }

        return null;
    }

    private static string FormatValue(ReadOnlyMemory<byte> value, string contentType)
    {
        if (value.IsEmpty)
        {
            return CaptionTemplates.EmptyValue;
        }

        if (!TextMediaTypes.IsText(contentType))
        {
            return value.Length == 1 ? CaptionTemplates.OneByte : FillTemplate(CaptionTemplates.ManyBytes, value.Length);
        }

        var text = Encoding.UTF8.GetString(value.Span);
        return CaptionPart.MarkValue(text.Length <= MaxValueLength ? text : text[..MaxValueLength] + "…");
    }
}
