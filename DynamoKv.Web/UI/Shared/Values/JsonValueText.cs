using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace DynamoKv.Web.UI.Shared.Values;

/// <summary>Checks JSON values, and makes them easier to read without changing what they mean.</summary>
internal static partial class JsonValueText
{
    private const int MaxDepth = 128;

    /// <summary>Returns the 1-based line of the first syntax error, or null if the text is valid JSON.</summary>
    public static long? FindErrorLine(string text)
    {
        var reader = new Utf8JsonReader(Encoding.UTF8.GetBytes(text), new JsonReaderOptions { MaxDepth = text.Length });
        try
        {
            while (reader.Read())
            {
                reader.Skip();
            }

            return null;
        }
        catch (JsonException error)
        {
            return error.LineNumber.GetValueOrDefault() + 1;
        }
    }

    /// <summary>Puts each property on its own line, and shows escaped text. Returns other text unchanged.</summary>
    public static string MakeReadable(string text) =>
        Parse(Encoding.UTF8.GetBytes(text)) is { } root ? EscapeRegex().Replace(Format(root, ""), Unescape) : text;

    /// <summary>Returns true for the state of the client library's shared counter, set or register.</summary>
    public static bool IsMergeable(Sibling version) =>
        Parse(version.Value.Span) is { ValueKind: JsonValueKind.Object } root
        && root.EnumerateObject().Any(IsMergeableTag);

    // A character stays escaped if JSON requires that, or if a reader could not see it.
    private static string Unescape(Match escape)
    {
        var text = Regex.Unescape(escape.Value);
        var isVisible = Rune.TryGetRuneAt(text, 0, out var rune) && rune.Value is not ('"' or '\\')
            && Rune.GetUnicodeCategory(rune) is not (>= UnicodeCategory.SpaceSeparator and <= UnicodeCategory.PrivateUse
                or UnicodeCategory.OtherNotAssigned);
        return isVisible ? text : escape.Value;
    }

    [GeneratedRegex(@"\\\\|\\u[dD][89abAB]..\\u[dD][c-fC-F]..|\\u....")]
    private static partial Regex EscapeRegex();

    private static bool IsMergeableTag(JsonProperty property)
    {
        // The raw bytes can be read even if a string is not valid Unicode.
        var value = Encoding.UTF8.GetString(JsonMarshal.GetRawUtf8Value(property.Value));
        return GetRawName(property) == "type"
            && value.Split(['/', '\\'], 2) is ["\"pn-counter" or "\"or-set" or "\"lww-register", _];
    }

    private static JsonElement? Parse(ReadOnlySpan<byte> json)
    {
        try
        {
            return JsonElement.Parse(json, new JsonDocumentOptions { MaxDepth = MaxDepth });
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static string Format(JsonElement element, string indent)
    {
        var inner = indent + "  ";
        if (element.ValueKind == JsonValueKind.Object && element.GetPropertyCount() > 0)
        {
            var properties = element.EnumerateObject()
                .Select(property => $"\"{GetRawName(property)}\": {Format(property.Value, inner)}");
            return "{" + JoinLines(properties) + "}";
        }

        if (element.ValueKind == JsonValueKind.Array)
        {
            var items = element.EnumerateArray().Select(item => Format(item, inner));
            var isNested = element.EnumerateArray()
                .Any(item => item.ValueKind is JsonValueKind.Object or JsonValueKind.Array);
            return "[" + (isNested ? JoinLines(items) : string.Join(", ", items)) + "]";
        }

        return element.GetRawText();

        string JoinLines(IEnumerable<string> lines) => "\n" + inner + string.Join(",\n" + inner, lines) + "\n" + indent;
    }

    private static string GetRawName(JsonProperty property) =>
        Encoding.UTF8.GetString(JsonMarshal.GetRawUtf8PropertyName(property));
}
