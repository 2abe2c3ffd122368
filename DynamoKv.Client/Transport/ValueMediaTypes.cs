namespace DynamoKv.Client.Transport;

/// <summary>
/// Maps media types to stored content types and back. The server treats a put of application/json as an envelope
/// around the value, so JSON is stored unchanged under an alias.
/// </summary>
internal static class ValueMediaTypes
{
    public const string Json = "application/json";
    public const string Bytes = "application/octet-stream";

    private const string JsonAlias = "application/vnd.dynamokv.value+json";

    // The server refuses some values with this spelling, which is the default of JavaScript's fetch.
    private const string FetchDefault = "text/plain;charset=UTF-8";
    private const string FetchDefaultWithSpace = "text/plain; charset=UTF-8";

    public static string ToStored(string? mediaType) => string.IsNullOrWhiteSpace(mediaType) ? Bytes
        : mediaType == FetchDefault ? FetchDefaultWithSpace
        : Replace(mediaType, Json, JsonAlias);

    public static string FromStored(string contentType) => Replace(contentType, JsonAlias, Json);

    private static string Replace(string mediaType, string from, string to)
    {
        var end = mediaType.IndexOf(';', StringComparison.Ordinal) is >= 0 and var index ? index : mediaType.Length;
        return mediaType.AsSpan(0, end).Trim().Equals(from, StringComparison.OrdinalIgnoreCase)
            ? to + mediaType[end..]
            : mediaType;
    }
}
