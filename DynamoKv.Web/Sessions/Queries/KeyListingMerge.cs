using System.Runtime.CompilerServices;

namespace DynamoKv.Web.Sessions.Queries;

/// <summary>Merges the filtered rows of several nodes, which it reads in parallel and only on demand.</summary>
/// <remarks>
/// A merge creates no versions, so a key that no node selects is not in the list, and its rows need not be sent. If
/// only some nodes select a key, an omitted row may supersede theirs. The nodes that omitted rows are therefore asked
/// for that key.
/// </remarks>
internal sealed class KeyListingMerge(
    IClusterRowReader reader, IEnumerable<NodeId> nodes, VersionRules rules, RowQuery query, ListingBudget budget)
{
    // A request with this many keys of the largest size, all escaped, still fits in one network frame.
    private const int BatchKeys = 500;

    private readonly KeyListingCursor[] _cursors = [.. nodes.Select(node => new KeyListingCursor(reader, node, query))];

    public IEnumerable<NodeId> RespondingNodes => _cursors.Where(one => !one.IsUnresponsive).Select(one => one.Node);

    /// <summary>The key at which a node had spent the budget, or null if the budget has not ended the merge.</summary>
    public Key? StoppedAt { get; private set; }

    /// <summary>Streams the keys that any node sent, with the versions of all nodes.</summary>
    public async IAsyncEnumerable<NodeRow> ReadAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        KeyListingCursor? slowest;
        do
        {
            cancellation.ThrowIfCancellationRequested();
            await Task.WhenAll(_cursors.Where(one => one.Rows.Count == 0 && !one.IsFinished && !one.HasSpent(budget))
                .Select(one => one.ReadPageAsync(cancellation)));
            slowest = _cursors.Where(one => !one.IsFinished).MinBy(one => one.LastKey!.Value, Utf8KeyOrder.Instance);
            while (await MergeBatchAsync(slowest?.LastKey, cancellation) is { Count: > 0 } batch)
            {
                foreach (var (key, versions) in batch)
                {
                    yield return new NodeRow(key, versions);
                }
            }
        }
        while (slowest?.HasSpent(budget) == false);
        StoppedAt = slowest?.LastKey;
    }

    // Every node has been read up to the last key, which is null if all of them are finished.
    private async Task<OrderedDictionary<Key, SiblingSet>> MergeBatchAsync(Key? last, CancellationToken cancellation)
    {
        var batch = new OrderedDictionary<Key, SiblingSet>();
        var unsent = Array.ConvertAll(_cursors, _ => new List<Key>());
        while (batch.Count < BatchKeys && FindNextKey(last) is { } key)
        {
            var versions = SiblingSet.Empty;
            for (var index = 0; index < _cursors.Length; index++)
            {
                if (_cursors[index].Rows.TryPeek(out var row) && row.Key == key)
                {
                    versions = rules.Merge(versions, _cursors[index].Rows.Dequeue().Versions);
                }
                else if (_cursors[index].HasOmittedRows)
                {
                    unsent[index].Add(key);
                }
            }

            batch.Add(key, versions);
        }

        var omitted = await Task.WhenAll(_cursors.Zip(unsent, (one, keys) => one.ReadOmittedAsync(keys, cancellation)));
        foreach (var (key, versions) in omitted.SelectMany(rows => rows))
        {
            batch[key] = rules.Merge(batch[key], versions);
        }

        return batch;
    }

    private Key? FindNextKey(Key? last)
    {
        Key? next = null;
        foreach (var cursor in _cursors)
        {
            if (cursor.Rows.TryPeek(out var row)
                && ((next ?? last) is not { } bound || Utf8KeyOrder.Instance.Compare(row.Key, bound) <= 0))
            {
                next = row.Key;
            }
        }

        return next;
    }
}
