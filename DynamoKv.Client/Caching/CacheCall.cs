namespace DynamoKv.Client.Caching;

/// <summary>Sends the reads and writes of one call to a <see cref="DynamoKvCache"/>.</summary>
/// <remarks>
/// Reads omit expired siblings, so a winner that expires would expose the values that lost. A set or removal therefore
/// reads the key again, and supersedes the losers. Of two concurrent calls, at least one sees the other in that read.
/// </remarks>
internal sealed class CacheCall(
    IDynamoKvClient client, string key, TimeProvider time, long maxWriteDelay, CancellationToken cancellationToken)
{
    private const int MaxAttempts = 3;

    private static readonly GetOptions StrictRead = new() { SloppyQuorum = false };

    private static bool StaysOnContext => ISimulationContext.IsActive;

    private long Now => CacheTime.Now(time);

    public async Task<byte[]?> GetAsync()
    {
        var read = await ReadAsync().ConfigureAwait(StaysOnContext);
        var value = read.Merged.GetValue(read.Time);
        try
        {
            await RefreshAsync(read).ConfigureAwait(StaysOnContext);
        }
        catch (DynamoKvException)
        {
            // The value is correct without the refresh, and the next access tries again.
        }

        return value;
    }

    public async Task RefreshAsync() =>
        await RefreshAsync(await ReadAsync().ConfigureAwait(StaysOnContext)).ConfigureAwait(StaysOnContext);

    /// <summary>Sets the value, or removes it if it is null.</summary>
    public async Task ReplaceAsync(byte[]? value, CacheLifetime lifetime)
    {
        await UpdateAsync(read => read.Merged.Replace(value, lifetime)).ConfigureAwait(StaysOnContext);
        await FinishWriteAsync().ConfigureAwait(StaysOnContext);
    }

    /// <summary>Sets the value if the key has one. Returns false if it has none.</summary>
    /// <remarks>
    /// A removal's marker must outlast the new value, so the call first announces the new expiry in the old entry. If
    /// the next read shows no removal, then the last read of every concurrent removal sees that announcement.
    /// </remarks>
    public async Task<bool> ReplaceExistingAsync(byte[] value, CacheLifetime lifetime)
    {
        if (await UpdateAsync(Announce).ConfigureAwait(StaysOnContext) is not { } announced)
        {
            return false;
        }

        var replaced = await UpdateAsync(read => read.HasValue && read.Merged.Removals.SequenceEqual(announced.Removals)
            ? read.Merged.Replace(value, lifetime)
            : null).ConfigureAwait(StaysOnContext);
        await FinishWriteAsync().ConfigureAwait(StaysOnContext);
        return replaced is not null;

        CacheEntry? Announce(CacheRead read) =>
            !read.HasValue ? null
            : read.Merged.Lifetime.IsPermanent(read.Time) ? throw new InvalidOperationException(
                "SetIfExistsAsync cannot replace a value that never expires, because a copy of it could outlast a "
                + "concurrent removal. Store the value with an expiration, or use SetAsync.")
            : read.Merged with { KeepUntil = Math.Max(read.Merged.KeepUntil, lifetime.Refresh(read.Time).ExpiresAt) };
    }

    // Reads the key, and stores the entry that the function derives from it, unless that is null.
    private async Task<CacheEntry?> UpdateAsync(Func<CacheRead, CacheEntry?> change)
    {
        for (var attempt = 1; ; attempt++)
        {
            var read = await ReadAsync().ConfigureAwait(StaysOnContext);
            if (change(read) is not { } entry)
            {
                return null;
            }

            try
            {
                await StoreAsync(read.Result.Context, entry).ConfigureAwait(StaysOnContext);
                return entry;
            }
            catch (DynamoKvException error) when (error.Error == DynamoKvError.TooManySiblings && attempt < MaxAttempts)
            {
                // Nothing was written, and the context of a new read supersedes the siblings.
            }
        }
    }

    private async Task FinishWriteAsync()
    {
        try
        {
            await SupersedeLosersAsync().ConfigureAwait(StaysOnContext);
        }
        catch (DynamoKvException error)
        {
            throw CreateUnknownOutcomeError(error);
        }
    }

    private static DynamoKvException CreateUnknownOutcomeError(DynamoKvException? cause) => new(
        cause is null or { Error: DynamoKvError.TooManySiblings } ? DynamoKvError.Unavailable : cause.Error,
        $"The change to the cache could not be confirmed, and may still take effect. Repeat the call. {cause?.Message}",
        cause)
    {
        Node = cause?.Node,
        Status = cause?.Status,
    };

    // The write is conditional, so that concurrent accesses do not add siblings.
    private async Task RefreshAsync(CacheRead read)
    {
        for (var attempt = 1; read.Merged.Lifetime.NeedsRefresh(read.Time); attempt++)
        {
            var refreshed = read.Merged with { Lifetime = read.Merged.Lifetime.Refresh(read.Time) };
            var response = await PutAsync(read.Result.Context, refreshed, read.Result.ETag).ConfigureAwait(StaysOnContext);
            if (response.Outcome == WriteOutcome.Applied)
            {
                return;
            }

            if (response.Outcome == WriteOutcome.Unknown || attempt == MaxAttempts)
            {
                throw CreateUnknownOutcomeError(response.Cause);
            }

            read = await ReadAsync().ConfigureAwait(StaysOnContext);
        }

        // These losers come from calls that threw, or from writes that arrived late.
        if (read.HasExposableLosers)
        {
            await PutAsync(read.Result.Context, read.Merged, read.Result.ETag).ConfigureAwait(StaysOnContext);
        }
    }

    // Conditional writes leave one sibling. The last attempt has no condition, so that contention cannot fail the call.
    private async Task SupersedeLosersAsync()
    {
        for (var attempt = 1; ; attempt++)
        {
            var read = await ReadAsync().ConfigureAwait(StaysOnContext);
            if (!read.HasExposableLosers)
            {
                return;
            }

            var condition = attempt < MaxAttempts ? read.Result.ETag : null;
            var response = await PutAsync(read.Result.Context, read.Merged, condition).ConfigureAwait(StaysOnContext);
            if (response.Outcome == WriteOutcome.Applied)
            {
                return;
            }

            if (attempt == MaxAttempts)
            {
                throw response.Cause ?? CreateUnknownOutcomeError(cause: null);
            }
        }
    }

    // A repeated write is a copy with the same stamp, so it does not matter which of the attempts arrive.
    private async Task StoreAsync(KeyContext context, CacheEntry entry)
    {
        var response = await PutAsync(context, entry).ConfigureAwait(StaysOnContext);
        try
        {
            if (response.Outcome == WriteOutcome.Unknown && entry.Lifetime.IsPermanent(Now))
            {
                response = await ConfirmPermanentAsync(entry).ConfigureAwait(StaysOnContext) ?? response;
            }
            else
            {
                for (var attempt = 2; response.Outcome == WriteOutcome.Unknown && attempt <= MaxAttempts; attempt++)
                {
                    response = await PutAsync(context, entry).ConfigureAwait(StaysOnContext);
                }
            }
        }
        catch (DynamoKvException error)
        {
            throw CreateUnknownOutcomeError(error);
        }

        if (response.Outcome != WriteOutcome.Applied)
        {
            throw CreateUnknownOutcomeError(response.Cause);
        }
    }

    // A late copy of a permanent value would outlast a removal's marker. The write is therefore repeated only if it has
    // arrived, and the repetition supersedes it. Returns null if it has not arrived.
    private async Task<WriteResponse?> ConfirmPermanentAsync(CacheEntry entry)
    {
        var read = await ReadAsync().ConfigureAwait(StaysOnContext);
        return read.Merged.Value is not null && read.Merged.Stamp == entry.Stamp
            ? await PutAsync(read.Result.Context, read.Merged).ConfigureAwait(StaysOnContext)
            : null;
    }

    private async Task<CacheRead> ReadAsync()
    {
        var result = await client.GetAsync(key, StrictRead, cancellationToken).ConfigureAwait(StaysOnContext);
        var now = Now;
        var siblings = result.Siblings.Select(sibling => CacheEntryFormat.Decode(sibling.Value));
        return new CacheRead(result, CacheEntry.Merge([.. siblings], now), now);
    }

    private Task<WriteResponse> PutAsync(KeyContext context, CacheEntry entry, string? ifMatch = null)
    {
        var options = new WriteOptions { SloppyQuorum = false, TimeToLive = entry.GetTimeToLive(Now, maxWriteDelay) };
        options = ifMatch is null ? options : options with { IfMatch = ifMatch };
        return client.PutAsync(context, CacheEntryFormat.Encode(entry), options, cancellationToken);
    }

    private readonly record struct CacheRead(GetResult Result, CacheEntry Merged, long Time)
    {
        public bool HasValue => Merged.GetValue(Time) is not null;

        // A permanent winner hides its siblings until the next set or removal supersedes them all.
        public bool HasExposableLosers => Result.Siblings.Count > 1 && !Merged.Lifetime.IsPermanent(Time);
    }
}
