namespace DynamoKv.Engine.DataApi;

/// <summary>Checks the parts of a write. Each method returns the error message, or null if the part is valid.</summary>
internal static class WriteLimits
{
    public const int MaxValueBytes = 1024 * 1024;

    /// <summary>The TTL of a value whose expiration time has already passed. A TTL must be positive.</summary>
    public static readonly TimeSpan ElapsedTimeToLive = TimeSpan.FromMicroseconds(1);

    public static string? FindSizeProblem(long bytes) => bytes > MaxValueBytes
        ? $"The value is {bytes:N0} bytes long. The limit is {MaxValueBytes:N0} bytes (1 MiB)."
        : null;

    /// <summary>Returns the TTL that ends at a time. A value whose time has passed is written and expires at once.</summary>
    public static TimeSpan GetTimeToLive(long expiresAtMilliseconds, Instant now) => TimeSpan.FromMicroseconds((long)Math.Clamp(
        (expiresAtMilliseconds * 1_000.0) - now.Microseconds, ElapsedTimeToLive.TotalMicroseconds,
        WriteContent.MaxTimeToLive.TotalMicroseconds));

    public static string? FindTimeToLiveProblem(long seconds)
    {
        var maxSeconds = (long)WriteContent.MaxTimeToLive.TotalSeconds;
        return seconds >= 1 && seconds <= maxSeconds
            ? null
            : $"ttl_seconds must be an integer from 1 to {maxSeconds} (ten years). Omit it if the value should not "
                + "expire.";
    }

    public static string? FindContentTypeProblem(string type) =>
        type.Length > WriteContent.MaxContentTypeLength
            ? $"The content type is {type.Length} characters long. The limit is {WriteContent.MaxContentTypeLength}."
        : WriteContent.IsContentType(type) ? null
        : "The content type must contain only printable ASCII characters. Use a media type such as image/png.";

    public static string? FindSloppyProblem(bool? isSloppy, NodeOptions cluster) =>
        isSloppy == true && cluster.Handoff is null
            ? "Cannot use sloppy=true, because hinted handoff is disabled in this cluster. Omit the parameter to "
                + "write only to the key's primary replicas."
            : null;
}
