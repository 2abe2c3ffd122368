namespace DynamoKv.Engine.Hosting;

/// <summary>
/// The newest events of each key that tell of a change or of trouble; what reads do is left out, or they would push the
/// writes away. When there are too many, the key is forgotten to which nothing has happened for longest. One owner: the
/// node's loop.
/// </summary>
/// <remarks>
/// Nothing here points at an object, not even at a key: each collection would look through all that does
/// (docs/adr/0036). Keys go by their hashes, and two with the same one share their room.
/// </remarks>
/// <param name="ofAKey">The most events of one key; 0: none are kept.</param>
/// <param name="ofAll">The most events of all keys together.</param>
/// <param name="bytes">The most bytes of the values in them; the newest event always stays.</param>
internal sealed class RecentEvents(int ofAKey, int ofAll, long bytes)
{
    private const int None = 0;

    private readonly EventBytes _events = new();
    private readonly Dictionary<int, int> _byHash = [];
    private readonly Slab<KeyEvents> _keys = new(); // a circle through None, by their newest events
    private readonly Slab<(KeptStep Step, int Next)> _steps = new();

    /// <summary>How many events are kept.</summary>
    public int Count => _steps.Count;

    /// <summary>The bytes of their values.</summary>
    public long Bytes { get; private set; }

    private bool IsTooMuch => Count > ofAll || Bytes > bytes;

    private int Oldest => _keys[None].Newer;

    /// <summary>Keeps an event if it is of the kind that is kept; false: it is not.</summary>
    public bool Add(in TracedStep step)
    {
        if (ofAKey == 0 || IsOfRead(step.What) || EventSubject.KeyOf(step.What) is not { } key)
        {
            return false;
        }

        var newest = MakeNewest(key.GetHashCode());
        ref var events = ref _keys[newest];
        Append(ref events, _events.Keep(step));
        if (events.Count > ofAKey)
        {
            ForgetFirst(ref events);
        }

        while (IsTooMuch && Oldest != newest)
        {
            Forget(Oldest);
        }

        while (IsTooMuch && events.Count > 1)
        {
            ForgetFirst(ref events);
        }

        return true;
    }

    /// <summary>Forgets all of them.</summary>
    public void Clear()
    {
        while (Oldest != None)
        {
            Forget(Oldest);
        }
    }

    /// <summary>The events of a key, the oldest first.</summary>
    public IReadOnlyList<TracedStep> Of(Key key)
    {
        var found = new List<TracedStep>();
        var events = _keys[_byHash.GetValueOrDefault(key.GetHashCode(), None)];
        for (var at = events.First; at != None; at = _steps[at].Next)
        {
            found.Add(_events.Read(_steps[at].Step));
        }

        return found.FindAll(step => EventSubject.KeyOf(step.What) == key);
    }

    private static bool IsOfRead(TraceEvent what) => what is TraceEvent.Coordinating or TraceEvent.RequestForwarded
        or TraceEvent.RequestEntered { Request.Kind: OperationKind.Get };

    private int MakeNewest(int hash)
    {
        if (_byHash.TryGetValue(hash, out var key))
        {
            Link(_keys[key].Older, _keys[key].Newer);
        }
        else
        {
            _byHash.Add(hash, key = _keys.Add(new KeyEvents { Hash = hash }));
        }

        Link(_keys[None].Older, key);
        Link(key, None);
        return key;
    }

    private void Link(int older, int newer) => (_keys[older].Newer, _keys[newer].Older) = (newer, older);

    private void Append(ref KeyEvents events, in KeptStep step)
    {
        var added = _steps.Add((step, None));
        ref var end = ref events.Count == 0 ? ref events.First : ref _steps[events.Last].Next;
        end = events.Last = added;
        events.Count++;
        Bytes += step.ValueBytes;
    }

    private void Forget(int key)
    {
        ref var events = ref _keys[key];
        while (events.Count > 0)
        {
            ForgetFirst(ref events);
        }

        Link(events.Older, events.Newer);
        _byHash.Remove(events.Hash);
        _keys.Remove(key);
    }

    private void ForgetFirst(ref KeyEvents events)
    {
        var (step, next) = _steps[events.First];
        _steps.Remove(events.First);
        _events.GiveBack(step);
        events.First = next;
        events.Count--;
        Bytes -= step.ValueBytes;
    }

    private record struct KeyEvents
    {
        public int Hash, Older, Newer, First, Last, Count;
    }
}
