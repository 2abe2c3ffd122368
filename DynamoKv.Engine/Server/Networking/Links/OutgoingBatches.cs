// The frames that a connection takes from a send queue, and the interface of such a connection.
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>
/// Hands the batches of a send queue to a connection, one frame at a time. A message that exceeds the frame size is
/// split into parts. Not thread-safe.
/// </summary>
/// <param name="onGoAway">Called when the peer announces its shutdown.</param>
internal sealed class OutgoingBatches(SendQueue queue, LinkBacklog backlog, PeerCounters counters, Action onGoAway)
{
    private const int MaxPartBytes = NodeGrpcService.MaxFrameBytes - 64; // Leaves space for the part header.

    private List<OutgoingFrame> _taken = [];
    private WireWriter? _part;
    private int _next, _offset;

    public SendQueue Queue => queue;

    public LinkBacklog Backlog => backlog;

    /// <summary>True if batches that were taken from the queue still have frames.</summary>
    public bool HasFrames => _next < _taken.Count;

    /// <summary>True between the first and the last part of a message.</summary>
    public bool IsSplitting => _offset > 0;

    /// <summary>Takes the queued batches, once the previous ones are sent. Returns false if there are none.</summary>
    public bool TryTakeQueued()
    {
        Recycle();
        return queue.TryDequeueAll(ref _taken);
    }

    /// <summary>Returns the next frame, which is valid until the next call.</summary>
    public ReadOnlyMemory<byte> TakeFrame()
    {
        var batch = _taken[_next];
        var (bytes, messages) = (batch.Writer.Written, IsSplitting ? 0 : batch.MessageCount);
        var frame = bytes.Length > NodeGrpcService.MaxFrameBytes ? TakePart(bytes.Span) : bytes;
        _next += IsSplitting ? 0 : 1;
        counters.Sent.RecordFrame(messages, frame.Length);
        return frame;
    }

    /// <summary>Applies a frame from the peer. Newer versions may send other fields.</summary>
    /// <exception cref="Grpc.Core.RpcException">The peer has ended the link.</exception>
    public void ReadReply(ReadOnlySpan<byte> frame)
    {
        RejectionFrame.ThrowIfRejection(frame);
        var reader = new WireReader(frame, new WireSkipCounters());
        if (reader.TrySeekField(FrameField.GoAway))
        {
            onGoAway();
        }

        backlog.Acknowledge(reader.ReadInt64(FrameField.DeliveredBatches));
    }

    /// <summary>Drops the batches of a connection that has ended. It is unknown which of them were delivered.</summary>
    public void Abandon()
    {
        counters.RecordInFlightDrops(_taken.Sum(batch => batch.MessageCount));
        Recycle();
    }

    private void Recycle()
    {
        queue.Recycle(_taken);
        (_next, _offset, _part) = (0, 0, null);
    }

    private ReadOnlyMemory<byte> TakePart(ReadOnlySpan<byte> message)
    {
        var bytes = message.Slice(_offset, Math.Min(MaxPartBytes, message.Length - _offset));
        _offset = (_offset + bytes.Length) % message.Length;
        _part ??= new WireWriter();
        _part.Truncate(0);
        var mark = _part.BeginMessage(FrameField.Part);
        _part.WriteBytes(1, bytes);
        _part.WriteBool(2, !IsSplitting);
        _part.EndMessage(mark);
        return _part.Written;
    }
}

/// <summary>An authenticated connection that sends <see cref="OutgoingBatches"/>.</summary>
internal interface IMessageSender : IDisposable
{
    WireVersions PeerVersions { get; }

    /// <summary>Starts sending the queued messages without blocking. Thread-safe.</summary>
    void Flush();

    /// <summary>Serves the connection. Returns only after a graceful stop, and otherwise throws.</summary>
    /// <param name="stopping">Ends the connection after the remaining messages are sent.</param>
    Task RunAsync(CancellationToken stopping, CancellationToken cancellation);
}
