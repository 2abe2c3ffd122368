using DynamoKv.Client;

namespace Shopping.Tests;

/// <summary>A store with a bug. It merges siblings by union, so a stale sibling brings back a removed item.</summary>
internal sealed class UnionStore(IDynamoKvClient client) : IListStore
{
    private const string Key = "lists/home";

    public async Task<IReadOnlySet<string>> GetAsync() =>
        ((await client.GetAsync(Key)).ResolveJson<string[]>(Union) ?? []).ToHashSet();

    public Task<WriteResponse> AddAsync(string item) =>
        client.UpdateAsync<string[]>(Key, items => Union([items ?? [], [item]]), Union);

    public Task<WriteResponse> RemoveAsync(string item) =>
        client.UpdateAsync<string[]>(Key, items => [.. (items ?? []).Except([item])], Union);

    public Task<WriteResponse> FlushAsync() => Task.FromResult(new WriteResponse(WriteOutcome.Applied));

    private static string[] Union(IReadOnlyList<string[]> siblings) =>
        [.. siblings.SelectMany(items => items).Distinct().Order(StringComparer.Ordinal)];
}
