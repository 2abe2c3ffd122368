using DynamoKv.Engine.Networking.Sockets;
using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>The callee's end of a message link. It passes frames to the node, and acknowledges them.</summary>
/// <param name="stopping">Completes when this node starts to shut down.</param>
internal sealed class IncomingLink(
    FrameSocket socket, TransportContext context, IncomingStreamHandler intake, Task stopping)
    : SocketLink(socket, context, maxSilence: context.Options.PingAfter * 5)
{
    private readonly WireWriter _reply = new();
    private bool _hasAnnouncedStop;

    /// <summary>False while the node is behind with this peer's frames, so that one link cannot fill its queue.</summary>
    public override bool WantsRead => !intake.IsBacklogged;

    protected override void Receive(WireFrame frame) => intake.Receive(frame);

    protected override bool Send(bool isTick)
    {
        // A caller that does not read gets no more replies, which would pile up.
        if (isTick && Frames.Flush())
        {
            WriteReply();
        }

        return Frames.Flush();
    }

    private void WriteReply()
    {
        _reply.Clear();
        if (stopping.IsCompleted && !_hasAnnouncedStop)
        {
            _hasAnnouncedStop = true;
            _reply.WriteBytes(FrameField.GoAway, []);
        }

        _reply.WriteInt64(FrameField.DeliveredBatches, intake.Acknowledger.TakeDueCount());
        if (_reply.Length > 0)
        {
            Frames.Write(_reply.Written.Span);
        }
    }
}
