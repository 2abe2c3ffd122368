namespace DynamoKv.Engine.Networking;

/// <summary>
/// A batch of received messages that are not yet decoded. The node decodes them just before it steps them, so a queued
/// or dropped batch costs only its bytes.
/// </summary>
internal interface IReceivedMessages
{
    private const int EstimatedRowBytes = 256;

    /// <summary>The number of messages, including messages of unknown kinds.</summary>
    int Count { get; }

    /// <summary>The size of the encoded batch, in bytes.</summary>
    int Bytes { get; }

    /// <summary>The approximate work for the node, in inputs. One message may carry hundreds of rows.</summary>
    int Weight => Math.Max(Count, Bytes / EstimatedRowBytes);

    /// <summary>Decodes the messages in order. Call only once. A malformed message closes the connection.</summary>
    void Read(Action<Message> take);

    /// <summary>Reports that the batch no longer waits, because it was taken or dropped.</summary>
    void LeaveQueue()
    {
    }
}
