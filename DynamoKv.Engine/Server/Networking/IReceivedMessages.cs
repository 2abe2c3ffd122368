namespace DynamoKv.Engine.Networking;

/// <summary>
/// A batch of received messages that are not yet decoded. The consumer decodes them on its own thread, which costs less
/// than passing objects between CPU cores.
/// </summary>
internal interface IReceivedMessages
{
    /// <summary>The number of messages, including messages of unknown kinds.</summary>
    int Count { get; }

    /// <summary>The size of the encoded batch, in bytes.</summary>
    int Bytes { get; }

    /// <summary>Decodes the messages in order. Call only once. A malformed message closes the connection.</summary>
    void Read(Action<Message> take);
}
