namespace DynamoKv.Engine.Versioning;

/// <summary>
/// The name and the past of a set's only version, read from bytes that are known to be canonical: enough to know what an
/// overwrite replaces, without an object for the version. An actor has one spelling, so actors are compared as bytes.
/// </summary>
internal readonly ref struct SoleVersion
{
    private const string Subject = "version";

    private readonly ReadOnlySpan<byte> _bytes; // from its dot on

    private SoleVersion(ReadOnlySpan<byte> bytes) => _bytes = bytes;

    /// <summary>The write that made it.</summary>
    public Dot Dot => new CanonicalReader(_bytes, Subject).Dot();

    private ReadOnlySpan<byte> Past => _bytes[Varint.End(_bytes, ActorEnd(_bytes, 0))..];

    /// <summary>Reads a set's bytes; false: they spell no single version.</summary>
    public static bool TryRead(ReadOnlySpan<byte> set, out SoleVersion sole)
    {
        sole = set is [SiblingSetFormat.Version, 1, .. var version] ? new SoleVersion(version) : default;
        return !sole._bytes.IsEmpty;
    }

    /// <summary>Whether it was written over this write.</summary>
    public bool HasSeen(Dot dot) => new CanonicalReader(Past, Subject).ClockCovers(dot);

    /// <summary>Whether it was written over another version.</summary>
    public bool HasSeen(SoleVersion other)
    {
        var actor = other._bytes[..ActorEnd(other._bytes, 0)];
        var past = Past;
        var size = Varint.ReadKnown(past);
        for (var (left, at) = (size >> 1, Varint.End(past, 0)); left > 0; left--)
        {
            if (past[at..].StartsWith(actor))
            {
                return Varint.ReadKnown(past[(at + actor.Length)..]) >= Varint.ReadKnown(other._bytes[actor.Length..]);
            }

            at = Varint.End(past, ActorEnd(past, at));
            at = (size & 1) == 0 ? at : Varint.End(past, at); // the pair's time
        }

        return false;
    }

    /// <summary>Its past and itself as one clock, as <see cref="Sibling.Clock"/>.</summary>
    public VectorClock Clock()
    {
        var reader = new CanonicalReader(_bytes, Subject);
        var dot = reader.Dot();
        return reader.Clock(int.MaxValue).IncludingInPlace(dot);
    }

    private static int ActorEnd(ReadOnlySpan<byte> bytes, int at) => Varint.End(bytes, at + 1 + bytes[at]);
}
