using DynamoKv.Client;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Exercises;

/// <summary>Exercise 1: a cart that loses nothing.</summary>
/// <remarks>
/// Several devices add items to one cart at the same time. After AddAsync returns, the item must be in the cart for
/// good: every device must find it there once the faults have ended.
/// </remarks>
internal sealed class GrowingCart(Device device, string key) : ICart
{
    public Task AddAsync(string item) => device.RepeatUntilAppliedAsync(async () =>
    {
        var read = await device.ReadAsync(key);
        return await device.Client.PutJsonAsync(read.Context, Resolve(read).Append(item).Distinct());
    });

    public async Task<IEnumerable<string>> GetItemsAsync() => Resolve(await device.ReadAsync(key));

    // If the key has several versions, the newest one should be the most complete.
    private static string[] Resolve(GetResult read) =>
        read.Siblings.MaxBy(sibling => sibling.WrittenAt)?.ReadJson<string[]>() ?? [];
}
