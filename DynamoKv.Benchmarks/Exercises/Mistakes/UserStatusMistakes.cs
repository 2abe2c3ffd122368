using DynamoKv.Client;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Benchmarks.Exercises.Mistakes;

/// <summary>Wrong solutions to exercise 4.</summary>
internal static class UserStatusMistakes
{
    internal sealed record Stamped(long Stamp, string Text);

    /// <summary>Stores a stamped status and remembers its own last write. Each mistake uses them differently.</summary>
    internal abstract class Status(Device device, string key, int? readQuorum = null, int? writeQuorum = null)
        : IUserStatus
    {
        private readonly GetOptions _readOptions = new() { ReadQuorum = readQuorum };

        protected Device Device => device;

        protected Stamped? Written { get; private set; }

        public async Task SetAsync(string status)
        {
            var read = await device.ReadAsync(key, _readOptions);
            Written = new Stamped(NextStamp(Newest(Written, read.ResolveJson<Stamped>(Newest))), status);
            await device.RepeatUntilAppliedAsync(() =>
                device.Client.PutJsonAsync(read.Context, Written, new WriteOptions { WriteQuorum = writeQuorum }));
        }

        public async Task<string?> GetAsync() =>
            Choose((await device.ReadAsync(key, _readOptions)).ResolveJson<Stamped>(Newest))?.Text;

        protected static Stamped Newest(params IReadOnlyList<Stamped?> statuses) =>
            statuses.MaxBy(status => status?.Stamp)!;

        protected virtual long NextStamp(Stamped? newest) => (newest?.Stamp ?? 0) + 1;

        protected virtual Stamped? Choose(Stamped? stored) => stored;
    }

    /// <summary>Reads its own writes, but is unavailable when a replica is down.</summary>
    internal sealed class ReadsAllReplicas(Device device, string key) : Status(device, key, readQuorum: 3);

    internal sealed class UsesMajorityQuorums(Device device, string key)
        : Status(device, key, readQuorum: 2, writeQuorum: 2);

    internal sealed class AlwaysPrefersItsOwnWrite(Device device, string key) : Status(device, key)
    {
        protected override Stamped? Choose(Stamped? stored) => Written ?? stored;
    }

    internal sealed class UsesItsOwnWriteOnlyIfKeyIsMissing(Device device, string key) : Status(device, key)
    {
        protected override Stamped? Choose(Stamped? stored) => stored ?? Written;
    }

    internal sealed class TrustsDeviceClocks(Device device, string key) : Status(device, key)
    {
        protected override long NextStamp(Stamped? newest) => Device.Time.GetUtcNow().UtcTicks;

        protected override Stamped? Choose(Stamped? stored) => Newest(Written, stored);
    }
}
