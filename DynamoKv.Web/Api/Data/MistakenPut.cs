using System.Text.Json;

namespace DynamoKv.Web.Api.Data;

/// <summary>Detects a put whose raw body would replace a value with something that the client did not mean.</summary>
internal static class MistakenPut
{
    private const string FormContentType = "application/x-www-form-urlencoded";

    // Only this exact spelling counts, because the .NET client and the commands send "text/plain; charset=utf-8".
    private const string FetchContentType = "text/plain;charset=UTF-8";

    private const string UnlabeledEnvelope =
        "Nothing was stored, because the body has the fields of a JSON put but was not sent as JSON. Add the header "
        + "'Content-Type: application/json'. To store the whole body as the value, send it as "
        + "application/vnd.dynamokv.value+json.";

    private const string OnlyTimeToLive =
        "Nothing was stored, because the put has a TTL but no value, and a put cannot change only the TTL. Read the "
        + "key, and write its value again with the context and the new TTL. To store an empty value, send the "
        + "header 'Content-Type: application/octet-stream'.";

    /// <summary>Returns the reason to refuse the put, or null.</summary>
    public static string? FindProblem(HttpRequest request, WriteContent content) =>
        HasDefaultType(request) && IsEnvelope(content.Value)
            ? UnlabeledEnvelope
            : FindTimeToLiveProblem(request, content);

    /// <summary>Returns the reason to refuse a put that seems meant to change only the TTL, or null.</summary>
    public static string? FindTimeToLiveProblem(HttpRequest request, WriteContent content) =>
        content is { Value.IsEmpty: true, TimeToLive: not null } && HasDefaultType(request) ? OnlyTimeToLive : null;

    /// <summary>Returns a warning if a stored value looks like the body of a JSON put, or null otherwise.</summary>
    public static string? FindWarning(WriteContent content) => IsEnvelope(content.Value)
        ? $"The entire body was stored as the value because it was sent as {content.ContentType}. To store only the "
            + "'value' field, send the body as application/json."
        : null;

    // A client that chose a content type means what it sends, but curl and JavaScript's fetch add one by default.
    private static bool HasDefaultType(HttpRequest request) => request.ContentType is null or "" or FetchContentType
        || request.ContentType.StartsWith(FormContentType, StringComparison.OrdinalIgnoreCase);

    private static bool IsEnvelope(ReadOnlyMemory<byte> bytes)
    {
        var json = bytes.Span.StartsWith(Encoding.UTF8.Preamble) ? bytes[Encoding.UTF8.Preamble.Length..] : bytes;
        if (!json.Span.TrimStart(" \t\r\n"u8).StartsWith("{"u8))
        {
            return false;
        }

        try
        {
            using var body = JsonDocument.Parse(json);
            var root = body.RootElement;
            return (root.TryGetProperty("value", out _) && root.TryGetProperty("context", out _))
                || (root.GetPropertyCount() > 0
                    && root.EnumerateObject().All(field => DataEndpoints.PutBodyFields.Contains(field.Name)));
        }
        catch (Exception problem) when (problem is JsonException or InvalidOperationException)
        {
            return false; // The value is not JSON, or a property name has an unpaired surrogate.
        }
    }
}
