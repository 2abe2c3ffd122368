using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>Sends each frame with one write, and splits messages that exceed the frame size into parts.</summary>
/// <param name="onWritten">Called after each frame, or after its last part.</param>
internal sealed class FrameSender(PeerCounters counters, Action onWritten)
{
    private const int MaxPartBytes = NodeGrpcService.MaxFrameBytes - 64; // Leaves space for the part header.

    /// <summary>Sends frames in order. If the stream fails, it is unknown which messages were delivered.</summary>
    public async Task SendAsync(AuthenticatedPeerStream stream, List<OutgoingFrame> frames, CancellationToken cancellation)
    {
        foreach (var frame in frames)
        {
            var bytes = frame.Writer.Written;
            if (bytes.Length > NodeGrpcService.MaxFrameBytes)
            {
                await SendPartsAsync(stream, bytes, cancellation).ConfigureAwait(false);
            }
            else
            {
                await stream.SendAsync(WireFrame.Create(bytes), cancellation).ConfigureAwait(false);
                counters.Sent.RecordFrame(frame.MessageCount, bytes.Length);
            }

            onWritten();
        }
    }

    private async Task SendPartsAsync(AuthenticatedPeerStream stream, ReadOnlyMemory<byte> message, CancellationToken cancellation)
    {
        var part = new WireWriter();
        for (var sent = 0; sent < message.Length; sent += MaxPartBytes)
        {
            var bytes = message.Slice(sent, Math.Min(MaxPartBytes, message.Length - sent));
            part.Truncate(0);
            var mark = part.BeginMessage(FrameField.Part);
            part.WriteBytes(1, bytes.Span);
            part.WriteBool(2, sent + bytes.Length == message.Length);
            part.EndMessage(mark);
            await stream.SendAsync(WireFrame.Create(part.Written), cancellation).ConfigureAwait(false);
            counters.Sent.RecordFrame(sent == 0 ? 1 : 0, part.Length);
        }
    }
}
