using DynamoKv.Client;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Exercises;

/// <summary>Exercise 4: reading your own writes with R = 1.</summary>
/// <remarks>
/// A user sets a status message from several devices. GetAsync must never return a status older than the last one that
/// this device set. Once the faults have ended, it must also return a status that another device set later. The cluster
/// uses R = W = 1, and both methods must keep working while two of the three replicas are down.
/// </remarks>
internal sealed class UserStatus(Device device, string key) : IUserStatus
{
    public async Task SetAsync(string status)
    {
        await device.RepeatUntilAppliedAsync(async () =>
            await device.Client.PutAsync((await device.ReadAsync(key)).Context, status));

        // This should be plenty of time for the write to reach the other replicas.
        await device.DelayAsync(TimeSpan.FromMilliseconds(200));
    }

    public async Task<string?> GetAsync() =>
        (await device.ReadAsync(key)).Siblings.MaxBy(sibling => sibling.WrittenAt)?.Value.ToString();
}
