namespace DynamoKv.Client.Transport;

/// <summary>
/// Reads the fields of a response to "Prefer: return=minimal". A short response has them in headers, and the body of a
/// read is the value. Siblings and errors are JSON, and so is every response if a proxy removes the preference.
/// </summary>
internal static class ShortResponseReader
{
    public const string KeyHeader = "X-Dynamo-Key";

    private const string DotHeader = "X-Dynamo-Dot";
    private const string TimestampHeader = "X-Dynamo-Timestamp";
    private const string ExpiresAtHeader = "X-Dynamo-Expires-At";

    /// <summary>Returns null if the response is incomplete or malformed.</summary>
    public static ResponseFields? ParseWrite(HttpExchange exchange) =>
        exchange.IsShort ? ReadHeaders(exchange) : exchange.ParseBody();

    /// <summary>Returns null if the response is incomplete or malformed.</summary>
    public static ResponseFields? ParseRead(HttpExchange exchange)
    {
        if (!exchange.IsShort)
        {
            return exchange.ParseBody();
        }

        if (ReadHeaders(exchange) is not { } fields
            || !TryReadTime(exchange, TimestampHeader, out var writtenAt)
            || !TryReadTime(exchange, ExpiresAtHeader, out var expiresAt))
        {
            return null;
        }

        var mediaType = exchange.ContentType is { } stored ? ValueMediaTypes.FromStored(stored) : null;
        var value = new BinaryData(exchange.KeepBody(), mediaType);
        fields.Siblings = [new StoredSibling(value) { WrittenAt = writtenAt, ExpiresAt = expiresAt }];
        return fields;
    }

    private static ResponseFields? ReadHeaders(HttpExchange exchange) =>
        exchange.Failure is null && exchange.GetHeader(KeyHeader) is { } key
            ? new ResponseFields
            {
                Key = Uri.UnescapeDataString(key),
                Context = exchange.GetHeader(NodeRequests.ContextHeader),
                Dot = exchange.GetHeader(DotHeader),
            }
            : null;

    /// <summary>Returns false if the header is malformed. The time is null if the header is absent.</summary>
    private static bool TryReadTime(HttpExchange exchange, string header, out DateTimeOffset? time)
    {
        var text = exchange.GetHeader(header);
        time = double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var seconds)
            ? ResponseFields.ToTime(seconds)
            : null;
        return text is null || time is not null;
    }
}
