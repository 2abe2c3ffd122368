using DynamoKv.Engine.Networking.Faults;
using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>Passes the frames of one incoming stream to the node and updates the peer's counters.</summary>
internal sealed class IncomingStreamHandler
{
    /// <summary>The work that one peer may have waiting in the node's queue, which is a few batches of the loop.</summary>
    private const int MaxBacklogWeight = 8_192;

    private readonly NodeId _sender;
    private readonly IMessageReceiver _receiver;
    private readonly PeerCounters _counters;
    private readonly LinkFaults _faults;
    private readonly MessageFrameReader _reader;
    // Updated by the node's thread, which decodes frames later.
    private readonly WireSkipCounters _deferredSkipCounters = new();
    private readonly DelayedMessageScheduler _delays;
    private readonly Action _closeStream;
    private volatile WireException? _decodeError;
    private int _droppedCount, _backlogWeight;
    private int _pendingBytes; // Bytes decoded on this thread since the last complete message.

    /// <param name="closeStream">Closes the stream when the node finds a malformed message.</param>
    public IncomingStreamHandler(
        NodeId sender, IMessageReceiver receiver, TransportContext context, DelayedMessageScheduler delays,
        Action closeStream)
    {
        (_sender, _receiver, _delays, _closeStream) = (sender, receiver, delays, closeStream);
        (_counters, _faults) = (context.Monitor.GetCounters(sender), context.Faults);
        _reader = new MessageFrameReader(context.Options.MaxMessageBytes, Receive);
        Acknowledger = new BatchAcknowledger(context.Time);
    }

    public BatchAcknowledger Acknowledger { get; }

    /// <summary>True if the node has yet to take so many of this stream's frames that no more should be read.</summary>
    public bool IsBacklogged => Volatile.Read(ref _backlogWeight) >= MaxBacklogWeight;

    public long UnknownFields => _reader.SkipCounters.UnknownFields + _deferredSkipCounters.UnknownFields;

    public long UnknownMessages => _reader.SkipCounters.UnknownMessages + _deferredSkipCounters.UnknownMessages;

    /// <summary>The error that the node found while decoding a frame, or null if there was none.</summary>
    public WireException? DecodeError => _decodeError;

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
        }
        else
        {
            Enqueue(new ReceivedFrame(frame, messages, this));
        }

        if (!_reader.IsReassembling)
        {
            Acknowledger.Record();
        }
    }

    /// <summary>Decodes a queued frame on the node's thread. A malformed message closes the stream.</summary>
    public void Decode(WireFrame frame, Action<Message> take)
    {
        try
        {
            MessageFrameReader.Read(frame.Bytes, _deferredSkipCounters, take);
        }
        catch (WireException error)
        {
            _decodeError = error;
            _closeStream();
        }
    }

    public void RemoveFromBacklog(IReceivedMessages frame) => Interlocked.Add(ref _backlogWeight, -frame.Weight);

    private void Enqueue(IReceivedMessages frame)
    {
        _counters.Received.RecordFrame(frame.Count, frame.Bytes);
        Interlocked.Add(ref _backlogWeight, frame.Weight);
        if (_receiver.Receive(_sender, frame) is var dropped and > 0)
        {
            frame.LeaveQueue();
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
            Acknowledger.Postpone(effect.Delay);
            _delays.Schedule(_sender, effect.Delay, () =>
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
