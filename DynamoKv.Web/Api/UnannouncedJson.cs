using System.Text.Json;

namespace DynamoKv.Web.Api;

/// <summary>
/// A body in the words of this API that was not sent as JSON, as curl does it without a Content-Type. It is stored as
/// it came, like all bytes, and the answer says so: else its sender takes it for the value that it names.
/// </summary>
internal static class UnannouncedJson
{
    /// <summary>The sentence for the answer; null: the bytes are what they seem.</summary>
    public static string? NoteOn(WriteContent content) => content.Value.Span.StartsWith("{"u8) && IsBody(content.Value)
        ? $"The entire body was stored as the value because it was sent as {content.ContentType}. To store only the "
            + "'value' field, send the body as application/json."
        : null;

    private static bool IsBody(ReadOnlyMemory<byte> bytes)
    {
        try
        {
            using var body = JsonDocument.Parse(bytes);
            return body.RootElement.TryGetProperty("value", out _)
                && body.RootElement.EnumerateObject().All(property => DataRoutes.BodyWords.Contains(property.Name));
        }
        catch (Exception problem) when (problem is JsonException or InvalidOperationException)
        {
            return false; // no JSON, or names with half a character
        }
    }
}
