using DynamoKv.Client;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Benchmarks.Exercises.Mistakes;

/// <summary>Wrong solutions to exercise 3.</summary>
internal static class VisitCounterMistakes
{
    /// <summary>A counter that stores named counts, merges each by its maximum, and adds them up.</summary>
    internal abstract class Counter(Device device, string key) : ICounter
    {
        protected Device Device => device;

        public abstract Task IncrementAsync();

        public async Task<int> GetValueAsync() => Resolve(await device.ReadAsync(key)).Values.Sum();

        protected virtual int Merge(IEnumerable<int> counts) => counts.Max();

        protected async Task<WriteResponse> TryChangeAsync(string name, Func<int, int> change)
        {
            var read = await device.ReadAsync(key);
            var counts = Resolve(read);
            counts[name] = change(counts.GetValueOrDefault(name));
            return await device.Client.PutJsonAsync(read.Context, counts);
        }

        private Dictionary<string, int> Resolve(GetResult read) => read.Siblings
            .SelectMany(sibling => sibling.ReadJson<Dictionary<string, int>>())
            .GroupBy(count => count.Key, count => count.Value)
            .ToDictionary(counts => counts.Key, Merge);
    }

    internal sealed class NeverRetries(Device device, string key) : Counter(device, key)
    {
        private int _total;

        public override Task IncrementAsync() => TryChangeAsync(Device.Name, _ => ++_total);
    }

    internal sealed class CreatesAnIdForEachAttempt(Device device, string key) : Counter(device, key)
    {
        private int _attempts;

        public override Task IncrementAsync() =>
            Device.RepeatUntilAppliedAsync(() => TryChangeAsync($"{Device.Name}-{++_attempts}", _ => 1));
    }

    internal sealed class TakesItsTotalFromARead(Device device, string key) : Counter(device, key)
    {
        public override Task IncrementAsync()
        {
            int? target = null;
            return Device.RepeatUntilAppliedAsync(() => TryChangeAsync(Device.Name, count => target ??= count + 1));
        }
    }

    internal sealed class AddsUpSiblings(Device device, string key) : Counter(device, key)
    {
        private int _total;

        public override Task IncrementAsync()
        {
            _total++;
            return Device.RepeatUntilAppliedAsync(() => TryChangeAsync(Device.Name, _ => _total));
        }

        protected override int Merge(IEnumerable<int> counts) => counts.Sum();
    }
}
