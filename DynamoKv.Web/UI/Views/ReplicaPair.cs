namespace DynamoKv.Web.UI.Views;

/// <summary>The two replicas whose Merkle trees are compared.</summary>
internal readonly record struct ReplicaPair(NodeId Left, NodeId Right)
{
    public ReplicaPair Swapped => new(Right, Left);

    /// <summary>Replaces the left node. Choosing the node that is on the right swaps the two.</summary>
    public ReplicaPair WithLeft(NodeId node) => node == Right ? Swapped : this with { Left = node };

    /// <summary>Replaces the right node. Choosing the node that is on the left swaps the two.</summary>
    public ReplicaPair WithRight(NodeId node) => node == Left ? Swapped : this with { Right = node };
}
