using System.Buffers;
using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>Decodes the frames of one stream into messages and reassembles multipart messages.</summary>
internal sealed class MessageFrameReader(int maxMessageBytes, Action<Message> onMessage)
{
    private ArrayBufferWriter<byte>? _reassemblyBuffer;

    public WireSkipCounters SkipCounters { get; } = new();

    /// <summary>True between the first and the last part of a message.</summary>
    public bool IsReassembling => _reassemblyBuffer is not null;

    /// <summary>Decodes a frame and returns the number of complete, recognized messages.</summary>
    /// <exception cref="WireException">The frame is malformed. Earlier messages were already delivered.</exception>
    public int Read(ReadOnlySpan<byte> frame)
    {
        var reader = new WireReader(frame, SkipCounters);
        var messages = ReadEnvelopes(ref reader, SkipCounters, onMessage);
        if (reader.TrySeekField(FrameField.Part))
        {
            messages += ReadPart(reader.ReadMessage(FrameField.Part));
        }

        reader.SkipRemainingFields();
        return messages;
    }

    /// <summary>Decodes a frame that contains only complete messages, as determined by <see cref="Scan"/>.</summary>
    /// <exception cref="WireException">The frame is malformed. Earlier messages were already delivered.</exception>
    public static int Read(ReadOnlySpan<byte> frame, WireSkipCounters skipCounters, Action<Message> onMessage)
    {
        var reader = new WireReader(frame, skipCounters);
        var messages = ReadEnvelopes(ref reader, skipCounters, onMessage);
        reader.SkipRemainingFields();
        return messages;
    }

    /// <summary>Counts a frame's messages without decoding them, and checks for a partial message.</summary>
    /// <exception cref="WireException">The frame is malformed.</exception>
    public static (int Messages, bool HasPart) Scan(ReadOnlySpan<byte> frame)
    {
        var reader = new WireReader(frame, new WireSkipCounters());
        var messages = 0;
        for (; reader.TrySeekField(FrameField.Envelopes); messages++)
        {
            reader.ReadBytes(FrameField.Envelopes);
        }

        var hasPart = reader.TrySeekField(FrameField.Part);
        reader.SkipRemainingFields();
        return (messages, hasPart);
    }

    private static int ReadEnvelopes(ref WireReader reader, WireSkipCounters skipCounters, Action<Message> onMessage)
    {
        var messages = 0;
        while (reader.TrySeekField(FrameField.Envelopes))
        {
            if (EnvelopeCodec.Read(reader.ReadBytes(FrameField.Envelopes), skipCounters) is { } message)
            {
                onMessage(message);
                messages++;
            }
        }

        return messages;
    }

    private int ReadPart(WireReader part)
    {
        var bytes = part.ReadBytes(1);
        _reassemblyBuffer ??= new ArrayBufferWriter<byte>(2 * bytes.Length);
        if (_reassemblyBuffer.WrittenCount > maxMessageBytes - bytes.Length)
        {
            throw new WireException($"A multipart message exceeds the limit of {maxMessageBytes:N0} bytes.");
        }

        _reassemblyBuffer.Write(bytes);
        if (!part.ReadBool(2))
        {
            return 0;
        }

        var whole = new WireReader(_reassemblyBuffer.WrittenSpan, SkipCounters);
        _reassemblyBuffer = null;
        return ReadEnvelopes(ref whole, SkipCounters, onMessage);
    }
}
