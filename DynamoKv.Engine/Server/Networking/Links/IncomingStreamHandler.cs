using DynamoKv.Engine.Networking.Faults;
using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>Passes the frames of one incoming stream to the node and updates the peer's counters.</summary>
internal sealed class IncomingStreamHandler
{
    private readonly NodeId _sender;
    private readonly IMessageReceiver _receiver;
    private readonly PeerCounters _counters;
    private readonly LinkFaults _faults;
    private readonly MessageFrameReader _reader;
    // Updated by the node's thread, which decodes frames later.
    private readonly WireSkipCounters _deferredSkipCounters = new();
    private readonly Action<NodeId, TimeSpan, Action> _scheduleDelivery;
    private readonly Action _closeStream;
    private volatile WireException? _decodeError;
    private int _droppedCount;
    private int _pendingBytes; // Bytes decoded on this thread since the last complete message.

    /// <param name="closeStream">Closes the stream when the node finds a malformed message.</param>
    public IncomingStreamHandler(
        NodeId sender, IMessageReceiver receiver, PeerCounters counters, LinkFaults faults, int maxMessageBytes,
        Action<NodeId, TimeSpan, Action> scheduleDelivery, Action closeStream)
    {
        (_sender, _receiver, _counters, _faults, _scheduleDelivery, _closeStream) = (sender, receiver, counters, faults, scheduleDelivery, closeStream);
        _reader = new MessageFrameReader(maxMessageBytes, Receive);
    }

    public long UnknownFields => _reader.SkipCounters.UnknownFields + _deferredSkipCounters.UnknownFields;

    public long UnknownMessages => _reader.SkipCounters.UnknownMessages + _deferredSkipCounters.UnknownMessages;

    /// <summary>The error that the node found while decoding a frame, or null if there was none.</summary>
    public WireException? DecodeError => _decodeError;

    /// <inheritdoc cref="MessageFrameReader.IsReassembling"/>
    public bool IsReassembling => _reader.IsReassembling;

    /// <summary>Accepts a frame and disposes it after it has been decoded.</summary>
    /// <exception cref="WireException">The frame is malformed.</exception>
    public void Receive(WireFrame frame)
    {
        var (messages, hasPart) = MessageFrameReader.Scan(frame.Bytes);
        if (hasPart || _faults.HasFaults)
        {
            using (frame)
            {
                DecodeInline(frame);
            }

            return;
        }

        _counters.Received.RecordFrame(messages, frame.Bytes.Length);
        if (_receiver.Receive(_sender, new ReceivedFrame(frame, messages, _deferredSkipCounters, OnMalformed)) is var dropped and > 0)
        {
            _counters.RecordReceiverFullDrops(dropped);
        }
    }

    private void DecodeInline(WireFrame frame)
    {
        (_droppedCount, _pendingBytes) = (0, int.CreateSaturating((long)_pendingBytes + frame.Bytes.Length));
        var messages = _reader.Read(frame.Bytes);
        _counters.Received.RecordFrame(messages, frame.Bytes.Length);
        if (_droppedCount > 0)
        {
            _counters.RecordReceiverFullDrops(_droppedCount);
        }
    }

    private void OnMalformed(WireException error)
    {
        _decodeError = error;
        _closeStream();
    }

    private void Receive(Message message)
    {
        if (_faults.HasFaults)
        {
            ReceiveWithFaults(message);
        }
        else
        {
            _droppedCount += _receiver.Receive(_sender, new ReassembledMessage(message, _pendingBytes));
        }

        _pendingBytes = 0;
    }

    private void ReceiveWithFaults(Message message)
    {
        var effect = _faults.Evaluate(_sender, LinkDirections.Incoming);
        if (effect.Copies == 0)
        {
            _counters.RecordFaultDrop();
        }

        for (var copy = 0; copy < effect.Copies; copy++)
        {
            _scheduleDelivery(_sender, effect.Delay, () =>
            {
                if (!_receiver.TryReceive(_sender, message))
                {
                    _counters.RecordReceiverFullDrops(1);
                }
            });
        }
    }

    /// <summary>A reassembled multipart message, whose size counts toward the input queue's byte limit.</summary>
    private sealed record ReassembledMessage(Message Message, int Bytes) : IReceivedMessages
    {
        public int Count => 1;

        public void Read(Action<Message> take) => take(Message);
    }
}
