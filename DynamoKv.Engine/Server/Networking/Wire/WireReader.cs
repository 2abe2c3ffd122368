using System.Buffers.Binary;
using System.Text.Unicode;

namespace DynamoKv.Engine.Networking.Wire;

/// <summary>
/// Reads the fields of a message in ascending order, as they are written. A field that comes later than asked for
/// stays; one that was not asked for is of a newer version: it is skipped and counted.
/// </summary>
/// <param name="bytes">The message, from anywhere: nothing about it is trusted.</param>
/// <param name="tally">Counts what was skipped.</param>
internal ref struct WireReader(ReadOnlySpan<byte> bytes, WireTally tally)
{
    private const int NotRead = 0;
    private const int AtEnd = int.MaxValue;

    private readonly ReadOnlySpan<byte> _bytes = bytes;
    private readonly WireTally _tally = tally;
    private int _position;
    private int _field; // of the value that comes next
    private WireType _type;

    /// <summary>Whether no field is left.</summary>
    public bool IsAtEnd => Next() == AtEnd;

    /// <summary>The number of the field that comes next; <see cref="int.MaxValue"/>: none.</summary>
    public int Next()
    {
        if (_field == NotRead)
        {
            ReadTag();
        }

        return _field;
    }

    /// <summary>Whether this field comes next; everything with a lower number is skipped.</summary>
    public bool Has(int field)
    {
        while (Next() < field)
        {
            Skip();
        }

        return _field == field;
    }

    /// <summary>How often a field of bytes comes in a row; none of them is taken.</summary>
    public int Repeats(int field)
    {
        Has(field);
        var count = 0;
        for (var ahead = this; ahead.Next() == field; count++)
        {
            ahead.Bytes(field);
        }

        return count;
    }

    /// <summary>Skips a field that this version does not know.</summary>
    public void Skip()
    {
        _ = _type switch
        {
            WireType.Varint => (long)Unsigned(),
            WireType.Fixed64 => Take(sizeof(ulong)).Length,
            WireType.Length => TakeLength().Length,
            WireType.Fixed32 => Take(sizeof(uint)).Length,
            _ => throw Bad("has a field with an unknown wire type"),
        };
        _field = NotRead;
        _tally.UnknownFields++;
    }

    /// <summary>Whatever is left is of a newer version.</summary>
    public void End()
    {
        while (!IsAtEnd)
        {
            Skip();
        }
    }

    /// <summary>int64; 0 when it is not there.</summary>
    public long Number(int field) => Has(field) ? (long)Value() : 0;

    /// <summary>The same, optional.</summary>
    public long? NumberOrNull(int field) => Has(field) ? (long)Value() : null;

    /// <summary>int32; 0 when it is not there.</summary>
    public int Count(int field) => Narrow(Number(field));

    /// <summary>The same, optional.</summary>
    public int? CountOrNull(int field) => NumberOrNull(field) is { } number ? Narrow(number) : null;

    /// <summary>sint64.</summary>
    public long Signed(int field) => Varint.FromZigZag((ulong)Number(field));

    /// <summary>A point in time.</summary>
    public Instant Time(int field) => new(Signed(field));

    /// <summary>bool.</summary>
    public bool Flag(int field) => Number(field) != 0;

    /// <summary>An enumeration without gaps.</summary>
    /// <exception cref="UnknownWordException">When this version does not know the value.</exception>
    public T Word<T>(int field)
        where T : struct, Enum
    {
        var value = Number(field);
        return value is >= 0 and <= int.MaxValue && Enum.IsDefined(typeof(T), (int)value)
            ? (T)Enum.ToObject(typeof(T), (int)value)
            : throw new UnknownWordException(typeof(T).Name);
    }

    /// <summary>fixed64.</summary>
    public ulong Hash(int field)
    {
        if (!Has(field))
        {
            return 0;
        }

        Expect(WireType.Fixed64);
        _field = NotRead;
        return BinaryPrimitives.ReadUInt64LittleEndian(Take(sizeof(ulong)));
    }

    /// <summary>bytes that have to be there.</summary>
    public ReadOnlySpan<byte> Bytes(int field)
    {
        if (!Has(field))
        {
            throw Bad($"is missing required field {field}");
        }

        Expect(WireType.Length);
        _field = NotRead;
        return TakeLength();
    }

    /// <summary>The same, as an array of its own, from a message of which nothing else matters.</summary>
    public byte[] BytesOnce(int field) => Bytes(field).ToArray();

    /// <summary>bytes; none when they are not there.</summary>
    public ReadOnlySpan<byte> BytesOrNone(int field) => Has(field) ? Bytes(field) : [];

    /// <summary>A message inside this one that has to be there.</summary>
    public WireReader Message(int field) => new(Bytes(field), _tally);

    /// <summary>string; empty when it is not there.</summary>
    /// <param name="usual">An ASCII text that is not made again when it stands there.</param>
    public string Text(int field, string usual = "")
    {
        if (!Has(field))
        {
            return "";
        }

        var text = Bytes(field);
        return Ascii.Equals(text, usual) ? usual
            : Utf8.IsValid(text) ? Encoding.UTF8.GetString(text)
            : throw Bad("contains a string that is not valid UTF-8");
    }

    /// <summary>The name of a node that has to be there.</summary>
    public NodeId Node(int field) => NodeNames.TryRead(Bytes(field), out var node) ? node : throw Bad("contains an invalid node ID");

    /// <summary>The same, optional.</summary>
    public NodeId? NodeOrNull(int field) => Has(field) ? Node(field) : null;

    /// <summary>A key that has to be there.</summary>
    public Key Key(int field) =>
        Primitives.Key.TryRead(BytesOrNone(field), out var key) ? key : throw Bad("has a missing or invalid key");

    /// <summary>The same, optional.</summary>
    public Key? KeyOrNull(int field) => Has(field) ? Key(field) : null;

    /// <summary>A sibling set that has to be there.</summary>
    public SiblingSet Versions(int field) => SiblingSet.Decode(Bytes(field));

    /// <summary>A clock that has to be there.</summary>
    public VectorClock Clock(int field)
    {
        var reader = new CanonicalReader(Bytes(field), "clock");
        var clock = reader.Clock(int.MaxValue);
        reader.End();
        return clock;
    }

    private readonly WireException Bad(string what) => new($"The message {what} (at byte {_position} of {_bytes.Length}).");

    private readonly int Narrow(long value) => value is >= int.MinValue and <= int.MaxValue ? (int)value : throw Bad("contains a number that is out of range");

    private ulong Value()
    {
        Expect(WireType.Varint);
        _field = NotRead;
        return Unsigned();
    }

    private readonly void Expect(WireType type)
    {
        if (_type != type)
        {
            throw Bad($"uses the wrong wire type for field {_field}");
        }
    }

    private void ReadTag()
    {
        if (_position == _bytes.Length)
        {
            _field = AtEnd;
            return;
        }

        var tag = Unsigned();
        _type = (WireType)(tag & 7);
        _field = tag is >= 8 and <= uint.MaxValue ? (int)(tag >> 3) : throw Bad("has an invalid field number");
    }

    private ReadOnlySpan<byte> TakeLength()
    {
        var length = Unsigned();
        return length <= (ulong)(_bytes.Length - _position) ? Take((int)length) : throw Bad("is truncated");
    }

    private ReadOnlySpan<byte> Take(int bytes)
    {
        if (bytes > _bytes.Length - _position)
        {
            throw Bad("is truncated");
        }

        _position += bytes;
        return _bytes.Slice(_position - bytes, bytes);
    }

    private ulong Unsigned() =>
        _position < _bytes.Length && _bytes[_position] < 0x80 ? _bytes[_position++] : LongVarint(); // most are short

    private ulong LongVarint()
    {
        var length = Varint.TryRead(_bytes[_position..], out var value);
        _position += length;
        return length > 0 ? value : VarintByteByByte();
    }

    private ulong VarintByteByByte()
    {
        ulong value = 0;
        for (var shift = 0; shift < 70; shift += 7)
        {
            if (_position == _bytes.Length)
            {
                throw Bad("is truncated");
            }

            var part = _bytes[_position++];
            value |= (ulong)(part & 0x7F) << shift;
            if (part < 0x80)
            {
                return value;
            }
        }

        throw Bad("contains a number longer than 64 bits");
    }
}
