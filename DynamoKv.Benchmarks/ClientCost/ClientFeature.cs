using static DynamoKv.Benchmarks.ClientCost.SampleValues;

namespace DynamoKv.Benchmarks.ClientCost;

/// <summary>A feature of the client that the benchmark times.</summary>
/// <param name="Name">The name in the --features option.</param>
/// <param name="Description">The call and its reference, for the help.</param>
/// <param name="PrepareAsync">Prepares one caller.</param>
/// <param name="OnlyBytes">The only size of values that is measured, or null for both.</param>
internal sealed record ClientFeature(
    string Name, string Description, Func<FeatureCaller, Task<CallPair>> PrepareAsync, int? OnlyBytes = null)
{
    /// <summary>Reads are first, because writes leave background work.</summary>
    public static IReadOnlyList<ClientFeature> All { get; } =
    [
        new("get", "GetAsync of random bytes; a get with raw=true", caller => caller.GetAsync(caller.Values.Bytes)),
        new("get-document", "The same for a JSON document, which neither side parses",
            caller => caller.GetAsync(caller.Values.Document), LargeBytes),
        new("get-json", "GetAsync and ResolveJson; a get and the serializer", caller => caller.GetJsonAsync()),
        new("cache-get", "DynamoKvCache.GetAsync; a strict get", caller => caller.GetCachedAsync()),
        new("set-get", "SharedSet.GetAsync of an unchanged set; a get", caller => caller.GetSetAsync()),
        new("batch-get", "BatchAsync with 100 small or 5 large gets; a prepared batch",
            caller => caller.GetBatchAsync()),
        new("list", $"ListKeysAsync of {FeatureCaller.ListedKeys} keys; one page",
            caller => caller.ListAsync(), SmallBytes),
        new("put", "PutAsync of random bytes; a put with Prefer: return=minimal", caller => caller.PutAsync()),
        new("put-riak", "PutAsync of random bytes; a Riak put, which returns no body",
            caller => caller.PutBesideRiakAsync(caller.Values.Bytes), LargeBytes),
        new("put-document-riak", "The same for a JSON document",
            caller => caller.PutBesideRiakAsync(caller.Values.Document), LargeBytes),
        new("put-json", "PutJsonAsync; the serializer and a put", caller => caller.PutJsonAsync()),
        new("conditional-put", "PutAsync with IfMatch; a put with If-Match", caller => caller.PutConditionallyAsync()),
        new("update", "UpdateAsync of random bytes; a get and a put", caller => caller.UpdateAsync()),
        new("update-json", "UpdateAsync<T>; a get, the serializer and a put", caller => caller.UpdateJsonAsync()),
        new("cache-set", "DynamoKvCache.SetAsync; a strict get, put and get", caller => caller.SetCachedAsync()),
        new("counter-add", "SharedCounter.AddAsync; a get and a put", caller => caller.AddToCounterAsync()),
        new("set-add", "SharedSet.AddAsync; a get and a put", caller => caller.AddToSetAsync(isShared: false)),
        new("set-add-shared", "The same from two clients in turn, so that every call merges a change",
            caller => caller.AddToSetAsync(isShared: true)),
        new("batch-put", "BatchAsync with 100 small or 5 large puts; a prepared batch",
            caller => caller.PutBatchAsync()),
    ];
}
