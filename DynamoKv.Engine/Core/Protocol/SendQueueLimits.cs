namespace DynamoKv.Engine.Protocol;

/// <summary>The limits of a node's queue of messages for one peer, on real nodes and in the simulator.</summary>
internal static class SendQueueLimits
{
    public const int MaxMessages = 32_768;

    /// <summary>A message that is alone in the queue may exceed this limit.</summary>
    public const long MaxBytes = 64L * 1024 * 1024;
}
