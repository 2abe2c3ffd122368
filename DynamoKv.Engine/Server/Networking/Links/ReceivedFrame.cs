using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>A received frame that the node decodes later. The frame is disposed after decoding.</summary>
internal sealed class ReceivedFrame(WireFrame frame, int count, IncomingStreamHandler stream) : IReceivedMessages
{
    private bool _hasLeftQueue;

    public int Count => count;

    public int Bytes { get; } = frame.Bytes.Length;

    public void Read(Action<Message> take)
    {
        LeaveQueue();
        using (frame)
        {
            stream.Decode(frame, take);
        }
    }

    public void LeaveQueue()
    {
        if (!Interlocked.Exchange(ref _hasLeftQueue, true))
        {
            stream.RemoveFromBacklog(this);
        }
    }
}
