namespace DynamoKv.Client.Caching;

/// <summary>Converts times to the unit of the stored format: microseconds, since the Unix epoch for an instant.</summary>
/// <remarks>Unlike <see cref="DateTimeOffset"/>, the sum of any instant and any duration does not overflow.</remarks>
internal static class CacheTime
{
    public const long Never = long.MaxValue;

    public const long Year = 365 * TimeSpan.MicrosecondsPerDay;

    public static long Now(TimeProvider time) => FromInstant(time.GetUtcNow());

    public static long FromInstant(DateTimeOffset instant) => FromDuration(instant - DateTimeOffset.UnixEpoch);

    public static long FromDuration(TimeSpan duration) => duration.Ticks / TimeSpan.TicksPerMicrosecond;
}
