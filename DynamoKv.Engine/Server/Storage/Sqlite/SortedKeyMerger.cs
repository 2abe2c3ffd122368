namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Merges sorted runs of keys into one ordered sequence without duplicates.</summary>
/// <param name="after">The exclusive lower bound. Must remain valid while runs are being added.</param>
internal sealed class SortedKeyMerger(RowKey after)
{
    private readonly PriorityQueue<(RowArena Arena, int[] Run, int Next), RowKey> _heads = new();
    private RowKey _lastKey;

    /// <summary>Adds a sorted run of keys, given as arena offsets.</summary>
    public void AddRun(RowArena arena, int[] run)
    {
        var found = run.AsSpan().BinarySearch(new KeySearchTarget(arena, after));
        var first = found < 0 ? ~found : found + 1;
        if (first < run.Length)
        {
            _heads.Enqueue((arena, run, first + 1), arena.GetKey(run[first]));
        }
    }

    /// <summary>Returns the next key without consuming it. If runs share a key, it can be a repeat.</summary>
    public bool TryPeek(out RowKey key) => _heads.TryPeek(out _, out key);

    public bool TryGetNext(out RowKey key)
    {
        while (_heads.TryPeek(out var head, out key))
        {
            if (head.Next < head.Run.Length)
            {
                _heads.DequeueEnqueue(head with { Next = head.Next + 1 }, head.Arena.GetKey(head.Run[head.Next]));
            }
            else
            {
                _heads.Dequeue();
            }

            if (!key.Bytes.SequenceEqual(_lastKey.Bytes))
            {
                _lastKey = key;
                return true;
            }
        }

        return false;
    }

    private readonly struct KeySearchTarget(RowArena arena, RowKey key) : IComparable<int>
    {
        public int CompareTo(int offset) => key.Bytes.SequenceCompareTo(arena.GetKeyBytes(offset));
    }
}
