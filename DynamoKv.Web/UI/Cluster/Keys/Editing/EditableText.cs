using DynamoKv.Web.UI.Shared.Values;

namespace DynamoKv.Web.UI.Cluster.Keys.Editing;

/// <summary>Converts a value to the text of a text area, whose line breaks are always LF, and back.</summary>
internal sealed record EditableText(string Text)
{
    /// <summary>The largest value that can be edited. The browser sends the whole text in one message.</summary>
    public const int MaxBytes = PasteWarning.MaxLength;

    private const char ByteOrderMark = '\uFEFF';

    /// <summary>True if the value's line breaks are neither all LF nor all CRLF, so an edit changes some.</summary>
    public bool HasMixedLineBreaks { get; private init; }

    public bool HasByteOrderMark { get; init; }

    public bool UsesCrLf { get; init; }

    /// <summary>Returns up to <see cref="MaxBytes"/> of a value, or null if a text area cannot hold them.</summary>
    public static EditableText? Read(Sibling version)
    {
        var stored = version.Value.IsEmpty ? "" : ValuePreview.Decode(version.Value, version.ContentType, MaxBytes);
        if (stored is null || stored.Any(character => character is < ' ' and not ('\t' or '\r' or '\n')))
        {
            return null;
        }

        var hasMark = stored.StartsWith(ByteOrderMark);
        var body = hasMark ? stored[1..] : stored;
        var text = body.Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n');
        var usesCrLf = body != text && body == ToCrLf(text);
        return new EditableText(TextMediaTypes.IsJson(version.ContentType) ? IndentSingleLine(text) : text)
        {
            HasByteOrderMark = hasMark,
            UsesCrLf = usesCrLf,
            HasMixedLineBreaks = body != text && !usesCrLf,
        };
    }

    /// <summary>Encodes edited text with the original's line breaks and byte order mark.</summary>
    public byte[] Encode(string edited)
    {
        var body = UsesCrLf ? ToCrLf(edited) : edited;
        return Encoding.UTF8.GetBytes(HasByteOrderMark ? ByteOrderMark + body : body);
    }

    private static string ToCrLf(string text) => text.Replace("\n", "\r\n", StringComparison.Ordinal);

    private static string IndentSingleLine(string json)
    {
        var indented = json.Contains('\n', StringComparison.Ordinal) ? json : JsonValueText.MakeReadable(json);
        return Encoding.UTF8.GetByteCount(indented) <= MaxBytes ? indented : json;
    }
}
