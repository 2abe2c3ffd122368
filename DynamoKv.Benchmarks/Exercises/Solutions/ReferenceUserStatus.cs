using DynamoKv.Client;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Benchmarks.Exercises.Solutions;

/// <summary>Solves exercise 4. A Lamport clock orders the statuses, and the device keeps the newest one.</summary>
internal sealed class ReferenceUserStatus(Device device, string key) : IUserStatus
{
    private Stamped _newest = new(0, "", null);

    public async Task SetAsync(string status)
    {
        var context = await ReadAsync();
        _newest = new Stamped(_newest.Clock + 1, device.Name, status);
        await device.RepeatUntilAppliedAsync(() => device.Client.PutJsonAsync(context, _newest));
    }

    public async Task<string?> GetAsync()
    {
        await ReadAsync();
        return _newest.Text;
    }

    private static Stamped Newest(IReadOnlyList<Stamped> statuses) =>
        statuses.OrderBy(status => status.Clock).ThenBy(status => status.Writer, StringComparer.Ordinal).Last();

    private async Task<KeyContext> ReadAsync()
    {
        var read = await device.ReadAsync(key);
        _newest = Newest([_newest, read.ResolveJson<Stamped>(Newest) ?? _newest]);
        return read.Context;
    }

    private sealed record Stamped(int Clock, string Writer, string? Text);
}
