using DynamoKv.Engine.Networking;

namespace DynamoKv.Tests.Hosting;

/// <summary>A frame with the given messages, as a link would deliver them.</summary>
internal sealed class MessageListFrame(params Message[] messages) : IReceivedMessages
{
    public int Count => messages.Length;

    public int Bytes => 100;

    public void Read(Action<Message> take) => Array.ForEach(messages, take);
}
