namespace DynamoKv.Web.UI.Views.Gossip;

/// <summary>One node's view of the cluster.</summary>
/// <param name="MissingReason">Why the node's view is not available, or null if it is.</param>
/// <param name="Cells">The state of each node, in the order of the grid's rows. Empty without a view.</param>
internal sealed record GossipRow(NodeId Node, NodeStyle Style, string? MissingReason, ImmutableArray<GossipState> Cells)
{
    /// <summary>For each cell, the silence after which the peer was marked as down, or zero if there is none.</summary>
    public ImmutableArray<TimeSpan> Silences { get; init; } = [];

    public bool HasView => MissingReason is null;

    public bool Equals(GossipRow? other) =>
        other is not null && (Node, Style, MissingReason) == (other.Node, other.Style, other.MissingReason)
        && Cells.SequenceEqual(other.Cells) && Silences.SequenceEqual(other.Silences);

    public override int GetHashCode() => Node.GetHashCode();
}
