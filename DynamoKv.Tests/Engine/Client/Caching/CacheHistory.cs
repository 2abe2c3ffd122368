// Records the calls to one cache key, and checks each get against the cache's rules.
using DynamoKv.Client;
using DynamoKv.Engine.Testing;
using DynamoKv.Tests.Client.Mergeable;
using Microsoft.Extensions.Caching.Distributed;

namespace DynamoKv.Tests.Client.Caching;

internal enum CacheCallKind
{
    Get,
    Refresh,
    Set,
    Remove,
    SetIfExists,
}

/// <summary>One call. The steps order events that have the same simulated time.</summary>
internal sealed class RecordedCacheCall(CacheCallKind kind, int startStep, TimeSpan startTime)
{
    public CacheCallKind Kind => kind;

    public int StartStep => startStep;

    public TimeSpan StartTime => startTime;

    /// <summary>Null if the call has not returned, or has thrown.</summary>
    public int? EndStep { get; set; }

    public TimeSpan EndTime { get; set; } = TimeSpan.FromDays(1);

    public int? FirstReadEndStep { get; set; }

    public int? FirstWriteStep { get; set; }

    public bool HasFailedWrite { get; set; }

    public string? Value { get; set; }

    public DistributedCacheEntryOptions Options { get; set; } = new();

    /// <summary>What SetIfExistsAsync returned.</summary>
    public bool? HasFound { get; set; }

    /// <summary>True if the call may have stored its value.</summary>
    public bool IsSet => kind == CacheCallKind.Set || (kind == CacheCallKind.SetIfExists && HasFound != false);

    public bool Precedes(RecordedCacheCall other) => EndStep < other.StartStep;
}

/// <summary>Runs calls on one key, and knows nothing about the stored format.</summary>
internal sealed class CacheHistory(SimulatedWorld world)
{
    public static readonly TimeSpan MaxWriteDelay = TimeSpan.FromMinutes(2);

    private const string CacheKey = "session";

    private readonly List<RecordedCacheCall> _calls = [];
    private int _step;

    public IReadOnlyList<RecordedCacheCall> Calls => _calls;

    /// <summary>Makes a call, and records a <see cref="DynamoKvException"/> as a call that never returned.</summary>
    public async Task<RecordedCacheCall> CallAsync(
        IDynamoKvClient client, CacheCallKind kind, DistributedCacheEntryOptions? options = null)
    {
        var call = new RecordedCacheCall(kind, ++_step, world.Elapsed) { Options = options ?? new() };
        _calls.Add(call);
        var cache = new DynamoKvCache(new Observer(client, call, this), world.Time, new() { MaxWriteDelay = MaxWriteDelay });
        try
        {
            await (kind switch
            {
                CacheCallKind.Set => cache.SetAsync(
                    CacheKey, Encoding.UTF8.GetBytes(call.Value = $"v{call.StartStep}"), call.Options),
                CacheCallKind.SetIfExists => SetIfExistsAsync(),
                CacheCallKind.Remove => cache.RemoveAsync(CacheKey),
                CacheCallKind.Refresh => cache.RefreshAsync(CacheKey),
                CacheCallKind.Get or _ => GetAsync(),
            });
            call.EndStep = ++_step;
        }
        catch (DynamoKvException)
        {
            // The checks allow this call to take effect at any time.
        }

        call.EndTime = world.Elapsed;
        world.Note($"{kind} {call.Value} from step {call.StartStep} {(call.EndStep is null ? "threw" : "returned")}.");
        return call;

        async Task SetIfExistsAsync() => call.HasFound = await cache.SetIfExistsAsync(
            CacheKey, Encoding.UTF8.GetBytes(call.Value = $"v{call.StartStep}"), call.Options);

        async Task GetAsync() =>
            call.Value = await cache.GetAsync(CacheKey) is { } bytes ? Encoding.UTF8.GetString(bytes) : null;
    }

    public void AssertRules()
    {
        foreach (var get in _calls.Where(call => call is { Kind: CacheCallKind.Get, EndStep: not null }))
        {
            if (get.Value is null)
            {
                AssertAbsenceIsExplained(get);
            }
            else
            {
                AssertIsCurrent(get, _calls.Single(call => call.IsSet && call.Value == get.Value));
            }
        }
    }

    private void AssertIsCurrent(RecordedCacheCall get, RecordedCacheCall set)
    {
        var earlier = _calls.Where(call => (call.IsSet || call.Kind == CacheCallKind.Remove) && call.Precedes(get));
        Assert.False(earlier.Any(set.Precedes), $"A get returned {set.Value} after it was replaced or removed.");
        Assert.False(
            set.EndStep is not null
            && earlier.Any(call => call.Kind == CacheCallKind.Remove && set.FirstReadEndStep < call.FirstWriteStep),
            $"A get returned {set.Value}, although a concurrent removal had returned.");
        Assert.False(
            get.StartTime >= set.StartTime + set.Options.AbsoluteExpirationRelativeToNow,
            $"{set.Value} outlived its absolute expiration.");
        var lastAccess = _calls.Where(call => call != get && call.StartStep < get.EndStep).Max(call => call.EndTime);
        Assert.False(get.StartTime > lastAccess + (set.Options.SlidingExpiration * 1.1), $"{set.Value} outlived its window.");
    }

    private void AssertAbsenceIsExplained(RecordedCacheCall get)
    {
        var sets = _calls.FindAll(call => call.IsSet && call.Precedes(get));
        var current = _calls.Where(call => call.StartStep < get.EndStep && !sets.Exists(call.Precedes));
        Assert.True(
            sets.Count == 0 || current.Any(call => call.Kind == CacheCallKind.Remove
                || (call.IsSet && get.EndTime >= GetEarliestExpiry(call, get))),
            "A get returned nothing, although the value was neither removed nor expired.");
    }

    // A refresh counts only if the set was certainly the current value, and no refresh has failed.
    private TimeSpan? GetEarliestExpiry(RecordedCacheCall set, RecordedCacheCall get)
    {
        var expiry = set.StartTime + set.Options.SlidingExpiration;
        if (!_calls.Exists(call => call.HasFailedWrite || (call != set && call.Kind >= CacheCallKind.Set)))
        {
            foreach (var access in _calls.Where(call => set.Precedes(call) && call.Precedes(get)))
            {
                expiry = access.EndTime < expiry ? access.StartTime + set.Options.SlidingExpiration : expiry;
            }
        }

        return new[] { expiry, set.StartTime + set.Options.AbsoluteExpirationRelativeToNow }.Min();
    }

    private sealed class Observer(IDynamoKvClient inner, RecordedCacheCall call, CacheHistory history)
        : ForwardingClient(inner)
    {
        public override async Task<GetResult> GetAsync(string key, GetOptions? options, CancellationToken cancellationToken)
        {
            var hadFailed = call.HasFailedWrite;
            call.HasFailedWrite |= call.FirstWriteStep is not null; // A refresh reads again before it retries.
            var read = await base.GetAsync(key, options, cancellationToken);
            call.HasFailedWrite = hadFailed;
            call.FirstReadEndStep ??= ++history._step;
            return read;
        }

        public override async Task<WriteResponse> PutAsync(
            KeyContext context, BinaryData value, WriteOptions? options, CancellationToken cancellationToken)
        {
            call.FirstWriteStep ??= ++history._step;
            call.HasFailedWrite = true;
            var response = await base.PutAsync(context, value, options, cancellationToken);
            call.HasFailedWrite = response.Outcome == WriteOutcome.Unknown;
            return response;
        }
    }
}
