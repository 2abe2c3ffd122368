using System.Runtime.CompilerServices;
using DynamoKv.Client;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Benchmarks.Exercises.Mistakes;

/// <summary>Wrong solutions to exercise 1.</summary>
internal static class GrowingCartMistakes
{
    private static string[] Parse(StoredSibling sibling) => sibling.ReadJson<string[]>();

    /// <summary>The working parts of a cart. Each mistake replaces one of them.</summary>
    internal abstract class Cart(Device device, string key) : ICart
    {
        protected Device Device => device;

        public virtual Task AddAsync(string item) => device.RepeatUntilAppliedAsync(() => TryAddAsync(item));

        public async Task<IEnumerable<string>> GetItemsAsync() => Resolve(await device.ReadAsync(key));

        protected async Task<WriteResponse> TryAddAsync(string item)
        {
            var read = await device.ReadAsync(key);
            return await WriteAsync(read, Resolve(read).Union([item]));
        }

        protected virtual IEnumerable<string> Resolve(GetResult read) => read.Siblings.SelectMany(Parse).Distinct();

        protected virtual Task<WriteResponse> WriteAsync(GetResult read, IEnumerable<string> items) =>
            device.Client.PutJsonAsync(read.Context, items);
    }

    internal sealed class WritesWithoutContext(Device device, string key) : Cart(device, key)
    {
        protected override Task<WriteResponse> WriteAsync(GetResult read, IEnumerable<string> items) =>
            Device.Client.PutJsonAsync(KeyContext.Blind(read.Context.Key), items);
    }

    internal sealed class TreatsUnknownAsApplied(Device device, string key) : Cart(device, key)
    {
        public override Task AddAsync(string item) => Device.RepeatUntilAppliedAsync(
            async () => await TryAddAsync(item) with { Outcome = WriteOutcome.Applied });
    }

    internal sealed class TrustsConditionalWrites(Device device, string key) : Cart(device, key)
    {
        protected override IEnumerable<string> Resolve(GetResult read) => read.Exists ? Parse(read.Siblings[0]) : [];

        protected override Task<WriteResponse> WriteAsync(GetResult read, IEnumerable<string> items) =>
            Device.Client.PutJsonAsync(
                read.Context, items, read.Exists ? new() { IfMatch = read.ETag } : new() { IfAbsent = true });
    }

    internal sealed class DoesNothing(Device device, string key) : Cart(device, key)
    {
        public override Task AddAsync(string item) => Task.CompletedTask;
    }

    /// <summary>Keeps the items in a static field, separately for each run and key, and never stores them.</summary>
    internal sealed class SharesStaticMemory(Device device, string key) : ICart
    {
        private static readonly ConditionalWeakTable<Random, List<(string Key, string Item)>> Runs = [];

        public Task AddAsync(string item)
        {
            Runs.GetOrCreateValue(device.Random).Add((key, item));
            return Task.CompletedTask;
        }

        public Task<IEnumerable<string>> GetItemsAsync() => Task.FromResult(
            Runs.GetOrCreateValue(device.Random).Where(entry => entry.Key == key).Select(entry => entry.Item));
    }
}
