namespace DynamoKv.Client.Retries;

/// <summary>Tells a get that is still receiving a large value from one whose node has not responded.</summary>
internal sealed class ReadProgress(TimeSpan? quorumTimeout)
{
    /// <summary>The timeout that the get sends to the node, if any.</summary>
    public TimeSpan? QuorumTimeout => quorumTimeout;

    /// <summary>True once the headers of the current attempt's response have arrived.</summary>
    public bool HasResponseStarted { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }
}
