namespace DynamoKv.Engine.Versioning;

/// <summary>
/// Reads untrusted bytes in the <see cref="CanonicalWriter"/> format. Each value has exactly one encoding, and any
/// other form causes a <see cref="FormatException"/>. Allocations are bounded by the remaining input. <c>subject</c>
/// names the data in error messages.
/// </summary>
internal ref struct CanonicalReader(ReadOnlySpan<byte> bytes, string subject)
{
    // A clock entry has at least a length, a one-letter node ID, an incarnation and a counter.
    private const int MinEntryBytes = 4;

    private readonly ReadOnlySpan<byte> _bytes = bytes;
    private readonly string _subject = subject;
    private int _position;

    public readonly int Remaining => _bytes.Length - _position;

    public readonly int Position => _position;

    public byte ReadByte(string fieldName) => Remaining > 0 ? _bytes[_position++] : throw CreateFormatException($"{fieldName} is missing");

    public ReadOnlySpan<byte> ReadBytes(long length, string fieldName)
    {
        if (length > Remaining)
        {
            throw CreateFormatException($"{fieldName} needs {CountedNoun.Format(length, "byte")}, but only {Remaining} {(Remaining == 1 ? "remains" : "remain")}");
        }

        var slice = _bytes.Slice(_position, (int)length);
        _position += slice.Length;
        return slice;
    }

    public long ReadInt64(long min, string fieldName)
    {
        var start = _position;
        var value = ReadVarint(fieldName);
        return value <= long.MaxValue && (long)value >= min
            ? (long)value
            : throw CreateFormatException($"{fieldName} is out of range", start);
    }

    public Instant ReadInstant(string fieldName) => new(Varint.FromZigZag(ReadVarint(fieldName)));

    public NodeId ReadNodeId(int length, string fieldName)
    {
        var start = _position;
        return NodeIdCache.TryParse(ReadBytes(length, fieldName), out var node) ? node : throw CreateFormatException($"{fieldName} is not a valid node ID", start);
    }

    public VersionActor ReadActor()
    {
        var node = ReadNodeId(ReadByte("the length of a node ID"), "a node name");
        return new VersionActor(node, ReadInt64(0, "an incarnation"));
    }

    public Dot ReadDot() => new(ReadActor(), ReadInt64(1, "the counter of a dot"));

    public VectorClock ReadClock(int maxEntries)
    {
        var start = _position;
        var (count, hasTimes) = ReadClockHeader(maxEntries);
        var entries = new ClockEntry[count];
        for (var i = 0; i < entries.Length; i++)
        {
            entries[i] = ReadClockEntry(hasTimes);
            if (i > 0 && entries[i - 1].Actor.CompareTo(entries[i].Actor) >= 0)
            {
                throw CreateFormatException($"entry {i + 1} of a vector clock is out of order");
            }
        }

        var clock = VectorClock.FromSorted(entries);
        return hasTimes == CanonicalWriter.HasTimestamps(clock)
            ? clock
            : throw CreateFormatException("a vector clock is marked as having timestamps but has none", start);
    }

    /// <summary>Skips a vector clock. Returns false if the clock has timestamps or is not sorted.</summary>
    public bool TrySkipClock()
    {
        var (left, hasTimes) = ReadClockHeader(int.MaxValue);
        for (VersionActor? before = null; left > 0 && !hasTimes; left--)
        {
            var actor = ReadClockEntry(hasTimes).Actor;
            if (before?.CompareTo(actor) >= 0)
            {
                return false;
            }

            before = actor;
        }

        return !hasTimes;
    }

    public readonly void EnsureEndOfInput()
    {
        if (Remaining > 0)
        {
            throw CreateFormatException($"the data is followed by {CountedNoun.Format(Remaining, "unexpected byte")}");
        }
    }

    public readonly FormatException CreateFormatException(string fieldName) => CreateFormatException(fieldName, _position);

    public readonly FormatException CreateFormatException(string fieldName, int position) =>
        new(string.Create(CultureInfo.InvariantCulture, $"The {_subject} is corrupt at byte {position}: {fieldName}."));

    private (long Count, bool HasTimes) ReadClockHeader(int maxEntries)
    {
        var start = _position;
        var header = ReadInt64(0, "the size of a vector clock");
        return header >> 1 <= Math.Min(maxEntries, Remaining / MinEntryBytes)
            ? (header >> 1, (header & 1) == 1)
            : throw CreateFormatException($"a vector clock with {header >> 1} entries is too large", start);
    }

    private ClockEntry ReadClockEntry(bool hasTimes) =>
        new(ReadActor(), ReadInt64(1, "a counter"), hasTimes ? ReadInstant("the timestamp of a vector clock entry") : Instant.Zero);

    private ulong ReadVarint(string fieldName) =>
        // Most varints are one byte long.
        Remaining > 0 && _bytes[_position] < 0x80 ? _bytes[_position++] : ReadMultiByteVarint(fieldName);

    private ulong ReadMultiByteVarint(string fieldName)
    {
        var length = Varint.TryRead(_bytes[_position..], out var value);
        _position += length;
        return length > 0 ? value : ReadVarintSlow(fieldName);
    }

    private ulong ReadVarintSlow(string fieldName)
    {
        var start = _position;
        ulong value = 0;
        for (var shift = 0; shift < 7 * CanonicalWriter.MaxVarintBytes; shift += 7)
        {
            var part = ReadByte(fieldName);
            value |= (ulong)(part & 0x7F) << shift;
            if (part < 0x80)
            {
                var isCanonical = (part != 0 || shift == 0) && (shift < 63 || part == 1);
                return isCanonical ? value : throw CreateFormatException($"{fieldName} is encoded with more bytes than necessary", start);
            }
        }

        throw CreateFormatException($"{fieldName} is longer than 64 bits", start);
    }
}
