namespace DynamoKv.Engine.Ring;

/// <summary>
/// Caches the ring positions of recently used keys. The cache layout varies between processes, but the results are
/// deterministic.
/// </summary>
internal sealed class PositionCache
{
    private const int SlotCount = 16_384; // Must be a power of two.
    private const int SlotsPerBucket = 8; // One bucket fills two CPU cache lines.

    private readonly (string? Text, int Hash, RingPosition Position)[] _entries = new (string?, int, RingPosition)[SlotCount];
    private (string? Text, RingPosition Position) _lastLookup;
    private int _evictionCounter;

    public RingPosition GetPosition(Key key)
    {
        if (!ReferenceEquals(_lastLookup.Text, key.Text)) // The same key is often looked up several times in a row.
        {
            _lastLookup = (key.Text, GetOrComputePosition(key));
        }

        return _lastLookup.Position;
    }

    public void SetLastLookup(Key key, RingPosition position) => _lastLookup = (key.Text, position);

    // Returns the slot that has the key's hash, or else a free slot, or else a slot to evict.
    private int FindSlot(Key key)
    {
        var first = key.GetHashCode() & (SlotCount - SlotsPerBucket);
        for (var slot = first; slot < first + SlotsPerBucket; slot++)
        {
            if (_entries[slot].Hash == key.GetHashCode() || _entries[slot].Hash == 0)
            {
                return slot;
            }
        }

        return first + (_evictionCounter++ & (SlotsPerBucket - 1));
    }

    private RingPosition GetOrComputePosition(Key key)
    {
        ref var entry = ref _entries[FindSlot(key)];
        if (entry.Text != key.Text)
        {
            // Cache the key string only on its second use. Most keys never recur, and retaining them would slow garbage
            // collection.
            entry = (entry.Hash == key.GetHashCode() ? key.Text : null, key.GetHashCode(), RingPosition.OfKey(key));
        }

        return entry.Position;
    }
}
