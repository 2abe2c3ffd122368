using DynamoKv.Engine.Networking;

namespace DynamoKv.Web.Hosting.ScenarioNodes;

/// <summary>
/// Records when each message reaches the node. The event loop decodes a frame, so the time includes the wait in the
/// node's input queue.
/// </summary>
internal sealed class TimedMessageReceiver(IMessageReceiver inner, NodeTraceWriter trace) : IMessageReceiver
{
    public bool TryReceive(NodeId sender, Message message)
    {
        trace.RecordMessage(sender, message, isSent: false);
        return inner.TryReceive(sender, message);
    }

    public int Receive(NodeId sender, IReceivedMessages messages) =>
        inner.Receive(sender, new TimedFrame(sender, messages, trace));

    private sealed class TimedFrame(NodeId sender, IReceivedMessages frame, NodeTraceWriter trace) : IReceivedMessages
    {
        public int Count => frame.Count;

        public int Bytes => frame.Bytes;

        public void LeaveQueue() => frame.LeaveQueue();

        public void Read(Action<Message> take) => frame.Read(message =>
        {
            trace.RecordMessage(sender, message, isSent: false);
            take(message);
        });
    }
}
