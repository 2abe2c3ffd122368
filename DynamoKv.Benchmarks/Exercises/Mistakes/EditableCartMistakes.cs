using DynamoKv.Client;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Benchmarks.Exercises.Mistakes;

/// <summary>Wrong solutions to exercise 2.</summary>
internal static class EditableCartMistakes
{
    internal sealed record Change(string Item, long Stamp, bool IsRemoval);

    /// <summary>A cart that stores the union of all changes. The mistakes differ in how they interpret them.</summary>
    internal abstract class Cart(Device device, string key) : IEditableCart
    {
        protected Device Device => device;

        public Task AddAsync(string item) => WriteAsync(item, isRemoval: false);

        public Task RemoveAsync(string item) => WriteAsync(item, isRemoval: true);

        public async Task<IEnumerable<string>> GetItemsAsync() => Resolve(await device.ReadAsync(key))
            .GroupBy(change => change.Item).Where(IsPresent).Select(changes => changes.Key);

        protected abstract IEnumerable<Change> Record(string item, bool isRemoval, Change[] earlier);

        protected virtual bool IsPresent(IEnumerable<Change> changes) =>
            !changes.MaxBy(change => change.Stamp)!.IsRemoval;

        private static Change[] Resolve(GetResult read) =>
            read.ResolveJson<Change[]>(siblings => [.. siblings.SelectMany(changes => changes).Distinct()]) ?? [];

        private Task WriteAsync(string item, bool isRemoval) => device.RepeatUntilAppliedAsync(async () =>
        {
            var read = await device.ReadAsync(key);
            var stored = Resolve(read);
            var added = Record(item, isRemoval, [.. stored.Where(change => change.Item == item)]);
            return await device.Client.PutJsonAsync(read.Context, stored.Union(added));
        });
    }

    internal sealed class RemovesForever(Device device, string key) : Cart(device, key)
    {
        protected override IEnumerable<Change> Record(string item, bool isRemoval, Change[] earlier) =>
            [new(item, isRemoval ? 1 : 0, isRemoval)];
    }

    internal sealed class TrustsDeviceClocks(Device device, string key) : Cart(device, key)
    {
        protected override IEnumerable<Change> Record(string item, bool isRemoval, Change[] earlier) =>
            [new(item, Device.Time.GetUtcNow().UtcTicks, isRemoval)];
    }

    internal sealed class CountsAdditionsAndRemovals(Device device, string key) : Cart(device, key)
    {
        protected override IEnumerable<Change> Record(string item, bool isRemoval, Change[] earlier) =>
            [new(item, Device.Random.NextInt64(), isRemoval)];

        protected override bool IsPresent(IEnumerable<Change> changes) =>
            changes.Sum(change => change.IsRemoval ? -1 : 1) > 0;
    }

    internal sealed class RemovesOnlyTagsInLatestRead(Device device, string key) : Cart(device, key)
    {
        protected override IEnumerable<Change> Record(string item, bool isRemoval, Change[] earlier) => isRemoval
            ? earlier.Select(change => change with { IsRemoval = true })
            : [new(item, Device.Random.NextInt64(), false)];

        protected override bool IsPresent(IEnumerable<Change> changes) =>
            changes.GroupBy(change => change.Stamp).Any(tag => !tag.Any(change => change.IsRemoval));
    }
}
