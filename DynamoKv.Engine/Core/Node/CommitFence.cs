namespace DynamoKv.Engine.Node;

/// <summary>The node state that must be durable before requests that depend on it are sent.</summary>
/// <remarks>
/// If a batch leaves this state unchanged, its requests may be sent before the batch commits, so that the replicas of a
/// write sync their disks in parallel (docs/adr/0036).
/// </remarks>
/// <param name="Incarnation">
/// The incarnation used in new dots. An uncommitted incarnation could be reused after a crash.
/// </param>
/// <param name="RingEpoch">The epoch used to choose replicas. A replica may ask the sender for that membership.</param>
internal readonly record struct CommitFence(long Incarnation, long RingEpoch)
{
    /// <summary>Returns true if a message is a request. Requests do not depend on the sender's stored data.</summary>
    public static bool IsRequest(Message message) =>
        message is Message.BulkPut or Message.ReplicaPut or Message.ReplicaGet or Message.OfForwarding;
}
