using Microsoft.Extensions.Caching.Distributed;

namespace DynamoKv.Client.Caching;

/// <summary>The logical expiry of a value, in the unit of <see cref="CacheTime"/>.</summary>
/// <param name="ExpiresAt">The time from which gets omit the value, unless a refresh postpones it.</param>
/// <param name="Deadline">The absolute expiration, or <see cref="CacheTime.Never"/>.</param>
/// <param name="Window">The sliding expiration, or 0 if there is none.</param>
internal readonly record struct CacheLifetime(long ExpiresAt, long Deadline, long Window)
{
    // Both limits leave room for the tenth of a window and for a write's delay within the store's TTL of ten years.
    public const long MaxStoredLifetime = 9 * CacheTime.Year;
    private const long MaxWindow = 8 * CacheTime.Year;

    public static CacheLifetime Start(DistributedCacheEntryOptions options, long now)
    {
        var deadline = Math.Min(
            options.AbsoluteExpiration is { } instant ? CacheTime.FromInstant(instant) : CacheTime.Never,
            options.AbsoluteExpirationRelativeToNow is { } delay ? now + CacheTime.FromDuration(delay) : CacheTime.Never);
        var window = options.SlidingExpiration is { } sliding ? Math.Max(1, CacheTime.FromDuration(sliding)) : 0;
        return window is 0 or > MaxWindow
            ? new CacheLifetime(deadline, deadline, Window: 0)
            : new CacheLifetime(long.MinValue, deadline, window).Refresh(now);
    }

    /// <summary>Returns true if the value is stored without a TTL.</summary>
    public bool IsPermanent(long now) => Window == 0 && ExpiresAt > now + MaxStoredLifetime;

    /// <summary>Returns true if an access at this time must postpone the expiry.</summary>
    public bool NeedsRefresh(long now) => now < ExpiresAt && ExpiresAt < Math.Min(Deadline, now + Window);

    /// <summary>Restarts the window, and adds a tenth of it, so that the accesses in that time write nothing.</summary>
    public CacheLifetime Refresh(long now) => Window == 0
        ? this
        : this with { ExpiresAt = Math.Max(ExpiresAt, Math.Min(Deadline, now + Window + (Window / 10))) };
}
