namespace DynamoKv.Engine.Protocol;

/// <summary>A one-way network link that delays, drops or duplicates messages.</summary>
/// <param name="Sender">The sending node, or null for any node.</param>
/// <param name="Receiver">The receiving node, or null for any node.</param>
public sealed record BadLink(NodeId? Sender, NodeId? Receiver)
{
    public bool IsBetween(NodeId sender, NodeId receiver) => (Sender ?? sender) == sender && (Receiver ?? receiver) == receiver;
}
