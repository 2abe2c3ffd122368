// Prepares the calls that the client benchmark compares.
using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using Microsoft.Extensions.Caching.Distributed;

namespace DynamoKv.Benchmarks.ClientCost;

/// <summary>A call through the client, and its requests through a bare HttpClient. Both throw on failure.</summary>
internal sealed record CallPair(Func<Task> Client, Func<Task> Reference);

/// <summary>One caller of one feature. Each method stores what the feature needs, and returns its calls.</summary>
/// <param name="otherClient">Stands for another process that changes the same key.</param>
/// <param name="key">The start of the keys of this caller, which no other caller uses.</param>
internal sealed class FeatureCaller(
    DynamoKvClient client, DynamoKvClient otherClient, BareClient bare, SampleValues values, string key)
{
    public const int ListedKeys = 500;

    // A replica that lags behind a blind write to the same key would add siblings.
    private const int BlindKeys = 8;

    private int _calls;

    public SampleValues Values => values;

    private string BareKey => key + "-bare";

    public async Task<CallPair> GetAsync(BinaryData value)
    {
        await StoreAsync(value);
        return new(
            async () => Require((await client.GetAsync(key)).Siblings is [var one] && one.Value.Length == value.Length),
            () => GetBareAsync(value));
    }

    public Task<CallPair> PutAsync() => Task.FromResult(new CallPair(
        () => RequireAppliedAsync(client.PutAsync(KeyContext.Blind(TakeKey(key)), values.Bytes)),
        () => bare.PutAsync(TakeKey(BareKey), values.Bytes)));

    public Task<CallPair> PutBesideRiakAsync(BinaryData value) => Task.FromResult(new CallPair(
        () => RequireAppliedAsync(client.PutAsync(KeyContext.Blind(TakeKey(key)), value)),
        () => bare.PutRiakAsync(TakeKey(BareKey), value)));

    public async Task<CallPair> PutConditionallyAsync()
    {
        var written = await client.PutAsync(KeyContext.Blind(key), values.Bytes);
        var reply = await bare.PutAsync(BareKey, values.Bytes);
        return new(
            async () => written = await RequireAppliedAsync(
                client.PutAsync(written.Context!, values.Bytes, new WriteOptions { IfMatch = written.ETag })),
            async () =>
            {
                Require(reply is { Context: not null, ETag: not null });
                reply = await bare.PutAsync(BareKey, values.Bytes, reply.Context, reply.ETag);
            });
    }

    public async Task<CallPair> UpdateAsync()
    {
        await StoreAsync(values.Bytes);
        return new(
            () => RequireAppliedAsync(client.UpdateAsync(key, stored => stored!, siblings => siblings[0])),
            RewriteBareAsync);
    }

    public async Task<CallPair> GetJsonAsync()
    {
        await StoreAsync(values.Document);
        return new(
            async () => RequireOrder((await client.GetAsync(key)).ResolveJson<SampleOrder>(siblings => siblings[0])),
            async () => RequireOrder(SampleOrder.Parse((await bare.GetAsync(BareKey)).Body)));

        void RequireOrder(SampleOrder? order) => Require(order?.Lines.Count == values.Order.Lines.Count);
    }

    public Task<CallPair> PutJsonAsync() => Task.FromResult(new CallPair(
        () => RequireAppliedAsync(client.PutJsonAsync(KeyContext.Blind(TakeKey(key)), values.Order)),
        () => bare.PutAsync(TakeKey(BareKey), values.Order.Serialize())));

    public async Task<CallPair> UpdateJsonAsync()
    {
        await StoreAsync(values.Document);
        return new(
            () => RequireAppliedAsync(client.UpdateAsync<SampleOrder>(key, SampleOrder.Revise, all => all[0])),
            async () =>
            {
                var read = await bare.GetAsync(BareKey);
                var revised = SampleOrder.Revise(SampleOrder.Parse(read.Body));
                await bare.PutAsync(BareKey, revised.Serialize(), read.Context);
            });
    }

    public async Task<CallPair> GetCachedAsync()
    {
        var cache = new DynamoKvCache(client);
        var set = await SetCachedAsync();
        await set.Client();
        return new(
            async () => Require((await cache.GetAsync(key))?.Length == values.Bytes.Length),
            () => GetBareAsync(values.Bytes, "&sloppy=false"));
    }

    // A set reads the key again after its write, to find concurrent sets and removals.
    public async Task<CallPair> SetCachedAsync()
    {
        var (cache, value) = (new DynamoKvCache(client), values.Bytes.ToArray());
        var lifetime = new DistributedCacheEntryOptions { SlidingExpiration = TimeSpan.FromDays(1) };
        await bare.PutAsync(BareKey, value);
        return new(
            () => cache.SetAsync(key, value, lifetime),
            async () =>
            {
                var read = await bare.GetAsync(BareKey, "&sloppy=false");
                await bare.PutAsync(BareKey, value, read.Context, query: "?sloppy=false&ttl_seconds=86400");
                await GetBareAsync(values.Bytes, "&sloppy=false");
            });
    }

    public async Task<CallPair> AddToCounterAsync()
    {
        await StoreAsync(values.Counter);
        return new(() => RequireAppliedAsync(new SharedCounter(client, key).AddAsync(1)), RewriteBareAsync);
    }

    public async Task<CallPair> GetSetAsync()
    {
        await StoreAsync(values.Set);
        return new(
            async () => Require((await new SharedSet(client, key).GetAsync()).Count == values.Elements.Count),
            () => GetBareAsync(values.Set));
    }

    // Adding an element again changes the stored value, but not its size.
    public async Task<CallPair> AddToSetAsync(bool isShared)
    {
        await StoreAsync(values.Set);
        return new(
            () =>
            {
                var set = new SharedSet(++_calls % 2 == 0 && isShared ? otherClient : client, key);
                return RequireAppliedAsync(set.AddAsync(values.Elements[_calls % values.Elements.Count]));
            },
            RewriteBareAsync);
    }

    public Task<CallPair> PutBatchAsync()
    {
        var puts = CreatePuts(values.BatchLength);
        var value = Convert.ToBase64String(values.Bytes.ToArray());
        var lines = FormatLines(
            puts.Select(put => $$"""{"op":"put","key":"{{put.Key}}-bare","value":"{{value}}","encoding":"base64"}"""));
        return Task.FromResult(new CallPair(() => RunBatchAsync(puts), () => RunBareBatchAsync(lines)));
    }

    public async Task<CallPair> GetBatchAsync()
    {
        var puts = CreatePuts(values.BatchLength);
        await RunBatchAsync(puts);
        BatchOperation[] gets = [.. puts.Select(put => new BatchOperation.Get(put.Key))];
        var lines = FormatLines(puts.Select(put => $$"""{"op":"get","key":"{{put.Key}}"}"""));
        return new(() => RunBatchAsync(gets), () => RunBareBatchAsync(lines));
    }

    public async Task<CallPair> ListAsync()
    {
        await RunBatchAsync(CreatePuts(ListedKeys));
        var (prefix, quoted) = (key + "-", Encoding.UTF8.GetBytes($"\"{key}-0"));
        return new(
            async () => Require(await client.ListKeysAsync(prefix).CountAsync() == ListedKeys),
            async () => Require(Count(await bare.ListAsync(prefix, 2 * ListedKeys), quoted) == ListedKeys));
    }

    private static int Count(BareReply reply, ReadOnlySpan<byte> text) => reply.Body.AsSpan().Count(text);

    private static byte[] FormatLines(IEnumerable<string> lines) =>
        Encoding.UTF8.GetBytes(string.Join('\n', lines) + '\n');

    private string TakeKey(string prefix) => $"{prefix}-{++_calls % BlindKeys}";

    private BatchOperation[] CreatePuts(int count) => [.. Enumerable.Range(0, count)
        .Select(index => new BatchOperation.Put(KeyContext.Blind($"{key}-{index:D4}"), values.Bytes))];

    private async Task StoreAsync(BinaryData value)
    {
        await RequireAppliedAsync(client.PutAsync(KeyContext.Blind(key), value));
        await RequireAppliedAsync(client.PutAsync(KeyContext.Blind(BareKey), value));
    }

    private async Task GetBareAsync(BinaryData expected, string query = "") =>
        Require((await bare.GetAsync(BareKey, query)).Body.Length == expected.Length);

    private async Task RewriteBareAsync()
    {
        var read = await bare.GetAsync(BareKey);
        await bare.PutAsync(BareKey, read.Body, read.Context);
    }

    private async Task RunBatchAsync(BatchOperation[] operations) => Require((await client.BatchAsync(operations))
        .All(result => result is { Read.Exists: true } or { Write.Outcome: WriteOutcome.Applied }));

    private async Task RunBareBatchAsync(byte[] lines) =>
        Require(Count(await bare.BatchAsync(lines), "\"status\":200"u8) == values.BatchLength);

    private async Task<WriteResponse> RequireAppliedAsync(Task<WriteResponse> write)
    {
        var response = await write;
        return response.Outcome == WriteOutcome.Applied
            ? response
            : throw new InvalidOperationException($"A write to '{key}' was not applied: {response}");
    }

    private void Require(bool isExpected)
    {
        if (!isExpected)
        {
            throw new InvalidOperationException($"A request for '{key}' failed or returned the wrong result.");
        }
    }
}
