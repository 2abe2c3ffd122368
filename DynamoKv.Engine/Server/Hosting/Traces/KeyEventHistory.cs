namespace DynamoKv.Engine.Hosting.Traces;

/// <summary>
/// Retains recent change and error events per key, evicting the least recently active key first. Read events are
/// excluded because they would displace writes. Used only by the event loop.
/// </summary>
/// <remarks>
/// Avoids object references, which the garbage collector would have to scan. Keys are identified by
/// hash, so colliding keys share one quota.
/// </remarks>
internal sealed class KeyEventHistory(int maxEventsPerKey, int maxEvents, long maxValueBytes)
{
    private const int SentinelIndex = 0;

    private readonly SerializedEventStore _eventStore = new();
    private readonly Dictionary<int, int> _keyIndexByHash = [];
    private readonly Slab<KeyEvents> _keys = new(); // A circular LRU list, with None as its sentinel.
    private readonly Slab<(StoredEventHandle Step, int Next)> _eventLinks = new();

    public int Count => _eventLinks.Count;

    /// <summary>The total size of the values in the retained events.</summary>
    public long ValueBytes { get; private set; }

    private bool IsOverCapacity => Count > maxEvents || ValueBytes > maxValueBytes;

    private int LeastRecentKey => _keys[SentinelIndex].Newer;

    /// <summary>Records an event. Returns false if events of this kind are not retained.</summary>
    public bool TryRecord(in TracedStep step)
    {
        if (maxEventsPerKey == 0 || IsReadRelated(step.What) || EventSubject.KeyOf(step.What) is not { } key)
        {
            return false;
        }

        var newest = MarkMostRecent(key.GetHashCode());
        ref var events = ref _keys[newest];
        Append(ref events, _eventStore.Store(step));
        if (events.Count > maxEventsPerKey)
        {
            EvictOldestEvent(ref events);
        }

        while (IsOverCapacity && LeastRecentKey != newest)
        {
            EvictKey(LeastRecentKey);
        }

        while (IsOverCapacity && events.Count > 1)
        {
            EvictOldestEvent(ref events);
        }

        return true;
    }

    public void Clear()
    {
        while (LeastRecentKey != SentinelIndex)
        {
            EvictKey(LeastRecentKey);
        }
    }

    /// <summary>Returns the retained events for a key, oldest first.</summary>
    public IReadOnlyList<TracedStep> GetEvents(Key key)
    {
        var found = new List<TracedStep>();
        var events = _keys[_keyIndexByHash.GetValueOrDefault(key.GetHashCode(), SentinelIndex)];
        for (var at = events.First; at != SentinelIndex; at = _eventLinks[at].Next)
        {
            found.Add(_eventStore.Read(_eventLinks[at].Step));
        }

        return found.FindAll(step => EventSubject.KeyOf(step.What) == key);
    }

    private static bool IsReadRelated(TraceEvent traceEvent) => traceEvent is TraceEvent.Coordinating or TraceEvent.RequestForwarded
        or TraceEvent.RequestEntered { Request.Kind: OperationKind.Get };

    private int MarkMostRecent(int hash)
    {
        if (_keyIndexByHash.TryGetValue(hash, out var key))
        {
            Link(_keys[key].Older, _keys[key].Newer);
        }
        else
        {
            _keyIndexByHash.Add(hash, key = _keys.Add(new KeyEvents { Hash = hash }));
        }

        Link(_keys[SentinelIndex].Older, key);
        Link(key, SentinelIndex);
        return key;
    }

    private void Link(int older, int newer) => (_keys[older].Newer, _keys[newer].Older) = (newer, older);

    private void Append(ref KeyEvents events, in StoredEventHandle step)
    {
        var added = _eventLinks.Add((step, SentinelIndex));
        ref var end = ref events.Count == 0 ? ref events.First : ref _eventLinks[events.Last].Next;
        end = events.Last = added;
        events.Count++;
        ValueBytes += step.ValueBytes;
    }

    private void EvictKey(int key)
    {
        ref var events = ref _keys[key];
        while (events.Count > 0)
        {
            EvictOldestEvent(ref events);
        }

        Link(events.Older, events.Newer);
        _keyIndexByHash.Remove(events.Hash);
        _keys.Remove(key);
    }

    private void EvictOldestEvent(ref KeyEvents events)
    {
        var (step, next) = _eventLinks[events.First];
        _eventLinks.Remove(events.First);
        _eventStore.Release(step);
        events.First = next;
        events.Count--;
        ValueBytes -= step.ValueBytes;
    }

    private record struct KeyEvents
    {
        public int Hash, Older, Newer, First, Last, Count;
    }
}
