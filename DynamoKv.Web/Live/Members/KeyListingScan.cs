using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Live.Members;

/// <summary>Reads rows for <see cref="RowQuery.IsKeyListing"/>. Runs on the node's event loop.</summary>
internal static class KeyListingScan
{
    /// <summary>Returns the versions in a key's row and hints, or null if the node has neither.</summary>
    public static SiblingSet? Read(DynamoNode node, Key key)
    {
        var versions = MergeHints(node, key);
        return !versions.IsEmpty || node.Disk.IsCorrupt(key) ? versions : null;
    }

    /// <summary>Responds to a query for <see cref="RowQuery.Keys"/>.</summary>
    /// <exception cref="NodeBusyException">The rows may include deleted keys, because an audit is running.</exception>
    public static RowPage ReadKeys(DynamoNode node, RowQuery query)
    {
        ThrowIfAuditing(node);
        var page = new RowPageBuilder(query);
        foreach (var key in query.Keys!.TakeWhile(_ => !page.IsFull))
        {
            page.Add(key, MergeHints(node, key));
        }

        return page.Build(isLast: !page.IsFull);
    }

    /// <summary>Returns the next keys in order. Only an empty result ends the scan.</summary>
    /// <exception cref="NodeBusyException">The rows may include deleted keys, because an audit is running.</exception>
    public static (IReadOnlyList<KeyValuePair<Key, SiblingSet>> Rows, bool HasSkippedTombstones) Scan(
        DynamoNode node, RowFilter? filter, Key? after, int limit, long bytes)
    {
        ThrowIfAuditing(node);
        var runs = filter is { From: null } ? node.Disk.TombstoneRuns : null;
        var start = runs?.Skip(after) ?? after;
        var rows = node.Disk.Scan(start, limit, bytes);
        runs?.Record(start, rows);
        return (AddHintedAndCorruptKeys(node, rows, after, limit, bytes), start != after);
    }

    private static void ThrowIfAuditing(DynamoNode node)
    {
        if (!node.Scope.Recovery.CanShareRanges)
        {
            throw new NodeBusyException($"{node.Scope.Self} is checking its data after a disk rollback or a rejoin.");
        }
    }

    private static SiblingSet MergeHints(DynamoNode node, Key key) => node.Disk.HintsOf(key)
        .Select(hint => hint.Versions)
        .Aggregate(node.Disk.Read(key), VersionRules.For(node.Scope.Options.VersionMode).Merge);

    private static IReadOnlyList<KeyValuePair<Key, SiblingSet>> AddHintedAndCorruptKeys(
        DynamoNode node, IReadOnlyList<KeyValuePair<Key, SiblingSet>> rows, Key? after, int limit, long bytes)
    {
        var order = Utf8KeyOrder.Instance;
        var others = node.Disk.HintKeysAfter(after, limit)
            .Concat(node.Disk.CorruptKeys.Where(key => after is not { } start || order.Compare(key, start) > 0))
            .Where(key => rows.Count == 0 || order.Compare(key, rows[^1].Key) <= 0).ToHashSet();
        if (others.Count == 0)
        {
            return rows;
        }

        var stored = rows.ToDictionary();
        var page = new List<KeyValuePair<Key, SiblingSet>>();
        foreach (var key in others.Union(stored.Keys).Order(order).Take(limit).TakeWhile(_ => bytes > 0))
        {
            // A corrupt hint is reported like a corrupt row, without versions.
            var versions = others.Contains(key) ? Read(node, key) ?? SiblingSet.Empty : stored[key];
            page.Add(new(key, versions));
            bytes -= versions.TotalValueBytes;
        }

        return page;
    }
}
