using System.Runtime.InteropServices;
using System.Text.Json;

namespace DynamoKv.Web.UI.Shared.Values;

/// <summary>Checks and indents JSON values. Names, strings and numbers keep their exact spelling.</summary>
internal static class JsonValueText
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

    /// <summary>Puts each property on its own line. Returns other text unchanged.</summary>
    public static string Indent(string text) =>
        Parse(Encoding.UTF8.GetBytes(text)) is { } root ? Format(root, "") : text;

    /// <summary>Returns true for the state of the client library's shared counter, set or register.</summary>
    public static bool IsMergeable(Sibling version) =>
        Parse(version.Value.Span) is { ValueKind: JsonValueKind.Object } root
        && root.EnumerateObject().Any(IsMergeableTag);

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
