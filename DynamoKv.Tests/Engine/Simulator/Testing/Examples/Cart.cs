using DynamoKv.Client;

namespace DynamoKv.Tests.Testing.Examples;

/// <summary>A cart that only grows, so the union of its siblings contains every item.</summary>
public sealed class Cart(IDynamoKvClient client)
{
    /// <summary>Returns true if the item was stored, or false if the caller must try again.</summary>
    public async Task<bool> AddAsync(string item)
    {
        try
        {
            WriteResponse response = await client.UpdateAsync<string[]>(
                "cart", change: items => Union([items ?? [], [item]]), merge: Union);
            return response.Outcome == WriteOutcome.Applied;
        }
        catch (DynamoKvException)
        {
            return false;
        }
    }

    public async Task<string[]> ItemsAsync() => (await client.GetAsync("cart")).ResolveJson<string[]>(Union) ?? [];

    private static string[] Union(IReadOnlyList<string[]> siblings) =>
        [.. siblings.SelectMany(items => items).Distinct().Order(StringComparer.Ordinal)];
}
