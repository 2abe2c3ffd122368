using System.Diagnostics.CodeAnalysis;
using DynamoKv.Web.Hosting.ScenarioNodes;

namespace DynamoKv.Web.RealRuns.Workloads;

/// <summary>
/// A queue whose one reader can wait for a fraction of a millisecond. Timers fire up to several milliseconds late,
/// which is as long as a request takes and would count as latency.
/// </summary>
internal sealed class PreciseInbox<T>
{
    // Bounds the time in which the reader notices a cancellation.
    private const int MaxWaitMilliseconds = 50;

    // A short sleep cannot be interrupted, so this bounds the delay of an item that arrives in the meantime.
    private const int MaxSleepMicroseconds = 150;

    private readonly Queue<T> _items = new();

    public void Add(T item)
    {
        lock (_items)
        {
            _items.Enqueue(item);
            Monitor.Pulse(_items);
        }
    }

    public bool TryTake([MaybeNullWhen(false)] out T item)
    {
        lock (_items)
        {
            return _items.TryDequeue(out item);
        }
    }

    /// <summary>Waits until an item is available or the time has passed. May return early.</summary>
    public void Wait(TimeSpan limit)
    {
        lock (_items)
        {
            if (_items.Count > 0)
            {
                return;
            }

            if (limit.TotalMilliseconds >= 1)
            {
                Monitor.Wait(_items, (int)Math.Min(limit.TotalMilliseconds, MaxWaitMilliseconds));
                return;
            }
        }

        PreciseWait.Block(TimeSpan.FromMicroseconds(Math.Min(limit.TotalMicroseconds, MaxSleepMicroseconds)));
    }
}
