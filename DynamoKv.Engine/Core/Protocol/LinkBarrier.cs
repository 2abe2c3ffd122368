namespace DynamoKv.Engine.Protocol;

/// <summary>Drops all messages from one group of nodes to another.</summary>
/// <remarks>A barrier is one-way, so a partition needs two barriers per pair of groups.</remarks>
public sealed record LinkBarrier(ImmutableArray<NodeId> Senders, ImmutableArray<NodeId> Receivers)
{
    /// <summary>Returns true if this barrier blocks messages from the sender to the receiver.</summary>
    public bool IsBetween(NodeId sender, NodeId receiver) => Senders.Contains(sender) && Receivers.Contains(receiver);
}
