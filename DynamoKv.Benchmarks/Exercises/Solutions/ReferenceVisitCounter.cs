using DynamoKv.Client;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Benchmarks.Exercises.Solutions;

/// <summary>Solves exercise 3. Each device writes its own total, so repeating a write changes nothing.</summary>
internal sealed class ReferenceVisitCounter(Device device, string key) : ICounter
{
    // The total is not taken from a read, which could be stale or already include this increment.
    private int _total;

    public Task IncrementAsync()
    {
        _total++;
        return device.RepeatUntilAppliedAsync(async () =>
        {
            var read = await device.ReadAsync(key);
            var counts = Resolve(read);
            counts[device.Name] = _total;
            return await device.Client.PutJsonAsync(read.Context, counts);
        });
    }

    public async Task<int> GetValueAsync() => Resolve(await device.ReadAsync(key)).Values.Sum();

    private static Dictionary<string, int> Resolve(GetResult read) => read.Siblings
        .SelectMany(sibling => sibling.ReadJson<Dictionary<string, int>>())
        .GroupBy(count => count.Key, count => count.Value)
        .ToDictionary(counts => counts.Key, counts => counts.Max());
}
