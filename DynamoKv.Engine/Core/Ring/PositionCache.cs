namespace DynamoKv.Engine.Ring;

/// <summary>
/// The positions of the keys seen last. Which keys share a slot differs from process to process; what it answers does
/// not.
/// </summary>
internal sealed class PositionCache
{
    private const int Slots = 16_384; // a power of two
    private const int Together = 8; // keys that share a place: two lines of the processor's cache

    private readonly (string? Text, int Hash, RingPosition Position)[] _known = new (string?, int, RingPosition)[Slots];
    private (string? Text, RingPosition Position) _last;
    private int _next;

    public RingPosition Of(Key key)
    {
        if (!ReferenceEquals(_last.Text, key.Text)) // one step asks again and again for one key
        {
            _last = (key.Text, Find(key, SlotOf(key)));
        }

        return _last.Position;
    }

    /// <summary>The positions of a few keys; their places, then their texts, are fetched side by side (<see cref="CacheLine"/>).</summary>
    public void Of(ReadOnlySpan<Key> keys, Span<RingPosition> positions)
    {
        Span<int> slots = stackalloc int[keys.Length];
        foreach (var key in keys)
        {
            CacheLine.Fetch(_known[PlaceOf(key)].Hash + _known[PlaceOf(key) + (Together / 2)].Hash);
        }

        for (var index = 0; index < keys.Length; index++)
        {
            slots[index] = SlotOf(keys[index]);
        }

        foreach (var slot in slots)
        {
            CacheLine.Fetch(_known[slot].Text?.Length ?? 0);
        }

        for (var index = 0; index < keys.Length; index++)
        {
            positions[index] = Find(keys[index], slots[index]);
        }
    }

    /// <summary>The key that is asked for next lies here.</summary>
    public void Know(Key key, RingPosition position) => _last = (key.Text, position);

    private static int PlaceOf(Key key) => key.GetHashCode() & (Slots - Together);

    // The one with the key's hash, else a free one, else any.
    private int SlotOf(Key key)
    {
        var first = PlaceOf(key);
        for (var slot = first; slot < first + Together; slot++)
        {
            if (_known[slot].Hash == key.GetHashCode() || _known[slot].Hash == 0)
            {
                return slot;
            }
        }

        return first + (_next++ & (Together - 1));
    }

    private RingPosition Find(Key key, int slot)
    {
        ref var known = ref _known[slot];
        if (known.Text != key.Text)
        {
            // A text is kept when it comes again: among many keys few do, and the collector would move them all.
            known = (known.Hash == key.GetHashCode() ? key.Text : null, key.GetHashCode(), RingPosition.OfKey(key));
        }

        return known.Position;
    }
}
