using System.Runtime.CompilerServices;

namespace DynamoKv.Web.UI.Shared.Caching;

/// <summary>
/// The server's cache of results that several viewers of a run need. It evicts the least recently used results, and
/// concurrent requests for a missing result compute it once. It never keeps a run alive. Thread-safe.
/// </summary>
/// <param name="maxBytes">The limit on the sum of the results' estimated sizes.</param>
public sealed class ResultCache(int maxItems, long maxBytes)
{
    public const int DefaultMaxItems = 4_096;
    public const long DefaultMaxBytes = 48 * 1024 * 1024;

    private readonly Lock _gate = new();

    // Results can refer to their run. Only this table holds them strongly, so they are collected with the run.
    private readonly ConditionalWeakTable<object, Dictionary<EntryKey, Entry>> _entriesByRun = [];
    private readonly LinkedList<Usage> _usages = []; // The least recently used comes first.
    private long _bytes;
    private long _misses;

    /// <summary>The number of results, their estimated size, and the number of computations so far.</summary>
    internal (int Items, long Bytes, long Misses) Statistics
    {
        get
        {
            lock (_gate)
            {
                return (_usages.Count, _bytes, _misses);
            }
        }
    }

    /// <summary>Returns the result of type <typeparamref name="T"/> for the inputs. Failures are not cached.</summary>
    /// <param name="run">The run's instance. A fork, or a later run with the same name, is another instance.</param>
    /// <param name="inputs">Everything else that the result depends on, usually as a tuple.</param>
    internal T Get<T>(object run, object inputs, Func<T> compute, Func<T, long> estimateBytes)
    {
        var entry = FindOrAdd(run, new EntryKey(inputs.GetHashCode(), typeof(T), inputs));
        lock (entry.Gate)
        {
            if (entry.Result is null)
            {
                entry.Result = new StrongBox<T>(compute());
                Charge(entry, estimateBytes(((StrongBox<T>)entry.Result).Value!));
            }

            return ((StrongBox<T>)entry.Result).Value!;
        }
    }

    private Entry FindOrAdd(object run, EntryKey key)
    {
        lock (_gate)
        {
            var entries = _entriesByRun.GetOrCreateValue(run);
            if (entries.TryGetValue(key, out var entry))
            {
                _usages.Remove(entry.Usage);
            }
            else
            {
                entries[key] = entry = new Entry(entries, key);
            }

            _usages.AddLast(entry.Usage);
            Evict();
            return entry;
        }
    }

    private void Charge(Entry entry, long bytes)
    {
        lock (_gate)
        {
            _misses++;
            if (entry.Usage.List is null)
            {
                return; // The entry was evicted during its computation.
            }

            entry.Usage.ValueRef.Bytes = bytes;
            _bytes += bytes;
            if (bytes > maxBytes)
            {
                Remove(entry.Usage);
            }

            Evict();
        }
    }

    private void Evict()
    {
        while (_usages.Count > maxItems || _bytes > maxBytes)
        {
            Remove(_usages.First!);
        }
    }

    private void Remove(LinkedListNode<Usage> usage)
    {
        _usages.Remove(usage);
        _bytes -= usage.Value.Bytes;
        if (usage.Value.Entry.TryGetTarget(out var entry))
        {
            entry.Owner.Remove(entry.Key);
        }
    }

    /// <summary>Keeps its hash code, because hashing a scene reads all of its fields.</summary>
    private readonly record struct EntryKey(int Hash, Type ResultType, object Inputs)
    {
        public override int GetHashCode() => Hash;
    }

    private record struct Usage(WeakReference<Entry> Entry, long Bytes);

    private sealed class Entry
    {
        public Entry(Dictionary<EntryKey, Entry> owner, EntryKey key) =>
            (Owner, Key, Usage) = (owner, key, new(new Usage(new WeakReference<Entry>(this), 0)));

        public Dictionary<EntryKey, Entry> Owner { get; }

        public EntryKey Key { get; }

        public LinkedListNode<Usage> Usage { get; }

        /// <summary>Held during the computation, so that other requests for this result wait for it.</summary>
        public Lock Gate { get; } = new();

        public IStrongBox? Result { get; set; }
    }
}
