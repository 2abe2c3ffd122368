namespace DynamoKv.Web.UI.Views.Flow;

/// <summary>
/// Lamport's happens-before relation over consecutive log entries. An entry follows its cause and the previous entry of
/// its node. Two entries are concurrent if neither precedes the other.
/// </summary>
public sealed class FlowCausalOrder
{
    private readonly long _firstEntryNumber;
    private readonly int[] _causeIndexes;
    private readonly int[] _previousIndexes;

    private FlowCausalOrder(long first, int[] causes, int[] previous) =>
        (_firstEntryNumber, _causeIndexes, _previousIndexes) = (first, causes, previous);

    public long FirstEntryNumber => _firstEntryNumber;

    /// <summary>For each entry, the index of its cause, or -1 if the cause is outside the window.</summary>
    public IReadOnlyList<int> CauseIndexes => _causeIndexes;

    /// <summary>For each entry, the index of the previous entry on the same node, or -1 if there is none.</summary>
    public IReadOnlyList<int> PreviousIndexes => _previousIndexes;

    public static FlowCausalOrder FromEntries(IReadOnlyList<LogEntry> entries)
    {
        var first = entries.Count == 0 ? 0 : entries[0].Number;
        var (causes, previous) = (new int[entries.Count], new int[entries.Count]);
        var newest = new Dictionary<NodeId, int>();
        for (var index = 0; index < entries.Count; index++)
        {
            causes[index] = entries[index].Cause >= first && first > 0 ? (int)(entries[index].Cause - first) : -1;
            previous[index] = -1;
            if (entries[index].Node is { } node)
            {
                previous[index] = newest.GetValueOrDefault(node, -1);
                newest[node] = index;
            }
        }

        return new FlowCausalOrder(first, causes, previous);
    }

    /// <summary>Returns the entries that happened before an entry, or an empty set for an unknown entry.</summary>
    public IReadOnlySet<long> GetCausalPast(long number)
    {
        var past = new HashSet<long>();
        var pending = new Stack<int>();
        PushIfInRange(pending, number - _firstEntryNumber);
        while (pending.TryPop(out var index))
        {
            foreach (var before in (int[])[_causeIndexes[index], _previousIndexes[index]])
            {
                if (before >= 0 && past.Add(_firstEntryNumber + before))
                {
                    pending.Push(before);
                }
            }
        }

        return past;
    }

    /// <summary>Returns the entries that happened after an entry, or an empty set for an unknown entry.</summary>
    public IReadOnlySet<long> GetCausalFuture(long number)
    {
        var future = new HashSet<long>();
        var start = number - _firstEntryNumber;
        if (start < 0 || start >= _causeIndexes.Length)
        {
            return future;
        }

        for (var index = (int)start + 1; index < _causeIndexes.Length; index++)
        {
            if (IsInFuture(_causeIndexes[index]) || IsInFuture(_previousIndexes[index]))
            {
                future.Add(_firstEntryNumber + index);
            }
        }

        return future;

        bool IsInFuture(int entryIndex) => entryIndex == start || (entryIndex > start && future.Contains(_firstEntryNumber + entryIndex));
    }

    private void PushIfInRange(Stack<int> pending, long index)
    {
        if (index >= 0 && index < _causeIndexes.Length)
        {
            pending.Push((int)index);
        }
    }
}
