namespace DynamoKv.Engine.Node;

/// <summary>
/// What a node's requests to others rest on. While a batch leaves it as it was committed, they may leave before the
/// batch's own commit, so that the disks of a write's replicas sync side by side (docs/adr/0054).
/// </summary>
/// <param name="Incarnation">Under which writes are named: one that the disk lost could be taken again.</param>
/// <param name="RingEpoch">By which replicas are chosen: they ask the sender for a newer one.</param>
internal readonly record struct CommitFence(long Incarnation, long RingEpoch)
{
    /// <summary>Whether a message only asks, and promises nothing of what its sender's disk holds.</summary>
    public static bool IsRequest(Message message) =>
        message is Message.BulkPut or Message.ReplicaPut or Message.ReplicaGet or Message.ForwardedRequest;
}
