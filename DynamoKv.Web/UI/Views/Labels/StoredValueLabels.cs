namespace DynamoKv.Web.UI.Views.Labels;

/// <summary>Builds the value labels for the versions and hints that each node stores for a key.</summary>
public static class StoredValueLabels
{
    /// <summary>Returns each node's value labels, omitting nodes that store nothing for the key.</summary>
    public static ImmutableDictionary<NodeId, ImmutableArray<StoredValueLabel>> Collect(ClusterSnapshot snapshot, Key key, VersionMode mode)
    {
        var labels = snapshot.Nodes.Values.SelectMany(node => Collect(node, key)).Where(stored => !stored.Versions.IsEmpty).ToArray();
        var rules = VersionRules.For(mode);
        var siblings = labels.Aggregate(SiblingSet.Empty, (all, stored) => rules.Merge(all, stored.Versions)).Siblings;
        var newest = siblings.Select(version => version.Dot).ToHashSet();
        var common = GetCommonPrefixLength([.. siblings.Select(version => StoredValueLabel.FromVersion(version, snapshot.Now).Text).Distinct()]);
        return labels.GroupBy(stored => stored.Node).ToImmutableDictionary(
            group => group.Key,
            group => group.SelectMany(stored => stored.Versions.Siblings.Select(version => StoredValueLabel.FromVersion(version, snapshot.Now) with
            {
                HintTarget = stored.HintTarget,
                IsInMemory = stored.IsInMemory,
                IsOutdated = !newest.Contains(version.Dot),
                CommonPrefixLength = newest.Contains(version.Dot) ? common : 0,
            })).OrderBy(value => value.IsOutdated).ThenBy(value => value.HintTarget is not null).ToImmutableArray());
    }

    /// <summary>Counts a key's expired copies. Cached pictures need this, because expiration changes no row.</summary>
    public static int CountExpired(ClusterSnapshot snapshot, Key key) => snapshot.Nodes.Values
        .SelectMany(node => Collect(node, key))
        .Sum(stored => stored.Versions.Siblings.Count(version => version.IsExpiredAt(snapshot.Now)));

    /// <summary>Returns what a node would return to a read: its own versions merged with its hints.</summary>
    public static SiblingSet GetVersions(NodeView node, Key key, VersionMode mode) =>
        Collect(node, key)
            .Aggregate(SiblingSet.Empty, (all, stored) => VersionRules.For(mode).Merge(all, stored.Versions));

    public static ImmutableArray<StoredValueLabel> ExcludeHints(ImmutableArray<StoredValueLabel> labels) =>
        labels.RemoveAll(value => value.HintTarget is not null);

    /// <summary>Returns true if a node stores its own versions of the key and all of them are outdated.</summary>
    public static bool IsStale(ImmutableArray<StoredValueLabel> labels) =>
        ExcludeHints(labels) is { IsEmpty: false } own && own.All(value => value.IsOutdated);

    /// <summary>Compares a node's own versions with the current versions among the labels of all nodes.</summary>
    public static ReplicaFreshness GetFreshness(
        ImmutableDictionary<NodeId, ImmutableArray<StoredValueLabel>> labels, NodeId node)
    {
        var own = ExcludeHints(labels.GetValueOrDefault(node, []));
        return own.IsEmpty ? ReplicaFreshness.NoValue
            : IsStale(own) ? ReplicaFreshness.Stale
            : labels.Values.SelectMany(held => held).Where(label => !label.IsOutdated)
                .All(current => own.Any(label => label.Dot == current.Dot)) ? ReplicaFreshness.Current
            : ReplicaFreshness.MissingSibling;
    }

    /// <summary>Returns the length of the siblings' common leading words if that prefix would fill the label.</summary>
    private static int GetCommonPrefixLength(string[] texts)
    {
        var same = texts.Length < 2 ? 0 : texts.Min(text => text.AsSpan().CommonPrefixLength(texts[0]));
        return same < StoredValueLabel.MaxLabelLength - 1 ? 0 : texts[0].LastIndexOf(' ', same - 1) + 1;
    }

    private static IEnumerable<StoredVersions> Collect(NodeView node, Key key)
    {
        if (node.Buffered.TryGetValue(key, out var buffered))
        {
            yield return new StoredVersions(node.Id, buffered, null, IsInMemory: true);
        }
        else if (node.Rows.TryGetValue(key, out var row))
        {
            yield return new StoredVersions(node.Id, row, null, IsInMemory: false);
        }

        foreach (var (target, hints) in node.Hints)
        {
            if (hints.TryGetValue(key, out var hint))
            {
                yield return new StoredVersions(node.Id, hint.Versions, target, IsInMemory: false);
            }
        }
    }

    private readonly record struct StoredVersions(NodeId Node, SiblingSet Versions, NodeId? HintTarget, bool IsInMemory);
}
