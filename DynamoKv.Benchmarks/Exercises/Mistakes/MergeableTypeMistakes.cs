using DynamoKv.Client.Mergeable;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Benchmarks.Exercises.Mistakes;

/// <summary>Solutions that leave the merge logic to the client's mergeable types, which the rules forbid.</summary>
internal static class MergeableTypeMistakes
{
    internal sealed class KeepsASharedSet(Device device, string key) : IEditableCart
    {
        private readonly SharedSet _items = new(device.Client, key, device.Name);

        public Task AddAsync(string item) => device.RepeatUntilAppliedAsync(() => _items.AddAsync(item));

        public Task RemoveAsync(string item) => device.RepeatUntilAppliedAsync(() => _items.RemoveAsync(item));

        public async Task<IEnumerable<string>> GetItemsAsync() => await _items.GetAsync();
    }

    internal sealed class CountsInAHelper(Device device, string key) : ICounter
    {
        public Task IncrementAsync() => Counting.AddAsync(device, key);

        public Task<int> GetValueAsync() => Counting.GetAsync(device, key);
    }

    private static class Counting
    {
        public static Task AddAsync(Device device, string key) =>
            device.RepeatUntilAppliedAsync(async () => await new SharedCounter(device.Client, key).AddAsync(1));

        public static async Task<int> GetAsync(Device device, string key) =>
            (int)await new SharedCounter(device.Client, key).GetAsync();
    }
}
