namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// An open-addressing hash table that maps each key to its newest row in a <see cref="RowArena"/>. The table is at most
/// half full. A lookup takes two memory reads, compared with four for a dictionary.
/// </summary>
internal sealed class RowIndex(RowArena arena)
{
    private const int InitialSlotCount = 256;

    private (int Hash, int Place)[] _slots = new (int, int)[InitialSlotCount];
    private int _count;

    /// <summary>Returns the offset of a key's row, or <see cref="RowArena.NullOffset"/> if it has none.</summary>
    public int GetOffset(RowKey key) => _slots[FindSlot(key)].Place;

    /// <summary>Sets the offset of a key's row. Returns true if the key is new.</summary>
    public bool Set(RowKey key, int offset)
    {
        ref var slot = ref _slots[FindSlot(key)];
        var isNew = slot.Place == RowArena.NullOffset;
        slot = (key.Hash, offset);
        if (isNew && ++_count > _slots.Length / 2)
        {
            Grow();
        }

        return isNew;
    }

    public void Clear()
    {
        Array.Clear(_slots);
        _count = 0;
    }

    // Returns the key's slot, or the empty slot where the key would be inserted.
    private int FindSlot(RowKey key)
    {
        var slot = Probe(key.Hash, key.Hash);
        while (_slots[slot].Place is var offset and not RowArena.NullOffset && !arena.GetKeyBytes(offset).SequenceEqual(key.Bytes))
        {
            slot = Probe(key.Hash, slot + 1);
        }

        return slot;
    }

    // Returns the next slot that is empty or has the given hash.
    private int Probe(int hash, int from)
    {
        var (slots, mask) = (_slots, _slots.Length - 1);
        var slot = from & mask;
        while (slots[slot].Place != RowArena.NullOffset && slots[slot].Hash != hash)
        {
            slot = (slot + 1) & mask;
        }

        return slot;
    }

    private void Grow()
    {
        var before = _slots;
        _slots = new (int, int)[2 * before.Length];
        foreach (var entry in before)
        {
            if (entry.Place != RowArena.NullOffset)
            {
                var slot = Probe(entry.Hash, entry.Hash);
                while (_slots[slot].Place != RowArena.NullOffset)
                {
                    slot = Probe(entry.Hash, slot + 1);
                }

                _slots[slot] = entry;
            }
        }
    }
}
