// Writes Protobuf by hand, into bytes that are used again for the next frame.
using System.Buffers.Binary;

namespace DynamoKv.Engine.Networking.Wire;

/// <summary>
/// Writes the fields of wire.proto in ascending order, as every serializer of Protobuf does; defaults are left out. It
/// allocates nothing once its bytes are large enough. For one thread at a time.
/// </summary>
internal sealed class WireWriter
{
    private const int FirstBytes = 1024;
    private const int KeptBytes = 1 << 20;

    private byte[] _bytes = new byte[FirstBytes];
    private int _position;

    /// <summary>How much was written.</summary>
    public int Length => _position;

    /// <summary>What was written; good until the next write.</summary>
    public ReadOnlyMemory<byte> Written => _bytes.AsMemory(0, _position);

    /// <summary>Forgets what was written; an unusually large buffer is given up.</summary>
    public void Clear()
    {
        _position = 0;
        if (_bytes.Length > KeptBytes)
        {
            _bytes = new byte[FirstBytes];
        }
    }

    /// <summary>Forgets what was written after this length.</summary>
    public void CutTo(int length) => _position = length;

    /// <summary>int64, int32, uint32, an enumeration.</summary>
    public void Number(int field, long value)
    {
        if (value != 0)
        {
            NumberAlways(field, value);
        }
    }

    /// <summary>The same, optional: null is left out, 0 is not.</summary>
    public void Number(int field, long? value)
    {
        if (value is { } number)
        {
            NumberAlways(field, number);
        }
    }

    /// <summary>sint64: short for small numbers of both signs.</summary>
    public void Signed(int field, long value) => Number(field, Varint.ZigZag(value));

    /// <summary>A point in time as sint64.</summary>
    public void Time(int field, Instant time) => Signed(field, time.Microseconds);

    /// <summary>bool.</summary>
    public void Flag(int field, bool value) => Number(field, value ? 1 : 0);

    /// <summary>fixed64: a hash.</summary>
    public void Hash(int field, ulong value)
    {
        if (value == 0)
        {
            return;
        }

        Tag(field, WireType.Fixed64);
        BinaryPrimitives.WriteUInt64LittleEndian(Room(sizeof(ulong)), value);
        _position += sizeof(ulong);
    }

    /// <summary>string; the empty one is left out.</summary>
    public void Text(int field, string? value)
    {
        if (!string.IsNullOrEmpty(value))
        {
            TextAlways(field, value);
        }
    }

    /// <summary>The name of a node, as string; null is left out.</summary>
    public void Node(int field, NodeId? node)
    {
        if (node?.Value is { } name)
        {
            Tag(field, WireType.Length);
            var writer = new CanonicalWriter(Room(CanonicalWriter.MaxNodeBytes));
            writer.ShortText(name);
            _position += writer.Written.Length;
        }
    }

    /// <summary>A key, as string; null is left out.</summary>
    public void Key(int field, Key? key) => Text(field, key?.Text);

    /// <summary>bytes, written even when there are none.</summary>
    public void Bytes(int field, ReadOnlySpan<byte> value)
    {
        Tag(field, WireType.Length);
        Unsigned((ulong)value.Length);
        Append(value);
    }

    /// <summary>Writes bytes as they are, such as the fields of another writer.</summary>
    public void Append(ReadOnlySpan<byte> bytes)
    {
        bytes.CopyTo(Room(bytes.Length));
        _position += bytes.Length;
    }

    /// <summary>A sibling set, as the bytes that are also stored and hashed.</summary>
    public void Versions(int field, SiblingSet versions) => Bytes(field, versions.Bytes);

    /// <summary>A clock, as its canonical bytes.</summary>
    public void Clock(int field, VectorClock clock)
    {
        var mark = Open(field);
        var writer = new CanonicalWriter(Room(CanonicalWriter.MaxVarintBytes + (clock.Count * CanonicalWriter.MaxEntryBytes)));
        writer.Clock(clock);
        _position += writer.Written.Length;
        Close(mark);
    }

    /// <summary>Begins a message inside this one.</summary>
    /// <returns>To be given to <see cref="Close"/>.</returns>
    public int Open(int field)
    {
        Tag(field, WireType.Length);
        Room(1);
        return _position++;
    }

    /// <summary>
    /// Ends a message inside this one: only now its length is known, and may need more than the one byte kept for it.
    /// </summary>
    public void Close(int mark)
    {
        var start = mark + 1;
        var length = _position - start;
        if (length >= 0x80)
        {
            var more = SizeOf((uint)length) - 1;
            Room(more);
            _bytes.AsSpan(start, length).CopyTo(_bytes.AsSpan(start + more));
            _position += more;
        }

        Varint.Write(_bytes.AsSpan(mark, SizeOf((uint)length)), (ulong)length);
    }

    private void NumberAlways(int field, long value)
    {
        Tag(field, WireType.Varint);
        Unsigned((ulong)value);
    }

    private void TextAlways(int field, string value)
    {
        Tag(field, WireType.Length);
        if (value.Length <= 0x7F / 3)
        {
            var written = Encoding.UTF8.GetBytes(value, Room(0x80)[1..]);
            _bytes[_position] = (byte)written;
            _position += written + 1;
            return;
        }

        Unsigned((ulong)Encoding.UTF8.GetByteCount(value));
        _position += Encoding.UTF8.GetBytes(value, Room(Encoding.UTF8.GetMaxByteCount(value.Length)));
    }

    private void Tag(int field, WireType type) => Unsigned(((uint)field << 3) | (uint)type);

    private void Unsigned(ulong value) => _position += Varint.Write(Room(Varint.MaxBytes), value);

    private static int SizeOf(uint value) => value < 1 << 14 ? value < 1 << 7 ? 1 : 2 : value < 1 << 21 ? 3 : value < 1 << 28 ? 4 : 5;

    private Span<byte> Room(int bytes)
    {
        if (_bytes.Length - _position < bytes)
        {
            // With room to spare: else the field after a long value would double it.
            Array.Resize(ref _bytes, (int)Math.Min(Array.MaxLength, Math.Max(2L * _bytes.Length, (long)_position + bytes + FirstBytes)));
        }

        return _bytes.AsSpan(_position);
    }
}

/// <summary>How a field's value is laid out.</summary>
internal enum WireType
{
    Varint = 0,
    Fixed64 = 1,
    Length = 2,
    Fixed32 = 5,
}
