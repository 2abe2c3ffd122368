namespace DynamoKv.Engine.Versioning;

/// <summary>
/// The name and the past of a set's only version, read from the set's bytes: enough to know what an overwrite replaces, without an object for the version.
/// </summary>
internal readonly ref struct SoleVersion
{
    private readonly CanonicalReader _past;

    private SoleVersion(Dot dot, CanonicalReader past)
    {
        Dot = dot;
        _past = past;
    }

    /// <summary>The write that made it.</summary>
    public Dot Dot { get; }

    /// <summary>Reads a set's canonical bytes; false: it has more versions than one.</summary>
    public static bool TryRead(ReadOnlySpan<byte> set, out SoleVersion sole)
    {
        var reader = SiblingSetFormat.Versions(set, out var count);
        sole = count == 1 ? new SoleVersion(reader.Dot(), reader) : default;
        return count == 1;
    }

    /// <summary>Whether it was written over this write.</summary>
    public bool HasSeen(Dot dot)
    {
        var reader = _past;
        return reader.ClockCovers(dot);
    }

    /// <summary>Its past and itself as one clock, as <see cref="Sibling.Clock"/>.</summary>
    public VectorClock Clock()
    {
        var reader = _past;
        return reader.Clock(int.MaxValue).IncludingInPlace(Dot);
    }
}
