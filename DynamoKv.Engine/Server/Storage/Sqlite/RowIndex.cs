namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Where in an arena the newest row of each key lies. One array, at most half full, probed from the key's hash on: a row
/// is two fetches from memory away, where a dictionary of keys takes four, and no key is an object.
/// </summary>
internal sealed class RowIndex(RowArena arena)
{
    private const int FirstSlots = 256;

    private (int Hash, int Place)[] _slots = new (int, int)[FirstSlots];
    private int _count;

    /// <summary>The place of a key's row; <see cref="RowArena.Nowhere"/>: it has none.</summary>
    public int PlaceOf(RowKey key) => _slots[SlotOf(key)].Place;

    /// <summary>Says where a key's row lies now. True: it had none.</summary>
    public bool Set(RowKey key, int place)
    {
        ref var slot = ref _slots[SlotOf(key)];
        var isNew = slot.Place == RowArena.Nowhere;
        slot = (key.Hash, place);
        if (isNew && ++_count > _slots.Length / 2)
        {
            Grow();
        }

        return isNew;
    }

    /// <summary>Brings the rows of some keys into the processor's cache: first all slots, then what they name.</summary>
    /// <param name="hashes">Of the keys; written over.</param>
    /// <returns>The hashes of those that have no row.</returns>
    public Span<int> Prefetch(Span<int> hashes)
    {
        var (slots, last) = (_slots, _slots.Length - 1);
        foreach (var hash in hashes)
        {
            CacheLine.Fetch(slots[hash & last].Hash);
        }

        Span<int> places = stackalloc int[hashes.Length];
        var (found, missing) = (0, 0);
        foreach (var hash in hashes)
        {
            if (slots[Probe(hash, hash)].Place is var place and not RowArena.Nowhere)
            {
                places[found++] = place;
            }
            else
            {
                hashes[missing++] = hash;
            }
        }

        foreach (var place in places[..found])
        {
            arena.Prefetch(place);
        }

        return hashes[..missing];
    }

    public void Clear()
    {
        Array.Clear(_slots);
        _count = 0;
    }

    // The key's own, or the empty one that it would get.
    private int SlotOf(RowKey key)
    {
        var slot = Probe(key.Hash, key.Hash);
        while (_slots[slot].Place is var place and not RowArena.Nowhere && !arena.TextAt(place).SequenceEqual(key.Bytes))
        {
            slot = Probe(key.Hash, slot + 1);
        }

        return slot;
    }

    // The first slot from one on that is empty or has the hash.
    private int Probe(int hash, int from)
    {
        var (slots, last) = (_slots, _slots.Length - 1);
        var slot = from & last;
        while (slots[slot].Place != RowArena.Nowhere && slots[slot].Hash != hash)
        {
            slot = (slot + 1) & last;
        }

        return slot;
    }

    private void Grow()
    {
        var before = _slots;
        _slots = new (int, int)[2 * before.Length];
        foreach (var taken in before)
        {
            if (taken.Place != RowArena.Nowhere)
            {
                var slot = Probe(taken.Hash, taken.Hash);
                while (_slots[slot].Place != RowArena.Nowhere)
                {
                    slot = Probe(taken.Hash, slot + 1);
                }

                _slots[slot] = taken;
            }
        }
    }
}
