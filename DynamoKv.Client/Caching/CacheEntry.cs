// The stored value of a cache key, and the rule that merges concurrent ones.
using System.Security.Cryptography;

namespace DynamoKv.Client.Caching;

/// <summary>Identifies a set or a removal, and orders it after those that it has read.</summary>
/// <param name="Generation">One more than the highest generation that the call read.</param>
/// <param name="Id">A random number that breaks ties.</param>
internal readonly record struct CacheStamp(long Generation, long Id)
{
    public (long, long) Order => (Generation, Id);

    public static CacheStamp After(long generation) => new(
        generation + 1,
        ISimulationContext.Current?.ActorRandom.NextInt64()
        ?? (BitConverter.ToInt64(RandomNumberGenerator.GetBytes(sizeof(long))) & long.MaxValue));
}

/// <summary>A value or a removal marker. Entries form a register in which a removal wins over concurrent sets.</summary>
/// <remarks>
/// Merging is commutative, associative and idempotent, and a refresh changes only the expiry. A copy of an entry can
/// therefore arrive at any time without undoing a later call, provided that the later entry is still stored.
/// </remarks>
/// <param name="Value">The value, or null for a removal marker.</param>
/// <param name="Removals">The latest removals that the call has read or made, in descending order.</param>
/// <param name="KeepUntil">The time until which a copy of an entry that this one replaced could still be live.</param>
internal sealed record CacheEntry(
    CacheStamp Stamp, byte[]? Value, CacheLifetime Lifetime, ImmutableArray<CacheStamp> Removals, long KeepUntil)
{
    /// <summary>A removal is forgotten, and no longer wins, once this many later removals are known.</summary>
    public const int MaxRemovals = 8;

    /// <summary>The state of a key that has no entry.</summary>
    public static CacheEntry None { get; } = new(default, null, default, [], 0);

    /// <summary>Merges siblings into the entry that every reader derives from them.</summary>
    public static CacheEntry Merge(IReadOnlyList<CacheEntry> siblings, long now)
    {
        if (siblings.Count == 0)
        {
            return None;
        }

        // A set that has not read one of the removals is concurrent with it or precedes it, so the set loses.
        var removals = KeepLatest(siblings.SelectMany(entry => entry.Removals));
        var winner = siblings.Where(entry => entry.Value is not null && entry.Removals.SequenceEqual(removals))
            .MaxBy(entry => (entry.Stamp.Order, entry.Lifetime.ExpiresAt))
            ?? None with { Stamp = siblings.MaxBy(entry => entry.Stamp.Order)!.Stamp, Removals = removals };
        return winner with { KeepUntil = siblings.Max(entry => entry.GetLatestExpiry(now)) };
    }

    /// <summary>Creates the entry of a call that has read this merged one. A null value is a removal.</summary>
    public CacheEntry Replace(byte[]? value, CacheLifetime lifetime)
    {
        var stamp = CacheStamp.After(Stamp.Generation);
        return new(stamp, value, lifetime, value is null ? KeepLatest([stamp, .. Removals]) : Removals, KeepUntil);
    }

    public byte[]? GetValue(long now) => now < Lifetime.ExpiresAt ? Value : null;

    /// <summary>Returns the TTL that outlasts every copy of this entry and of those that it replaced.</summary>
    public TimeSpan? GetTimeToLive(long now, long maxWriteDelay) => Lifetime.IsPermanent(now)
        ? null
        : TimeSpan.FromMicroseconds(
            Math.Clamp(GetLatestExpiry(now) - now, 0, CacheLifetime.MaxStoredLifetime) + maxWriteDelay);

    private static ImmutableArray<CacheStamp> KeepLatest(IEnumerable<CacheStamp> removals) =>
        [.. removals.Distinct().OrderByDescending(stamp => stamp.Order).Take(MaxRemovals)];

    // No marker could outlast a copy of a permanent value, so CacheCall never leaves such a copy in flight.
    private long GetLatestExpiry(long now) =>
        Lifetime.IsPermanent(now) ? KeepUntil : Math.Max(KeepUntil, Lifetime.Refresh(now).ExpiresAt);
}
