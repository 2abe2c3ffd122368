using System.Runtime.InteropServices;
using DynamoKv.Engine.Checking.Histories.Registers;
using DynamoKv.Engine.Checking.Histories.Service;

namespace DynamoKv.Engine.Checking.Histories;

/// <summary>An immutable record of client operations and their results, used as input to the checkers.</summary>
public sealed class History
{
    private ImmutableArray<KeyRows> _keys;
    private ImmutableArray<HistoryIntent> _operations;
    private StalenessReport? _staleReads;

    private History(ImmutableArray<HistoryRow> rows, bool tellsCausality) =>
        (Rows, HasCausalContexts) = (rows, tellsCausality);

    public static History Empty { get; } = new([], tellsCausality: true);

    /// <summary>All operations, in order of invocation.</summary>
    public ImmutableArray<HistoryRow> Rows { get; }

    /// <summary>The operations grouped by key, in key order. Computed on first use.</summary>
    public ImmutableArray<KeyRows> Keys => _keys.IsDefault ? _keys = GroupByKey() : _keys;

    public IEnumerable<KeyRows> Registers => Keys.Where(key => !key.IsSet);

    /// <summary>True if causal contexts are available. False in last-write-wins mode.</summary>
    public bool HasCausalContexts { get; }

    /// <summary>True if any operation has a client name. Session guarantee checks require client names.</summary>
    public bool HasClientNames => Rows.Any(row => row.Process is not null);

    /// <summary>The rows grouped into logical operations, in order of invocation. Computed on first use.</summary>
    internal ImmutableArray<HistoryIntent> Operations =>
        _operations.IsDefault ? _operations = HistoryIntent.Group(Rows) : _operations;

    /// <summary>The stale reads of all keys and times. Computed on first use.</summary>
    internal StalenessReport StaleReads => _staleReads ??= Staleness.FindAll(this);

    /// <summary>Creates a history from operations in any order.</summary>
    /// <exception cref="ArgumentException">Two rows share a number, or a successful row has no end time.</exception>
    public static History Of(IEnumerable<HistoryRow> rows, bool tellsCausality = true)
    {
        HistoryRow[] sorted = [.. rows];
        for (var index = 1; index < sorted.Length; index++)
        {
            if (CompareByInvocation(sorted[index - 1], sorted[index]) > 0) // Most histories are already in order.
            {
                Array.Sort(sorted, CompareByInvocation);
                break;
            }
        }

        var numbers = new HashSet<int>(sorted.Length);
        foreach (var row in sorted)
        {
            if (!numbers.Add(row.Number))
            {
                throw new ArgumentException($"Two rows in the history have the same number, {row.Number}.", nameof(rows));
            }

            if (row.IsOk && row.Returned is null)
            {
                throw new ArgumentException($"Operation {row.Operation} succeeded but has no end time.", nameof(rows));
            }
        }

        return new History(ImmutableCollectionsMarshal.AsImmutableArray(sorted), tellsCausality);
    }

    /// <summary>Returns the history of one key, or the whole history if the key is null.</summary>
    public History OfKey(Key? key) => key is null ? this : Filter(row => row.Key == key);

    internal History Filter(Func<HistoryRow, bool> isKept) => new([.. Rows.Where(isKept)], HasCausalContexts);

    /// <summary>
    /// Returns the history without the given operations. Values from removed writes are also removed from read results,
    /// and reads left with no values are dropped.
    /// </summary>
    public History Without(IEnumerable<HistoryRow> removed)
    {
        var numbers = removed.Select(row => row.Number).ToHashSet();
        if (numbers.Count == 0)
        {
            return this;
        }

        var rows = ImmutableArray.CreateBuilder<HistoryRow>(Rows.Length);
        foreach (var key in Keys)
        {
            var hasRemovedWrites = key.Rows.Any(row => row.IsWrite && numbers.Contains(row.Number));
            foreach (var row in key.Rows)
            {
                if (!numbers.Contains(row.Number) && (hasRemovedWrites ? StripRemovedWrites(key, row, numbers) : row) is { } kept)
                {
                    rows.Add(kept);
                }
            }
        }

        return Of(rows, HasCausalContexts);
    }

    private static HistoryRow? StripRemovedWrites(KeyRows key, HistoryRow row, HashSet<int> removed)
    {
        if (row.Compared is { } compared && key.WriterOf(compared) is { } needed && removed.Contains(needed.Number))
        {
            return row with { Compared = null };
        }

        if (row.Seen.IsEmpty)
        {
            return row;
        }

        var kept = row.Seen.RemoveAll(value => key.WriterOf(value) is { } writer && removed.Contains(writer.Number));
        return kept.Length == row.Seen.Length ? row : kept.IsEmpty && !row.IsWrite ? null : row with { Seen = kept };
    }

    private ImmutableArray<KeyRows> GroupByKey()
    {
        var byKey = new Dictionary<Key, ImmutableArray<HistoryRow>.Builder>();
        foreach (var row in Rows)
        {
            if (!byKey.TryGetValue(row.Key, out var rows))
            {
                byKey.Add(row.Key, rows = ImmutableArray.CreateBuilder<HistoryRow>());
            }

            rows.Add(row);
        }

        return [.. byKey.OrderBy(pair => pair.Key).Select(pair => new KeyRows(pair.Key, pair.Value.ToImmutable()))];
    }

    internal static int CompareByInvocation(HistoryRow left, HistoryRow right)
    {
        var byTime = left.Start.ClockTime.CompareTo(right.Start.ClockTime);
        return byTime != 0 ? byTime : left.Number.CompareTo(right.Number);
    }
}
