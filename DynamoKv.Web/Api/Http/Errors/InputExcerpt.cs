namespace DynamoKv.Web.Api.Http.Errors;

/// <summary>Truncates client input that is quoted in error messages, so that responses stay small.</summary>
internal static class InputExcerpt
{
    private const int MaxLength = 80;

    // Suggesting only the nearest name would lead the caller to send seconds as milliseconds.
    private const string ExpiryAdvice =
        "To keep the expires_at of a read, which is in seconds, multiply it by 1,000, round it, and send it as the "
        + "query parameter 'expires_at_ms' of a PUT. To specify a duration, use 'ttl_seconds'.";

    public static string Truncate(string? text) => text is null ? "" : text.Length <= MaxLength ? text : text[..MaxLength] + "…";

    public static string FormatUnknownName(string kind, string name, IReadOnlyCollection<string> known) =>
        name.StartsWith("expires_at", StringComparison.OrdinalIgnoreCase)
        && known.Contains("ttl_seconds") && !known.Contains("expires_at")
            ? $"Unknown {kind} '{Truncate(name)}'. {ExpiryAdvice}"
        : NearestWord.Find(name, known) is { } nearest
            ? $"Unknown {kind} '{Truncate(name)}'. Did you mean '{nearest}'?"
            : $"Unknown {kind} '{Truncate(name)}'. Allowed {kind}s: {string.Join(", ", known)}.";
}
