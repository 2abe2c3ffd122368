using System.Runtime.CompilerServices;
using System.Threading.Channels;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>
/// Broadcasts a run's latest state to subscribers. Updates are not queued: a slow subscriber receives the latest state
/// together with the events it missed. Thread-safe.
/// </summary>
internal sealed class TickBroadcaster(ClusterEventLog log, Playback initial, TimeSpan interval, TimeProvider time)
{
    /// <summary>The maximum number of events in one tick. A subscriber that missed more must read the log.</summary>
    public const int MaxNewEntries = 5_000;

    private readonly Lock _gate = new();
    private readonly HashSet<Channel<bool>> _watchers = [];
    private volatile SessionTick _current = new(1, initial, log.Head, []);
    private bool _isClosed;

    public SessionTick Current => _current;

    public int WatcherCount
    {
        get
        {
            lock (_gate)
            {
                return _watchers.Count;
            }
        }
    }

    /// <summary>Publishes the latest snapshot and the new events. The caller must hold the log's lock.</summary>
    public void Publish(Playback playback)
    {
        var tick = new SessionTick(_current.Sequence + 1, playback, log.Head, EventsSince(_current, playback));
        lock (_gate)
        {
            _current = tick;
            foreach (var watcher in _watchers)
            {
                watcher.Writer.TryWrite(true);
            }
        }
    }

    public void Close()
    {
        lock (_gate)
        {
            _isClosed = true;
            foreach (var watcher in _watchers)
            {
                watcher.Writer.TryComplete();
            }
        }
    }

    /// <summary>Yields the current state and then each update, at most once per interval.</summary>
    public async IAsyncEnumerable<SessionTick> WatchAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        var signals = Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });
        var tick = Subscribe(signals) with { NewEntries = [] };
        try
        {
            while (true)
            {
                yield return tick;
                var yieldedAt = time.GetTimestamp();
                if (!await signals.Reader.WaitToReadAsync(cancellation))
                {
                    yield break;
                }

                await DelayAsync(interval - time.GetElapsedTime(yieldedAt), cancellation);
                signals.Reader.TryRead(out _);
                tick = WithMissedEvents(tick, _current);
            }
        }
        finally
        {
            Unsubscribe(signals);
        }
    }

    private Task DelayAsync(TimeSpan delay, CancellationToken cancellation) =>
        delay > TimeSpan.Zero ? Task.Delay(delay, time, cancellation) : Task.CompletedTask;

    private SessionTick WithMissedEvents(SessionTick seen, SessionTick newest) =>
        newest.Sequence == seen.Sequence + 1 ? newest : newest with { NewEntries = EventsSince(seen, newest.Playback) };

    private IReadOnlyList<LogEntry> EventsSince(SessionTick seen, Playback now)
    {
        var first = Math.Max(seen.Playback.LastEvent + 1, now.LastEvent - MaxNewEntries + 1);
        return log.Read(first, now.LastEvent - first + 1);
    }

    private SessionTick Subscribe(Channel<bool> signals)
    {
        lock (_gate)
        {
            _watchers.Add(signals);
            if (_isClosed)
            {
                signals.Writer.TryComplete();
            }

            return _current;
        }
    }

    private void Unsubscribe(Channel<bool> signals)
    {
        lock (_gate)
        {
            _watchers.Remove(signals);
        }
    }
}
