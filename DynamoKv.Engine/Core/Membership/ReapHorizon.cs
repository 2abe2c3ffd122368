namespace DynamoKv.Engine.Membership;

/// <summary>An upper bound on the writes that the cluster may have reaped (docs/adr/0068).</summary>
/// <param name="Latest">
/// The highest such dot of each coordinator, sorted by node ID. A node without an entry has not reported one or has
/// left, so any of its writes may have been reaped.
/// </param>
internal sealed record ReapHorizon(ImmutableArray<Dot> Latest)
{
    public static ReapHorizon Unknown { get; } = new([]);

    public bool MayHaveReaped(Dot dot) => !Latest.Any(bound => IsBelow(bound, dot));

    /// <summary>
    /// Returns true if a write preceded this horizon. A bound that covers a whole incarnation proves nothing about that
    /// incarnation, because it also covers future writes.
    /// </summary>
    public bool IsLaterThan(Dot dot) => Latest.Any(bound => bound.Actor.Node == dot.Actor.Node
        && bound.CompareTo(dot) >= 0 && bound != new Dot(dot.Actor, long.MaxValue));

    /// <summary>Merges two horizons. Commutative, associative and idempotent.</summary>
    public ReapHorizon Merge(ReapHorizon other) => Equals(other) ? this : new(
        [.. Latest.Concat(other.Latest).GroupBy(dot => dot.Actor.Node).Select(group => group.Max()).Order()]);

    /// <summary>Raises the existing entries to cover a row and every version that it supersedes.</summary>
    public ReapHorizon Cover(SiblingSet versions)
    {
        var covering = this;
        foreach (var entry in versions.Context.Entries)
        {
            var dot = new Dot(entry.Actor, entry.Counter);
            covering = covering.MayHaveReaped(dot) ? covering : covering.Merge(new ReapHorizon([dot]));
        }

        return covering;
    }

    public bool Equals(ReapHorizon? other) => other is not null && Latest.AsSpan().SequenceEqual(other.Latest.AsSpan());

    public override int GetHashCode() => Latest.Length;

    public byte[] Encode() => Encoding.UTF8.GetBytes(string.Join(' ', Latest));

    /// <exception cref="FormatException">The bytes are not an encoded horizon.</exception>
    public static ReapHorizon Decode(ReadOnlySpan<byte> bytes) => Unknown.Merge(new ReapHorizon(
    [
        .. Encoding.UTF8.GetString(bytes).Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(text =>
            Dot.TryParse(text, out var dot) ? dot : throw new FormatException("The reap horizon is not a list of dots.")),
    ]));

    private static bool IsBelow(Dot bound, Dot dot) => bound.Actor.Node == dot.Actor.Node && bound.CompareTo(dot) < 0;
}
