using DynamoKv.Client;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Benchmarks.Exercises.Solutions;

/// <summary>Solves exercise 2 with an observed-remove set, in which each addition has a unique tag.</summary>
internal sealed class ReferenceEditableCart(Device device, string key) : IEditableCart
{
    // A read can be stale, so the device remembers every addition and removal that it has made or seen.
    private readonly HashSet<Entry> _known = [];
    private int _additions;

    private IEnumerable<Entry> Live =>
        _known.Where(entry => !entry.IsRemoval && !_known.Contains(entry with { IsRemoval = true }));

    public Task AddAsync(string item) => WriteAsync([new Entry(item, $"{device.Name}-{++_additions}", false)]);

    public Task RemoveAsync(string item) =>
        WriteAsync([.. Live.Where(entry => entry.Item == item).Select(entry => entry with { IsRemoval = true })]);

    public async Task<IEnumerable<string>> GetItemsAsync()
    {
        await ReadAsync();
        return [.. Live.Select(entry => entry.Item).Distinct()];
    }

    private Task WriteAsync(Entry[] entries)
    {
        _known.UnionWith(entries);
        return device.RepeatUntilAppliedAsync(async () => await device.Client.PutJsonAsync(await ReadAsync(), _known));
    }

    private async Task<KeyContext> ReadAsync()
    {
        var read = await device.ReadAsync(key);
        _known.UnionWith(read.ResolveJson<Entry[]>(siblings => [.. siblings.SelectMany(entries => entries)]) ?? []);
        return read.Context;
    }

    private sealed record Entry(string Item, string Tag, bool IsRemoval);
}
