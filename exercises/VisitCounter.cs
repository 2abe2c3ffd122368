using DynamoKv.Client;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Exercises;

/// <summary>Exercise 3: a counter that survives retries.</summary>
/// <remarks>
/// Several devices increment one counter at the same time. Once the faults have ended, the counter must equal the
/// number of calls to IncrementAsync. The cluster uses R = W = 1, so reads can be stale.
/// </remarks>
internal sealed class VisitCounter(Device device, string key) : ICounter
{
    // Each device has its own count, so concurrent increments do not overwrite each other.
    public Task IncrementAsync() => device.RepeatUntilAppliedAsync(async () =>
    {
        var read = await device.ReadAsync(key);
        var counts = Resolve(read);
        counts[device.Name] = counts.GetValueOrDefault(device.Name) + 1;
        return await device.Client.PutJsonAsync(read.Context, counts);
    });

    public async Task<int> GetValueAsync() => Resolve(await device.ReadAsync(key)).Values.Sum();

    private static Dictionary<string, int> Resolve(GetResult read) => read.Siblings
        .SelectMany(sibling => sibling.ReadJson<Dictionary<string, int>>())
        .GroupBy(count => count.Key, count => count.Value)
        .ToDictionary(counts => counts.Key, counts => counts.Max());
}
