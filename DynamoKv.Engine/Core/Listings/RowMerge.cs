// The merge of several nodes' rows for a listing or an export, which both hosts run.

namespace DynamoKv.Engine.Listings;

/// <summary>A step of a <see cref="RowMerge"/>, which has either merged rows or cursors that need a response.</summary>
internal sealed record MergeStep(IReadOnlyList<NodeRow> Rows, IReadOnlyList<RowCursor> Waiting);

/// <summary>Merges the rows of several nodes in key order, and asks for more of them only on demand.</summary>
/// <remarks>
/// A merge creates no versions, so a key that no node selects is not in the list, and its rows need not be sent. If
/// only some nodes select a key, an omitted row may supersede theirs. A node that has omitted rows around that key is
/// therefore asked for it. The ring plays no part in this, so a stray row on another node counts too.
/// </remarks>
internal sealed class RowMerge(IEnumerable<NodeId> nodes, VersionRules rules, RowQuery query, ListingBudget budget)
{
    // A request with this many keys of the largest size, all escaped, still fits in one network frame.
    private const int BatchKeys = 500;

    private readonly RowCursor[] _cursors = [.. nodes.Select(node => new RowCursor(node, query))];

    public IEnumerable<NodeId> RespondingNodes => _cursors.Where(one => !one.IsUnresponsive).Select(one => one.Node);

    /// <summary>The key at which a node had spent the budget, or null if the budget has not ended the merge.</summary>
    public Key? StoppedAt { get; private set; }

    /// <summary>Streams the merged rows, for a host whose nodes respond at once or not at all.</summary>
    public IEnumerable<NodeRow> Read(Func<NodeId, RowQuery, RowPage?> readPage)
    {
        foreach (var step in Run())
        {
            foreach (var cursor in step.Waiting)
            {
                cursor.Receive(readPage(cursor.Node, cursor.NextQuery));
            }

            foreach (var row in step.Rows)
            {
                yield return row;
            }
        }
    }

    /// <summary>Runs the merge. Every waiting cursor of a step must receive a response before the next step.</summary>
    public IEnumerable<MergeStep> Run()
    {
        RowCursor? slowest;
        do
        {
            yield return WaitFor(one => one.Rows.Count == 0 && !one.IsFinished && !one.HasSpent(budget));
            slowest = _cursors.Where(one => !one.IsFinished).MinBy(one => one.LastKey!.Value, Utf8KeyOrder.Instance);
            while (MergeBatch(slowest?.LastKey) is { Count: > 0 } batch)
            {
                while (Array.Exists(_cursors, one => one.WantsOmittedRows))
                {
                    yield return WaitFor(one => one.WantsOmittedRows);
                }

                MergeSuppliedRows(batch);
                yield return new MergeStep([.. batch.Select(row => new NodeRow(row.Key, row.Value))], []);
            }
        }
        while (slowest?.HasSpent(budget) == false);
        StoppedAt = slowest?.LastKey;
    }

    private MergeStep WaitFor(Predicate<RowCursor> isWaiting) => new([], Array.FindAll(_cursors, isWaiting));

    // Every node has been read up to the last key, which is null if all of them are finished.
    private OrderedDictionary<Key, SiblingSet> MergeBatch(Key? last)
    {
        var batch = new OrderedDictionary<Key, SiblingSet>();
        while (batch.Count < BatchKeys && FindNextKey(last) is { } key)
        {
            var versions = SiblingSet.Empty;
            foreach (var cursor in _cursors)
            {
                if (cursor.Rows.TryPeek(out var row) && row.Key == key)
                {
                    versions = rules.Merge(versions, cursor.Rows.Dequeue().Versions);
                }
                else
                {
                    cursor.RequestIfOmitted(key);
                }
            }

            batch.Add(key, versions);
        }

        return batch;
    }

    private void MergeSuppliedRows(OrderedDictionary<Key, SiblingSet> batch)
    {
        foreach (var cursor in _cursors)
        {
            while (cursor.SuppliedRows.TryDequeue(out var row))
            {
                batch[row.Key] = rules.Merge(batch[row.Key], row.Versions);
            }
        }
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
