namespace DynamoKv.Web.UI.Player.Commands;

/// <summary>A summary of the hints that one node holds for another.</summary>
/// <param name="Keys">The first keys, at most <see cref="MaxKeys"/>.</param>
public sealed record HintTableRow(NodeId Holder, NodeId Target, long Count, IReadOnlyList<Key> Keys, Instant OldestStoredAt)
{
    public const int MaxKeys = 20;

    public static HintTableRow[] FromSnapshot(ClusterSnapshot snapshot) =>
    [
        .. from node in snapshot.Nodes.Values
           from kept in node.KeptHints
           let known = node.Hints.GetValueOrDefault(kept.Target)
           select new HintTableRow(node.Id, kept.Target, kept.Count, [.. known?.Keys.Take(MaxKeys) ?? []], kept.Oldest),
    ];
}
