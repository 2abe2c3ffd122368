using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.State;

/// <summary>
/// A key and the versions that each node stores, for side-by-side comparison. The replica list is empty for a live
/// cluster whose rows are only partly known.
/// </summary>
/// <param name="ValuesByNode">The versions on each node, with hints last. Nodes without a version are omitted.</param>
public sealed record KeyReplicaComparison(
    Key Key, ImmutableArray<NodeId> Replicas, ImmutableDictionary<NodeId, ImmutableArray<StoredValueLabel>> ValuesByNode)
{
    public const int MaxKeys = 6;

    /// <summary>The number of keys per node that are scanned for differences.</summary>
    private const int MaxScannedKeysPerNode = 100;

    public ImmutableArray<NodeId> ReplicasWithUnknownState { get; init; } = [];

    public int ConcurrentVersionCount => ValuesByNode.Values.SelectMany(held => held).Where(value => !value.IsOutdated).Select(value => value.Dot).Distinct().Count();

    /// <summary>Returns true if the node stores only versions that another node has superseded.</summary>
    public bool IsStale(NodeId node) => StoredValueLabels.IsStale(ValuesByNode.GetValueOrDefault(node, []));

    /// <summary>Returns true if the node stores some of the current versions, but not all of them.</summary>
    public bool IsMissingSibling(NodeId node) =>
        StoredValueLabels.GetFreshness(ValuesByNode, node) == ReplicaFreshness.MissingSibling;

    /// <summary>Returns true if the node is a replica but lacks a key that another node stores.</summary>
    public bool IsMissing(NodeId node) => !ValuesByNode.IsEmpty && Replicas.Contains(node) && StoredValueLabels.ExcludeHints(ValuesByNode.GetValueOrDefault(node, [])).IsEmpty;

    /// <summary>
    /// Selects the keys to compare and returns them in key order. The selected key has priority, then keys that just
    /// changed, then keys whose replicas diverge.
    /// </summary>
    /// <param name="earlier">The state of all nodes one event earlier.</param>
    public static ImmutableArray<KeyReplicaComparison> SelectKeys(
        ClusterSnapshot snapshot, IReadOnlyDictionary<NodeId, NodeView> earlier, Placement placement, NodeOptions options, Key? selectedKey,
        int maxKeys = MaxKeys)
    {
        var nodes = snapshot.Nodes;
        var hasAllRows = nodes.Values.All(node => node.IsWhole);
        var known = nodes.Values.SelectMany(node => node.Rows.Keys.Take(MaxScannedKeysPerNode)).Concat(selectedKey is { } selected ? [selected] : []);
        var shown = known.Distinct().Order()
            .OrderBy(key => key == selectedKey ? 0 : nodes.Keys.Any(node => HasChanged(key, node)) ? 1 : IsDivergent(key) ? 2 : 3)
            .Take(maxKeys).Order();
        return
        [
            .. shown.Select(key => new KeyReplicaComparison(key, hasAllRows ? GetReplicas(key) : [], StoredValueLabels.Collect(snapshot, key, options.VersionMode))
            {
                ReplicasWithUnknownState = hasAllRows ? [] : [.. GetReplicas(key).Where(node => GetRow(node, key) is null)],
            }),
        ];

        SiblingSet? GetRow(NodeId node, Key key) => nodes.GetValueOrDefault(node)?.Rows.GetValueOrDefault(key);

        bool HasChanged(Key key, NodeId node) => !Equals(GetRow(node, key), earlier.GetValueOrDefault(node)?.Rows.GetValueOrDefault(key));

        bool IsDivergent(Key key) => GetReplicas(key).Select(node => GetRow(node, key)?.Digest).Distinct().Skip(1).Any();

        ImmutableArray<NodeId> GetReplicas(Key key) =>
            placement.Current.PreferenceListOf(key, options.Quorum.N);
    }
}
