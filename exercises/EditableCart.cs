using DynamoKv.Client;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Exercises;

/// <summary>Exercise 2: a cart whose removed items stay removed.</summary>
/// <remarks>
/// The cart must still lose nothing. RemoveAsync must undo, for good, every addition of the item that this device has
/// made or has shown in GetItemsAsync. Any device can add a removed item again. The cluster uses R = W = 1, so reads
/// can be stale.
/// </remarks>
internal sealed class EditableCart(Device device, string key) : IEditableCart
{
    public Task AddAsync(string item) => ChangeAsync(items => items.Union([item]));

    public Task RemoveAsync(string item) => ChangeAsync(items => items.Except([item]));

    public async Task<IEnumerable<string>> GetItemsAsync() => Resolve(await device.ReadAsync(key));

    // The union of all versions loses nothing.
    private static string[] Resolve(GetResult read) =>
        read.ResolveJson<string[]>(carts => [.. carts.SelectMany(cart => cart).Distinct()]) ?? [];

    private Task ChangeAsync(Func<string[], IEnumerable<string>> change) => device.RepeatUntilAppliedAsync(async () =>
    {
        var read = await device.ReadAsync(key);
        return await device.Client.PutJsonAsync(read.Context, change(Resolve(read)));
    });
}
