using System.Diagnostics;

namespace DynamoKv.Benchmarks.Serving.Soak;

/// <summary>Creates sessions that have a TTL, reads live ones, and checks that expired ones are gone.</summary>
internal sealed class SessionWorkload(SoakClient client) : SoakWorkload(client, stepsPerSecond: 15)
{
    private static readonly int[] ValueLengths = [200, 500, 1_000, 5_000];
    private static readonly TimeSpan Ttl = TimeSpan.FromSeconds(20);

    // Allows for the difference between the nodes' wall clock and this process's monotonic clock.
    private static readonly TimeSpan ClockMargin = TimeSpan.FromSeconds(1);

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly Queue<(string Key, TimeSpan LiveUntil, TimeSpan GoneAt)> _sessions = new();
    private long _created;

    protected override async Task StepAsync()
    {
        var (key, sentAt) = (Client.GetKey(_created++), _clock.Elapsed);
        await Client.PutAsync(key, ValueLengths, ttl: Ttl);
        _sessions.Enqueue((key, sentAt + Ttl - ClockMargin, _clock.Elapsed + Ttl + ClockMargin));
        var session = _sessions.ElementAt(Client.Random.NextInt32(_sessions.Count));
        await Client.ReadAsync(session.Key, mayHaveExpired: () => _clock.Elapsed > session.LiveUntil);
        await CheckExpiredAsync();
    }

    protected override async Task FinishAsync()
    {
        while (_sessions.Count > 0)
        {
            await Task.Delay(ClockMargin);
            await CheckExpiredAsync();
        }
    }

    private async Task CheckExpiredAsync()
    {
        while (_sessions.TryPeek(out var oldest) && _clock.Elapsed > oldest.GoneAt)
        {
            Client.Ledger.Forget(_sessions.Dequeue().Key);
            await Client.ReadAsync(oldest.Key);
        }
    }
}
