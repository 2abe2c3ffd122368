using DynamoKv.Engine.Hosting;

namespace DynamoKv.Web.Live.Members;

/// <summary>Reads rows for <see cref="RowQuery.IsKeyListing"/>. Runs on the node's event loop.</summary>
internal static class KeyListingScan
{
    /// <summary>Returns the versions in a key's row and hints, or null if the node has neither.</summary>
    public static SiblingSet? Read(DynamoNode node, Key key)
    {
        var rules = VersionRules.For(node.Scope.Options.VersionMode);
        var versions = node.Disk.HintsOf(key).Select(hint => hint.Versions).Aggregate(node.Disk.Read(key), rules.Merge);
        return !versions.IsEmpty || node.Disk.IsCorrupt(key) ? versions : null;
    }

    /// <summary>Returns the next keys in order. Only an empty result ends the scan.</summary>
    /// <exception cref="NodeBusyException">The rows may include deleted keys, because an audit is running.</exception>
    public static IReadOnlyList<KeyValuePair<Key, SiblingSet>> Scan(DynamoNode node, Key? after, int limit, long bytes)
    {
        if (!node.Scope.Recovery.CanShareRanges)
        {
            throw new NodeBusyException($"{node.Scope.Self} is checking its data after a disk rollback or a rejoin.");
        }

        var order = Utf8KeyOrder.Instance;
        var rows = node.Disk.Scan(after, limit, bytes);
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
