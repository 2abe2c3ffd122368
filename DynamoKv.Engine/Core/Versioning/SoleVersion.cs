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

    /// <summary>The most pairs that its <see cref="Clock"/> has.</summary>
    public int MostPairs => (int)(Varint.ReadKnown(Past) >> 1) + 1;

    private ReadOnlySpan<byte> Actor => _bytes[..ActorEnd(_bytes, 0)];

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
        var past = Past;
        var actor = other.Actor;
        return Find(past, actor).CounterAt is var at and > 0 && Varint.ReadKnown(past[at..]) >= Varint.ReadKnown(other._bytes[actor.Length..]);
    }

    /// <summary>Its past and itself as one clock, as <see cref="Sibling.Clock"/>.</summary>
    public VectorClock Clock()
    {
        var reader = new CanonicalReader(_bytes, Subject);
        var dot = reader.Dot();
        return reader.Clock(int.MaxValue).IncludingInPlace(dot);
    }

    /// <summary>Writes its <see cref="Clock"/>. Where its actor has written the key before, that is its past with one counter raised.</summary>
    public void WriteClock(ref CanonicalWriter to)
    {
        var past = Past;
        var actor = Actor;
        var (at, end) = Find(past, actor);
        var counter = Varint.ReadKnown(_bytes[actor.Length..]);
        if (at == 0 || HasTimes(past))
        {
            to.Clock(Clock());
            return;
        }

        to.Bytes(past[..at]);
        to.Number((long)Math.Max(counter, Varint.ReadKnown(past[at..])));
        to.Bytes(past[Varint.End(past, at)..end]);
    }

    /// <summary>Where an actor's counter stands in a clock (0: it has none), and where the clock ends.</summary>
    private static (int CounterAt, int End) Find(ReadOnlySpan<byte> clock, ReadOnlySpan<byte> actor)
    {
        var (found, at) = (0, Varint.End(clock, 0));
        for (var left = Varint.ReadKnown(clock) >> 1; left > 0; left--)
        {
            var isSought = clock[at..].StartsWith(actor);
            var counterAt = isSought ? at + actor.Length : ActorEnd(clock, at);
            found = isSought ? counterAt : found;
            at = Varint.End(clock, counterAt);
            at = HasTimes(clock) ? Varint.End(clock, at) : at;
        }

        return (found, at);
    }

    private static bool HasTimes(ReadOnlySpan<byte> clock) => (clock[0] & 1) == 1;

    private static int ActorEnd(ReadOnlySpan<byte> bytes, int at) => Varint.End(bytes, at + 1 + bytes[at]);
}
