using DynamoKv.Client;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Benchmarks.Exercises.Solutions;

/// <summary>Solves exercise 1. The union of the siblings keeps every item, and adding is idempotent.</summary>
internal sealed class ReferenceGrowingCart(Device device, string key) : ICart
{
    public Task AddAsync(string item) => device.RepeatUntilAppliedAsync(async () =>
    {
        var read = await device.ReadAsync(key);
        return await device.Client.PutJsonAsync(read.Context, Resolve(read).Union([item]));
    });

    public async Task<IEnumerable<string>> GetItemsAsync() => Resolve(await device.ReadAsync(key));

    private static IEnumerable<string> Resolve(GetResult read) =>
        read.Siblings.SelectMany(sibling => sibling.ReadJson<string[]>()).Distinct();
}
