namespace DynamoKv.Engine.Versioning;

/// <summary>
/// Writes canonical bytes into a buffer that the caller made large enough. Numbers are varints: seven bits a byte, the
/// lowest first, the top bit set on all but the last. Signed numbers are folded so that small ones of both signs stay
/// short.
/// </summary>
internal ref struct CanonicalWriter(Span<byte> buffer)
{
    /// <summary>The longest varint, in bytes.</summary>
    public const int MaxVarintBytes = Varint.MaxBytes;

    /// <summary>The longest node name with its length, in bytes.</summary>
    public const int MaxNodeBytes = NodeId.MaxLength + 1;

    /// <summary>The longest pair of a clock: a node and three numbers, in bytes.</summary>
    public const int MaxEntryBytes = MaxNodeBytes + (3 * MaxVarintBytes);

    private readonly Span<byte> _buffer = buffer;
    private int _position;

    /// <summary>What was written so far.</summary>
    public readonly ReadOnlySpan<byte> Written => _buffer[.._position];

    public void Byte(byte value) => _buffer[_position++] = value;

    public void Number(long value) => Unsigned((ulong)value);

    public void Time(Instant time) => Number(Varint.ZigZag(time.Microseconds));

    public void Bytes(scoped ReadOnlySpan<byte> bytes)
    {
        bytes.CopyTo(_buffer[_position..]);
        _position += bytes.Length;
    }

    public void ShortText(string ascii)
    {
        Byte((byte)ascii.Length);
        var room = _buffer.Slice(_position, ascii.Length);
        for (var index = 0; index < room.Length; index++)
        {
            room[index] = (byte)ascii[index]; // a name is over before an encoder has begun
        }

        _position += room.Length;
    }

    public void Text(string text)
    {
        Number(Encoding.UTF8.GetByteCount(text));
        _position += Encoding.UTF8.GetBytes(text, _buffer[_position..]);
    }

    public void Actor(VersionActor actor)
    {
        ShortText(actor.Node.Value);
        Number(actor.Incarnation);
    }

    public void Dot(Dot dot)
    {
        Actor(dot.Actor);
        Number(dot.Counter);
    }

    /// <summary>Twice the number of pairs, plus one when times follow; then the pairs in their order.</summary>
    public void Clock(VectorClock clock)
    {
        var hasTimes = HasTimes(clock);
        Number((clock.Count * 2L) + (hasTimes ? 1 : 0));
        foreach (var entry in clock.Entries)
        {
            Actor(entry.Actor);
            Number(entry.Counter);
            if (hasTimes)
            {
                Time(entry.UpdatedAt);
            }
        }
    }

    internal static bool HasTimes(VectorClock clock)
    {
        foreach (var entry in clock.Entries)
        {
            if (entry.UpdatedAt != Instant.Zero)
            {
                return true;
            }
        }

        return false;
    }

    private void Unsigned(ulong value) => _position += Varint.Write(_buffer[_position..], value);
}
