using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Versioning;

/// <summary>
/// An immutable, sorted set of a key's concurrent versions. The context is derived from the versions, so the two cannot
/// disagree. <see cref="VersionRules"/> defines puts and merges.
/// </summary>
public sealed partial class SiblingSet : IEquatable<SiblingSet>
{
    private Sibling[]? _siblings; // Null until the set is decoded.
    private byte[]? _bytes; // Null until the set is encoded.
    private VectorClock? _context;
    private ulong _digest;
    private int? _singleValueLength; // The value's length if the set is known to hold exactly one value, without a TTL.

    private SiblingSet(Sibling[]? sorted, byte[]? bytes = null) => (_siblings, _bytes) = (sorted, bytes);

    public static SiblingSet Empty { get; } = new([]);

    public ImmutableArray<Sibling> Siblings => ImmutableCollectionsMarshal.AsImmutableArray(DecodedSiblings);

    /// <summary>The number of versions, including tombstones.</summary>
    public int Count => _singleValueLength is null ? DecodedSiblings.Length : 1;

    public bool IsEmpty => _siblings is [];

    public bool HasLiveValue => LiveCount > 0;

    public int LiveCount
    {
        get
        {
            if (_singleValueLength is not null)
            {
                return 1;
            }

            var count = 0;
            foreach (var sibling in DecodedSiblings)
            {
                count += sibling.IsTombstone ? 0 : 1;
            }

            return count;
        }
    }

    internal long TotalValueBytes
    {
        get
        {
            if (_singleValueLength is { } length)
            {
                return length;
            }

            var sum = 0L;
            foreach (var sibling in DecodedSiblings)
            {
                sum += sibling.Value.Length;
            }

            return sum;
        }
    }

    /// <summary>Returns true if the context includes every version. A null context matches only an empty set.</summary>
    internal bool IsCoveredBy(VectorClock? context)
    {
        foreach (var sibling in DecodedSiblings)
        {
            if (context?.Covers(sibling.Dot) != true)
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>
    /// Returns the set with expired values replaced by tombstones, or this instance if none have expired. Use the
    /// result only for client responses. Nodes store, send and compare the set as it was written.
    /// </summary>
    public SiblingSet AsOf(Instant now)
    {
        foreach (var sibling in DecodedSiblings)
        {
            if (sibling.IsExpiredAt(now))
            {
                return new([.. DecodedSiblings.Select(version => version.IsExpiredAt(now) ? version.ToTombstone() : version)]);
            }
        }

        return this;
    }

    /// <summary>The merge of the vector clocks of all siblings, computed on first use.</summary>
    public VectorClock Context => _context ??= MergeClocks();

    /// <summary>A cached, machine-independent hash of the encoding. Only the empty set has digest 0.</summary>
    public ulong Digest => _digest != 0 || IsEmpty ? _digest : _digest = _bytes is { } bytes ? SiblingSetFormat.ComputeDigest(bytes) : SiblingSetFormat.ComputeDigest(this);

    /// <summary>
    /// Creates a set from versions in any order and removes duplicates. Superseded versions are not removed, because
    /// that depends on the versioning mode (see <see cref="VersionRules.Merge"/>).
    /// </summary>
    public static SiblingSet Of(IEnumerable<Sibling> siblings)
    {
        Sibling[] sorted = [.. siblings];
        Array.Sort(sorted, Sibling.Compare);
        var count = 0;
        foreach (var sibling in sorted)
        {
            if (count == 0 || !sibling.Equals(sorted[count - 1]))
            {
                sorted[count++] = sibling;
            }
        }

        return FromSorted(sorted.AsSpan(0, count).ToArray());
    }

    /// <summary>Returns the canonical encoding. Two sets have the same bytes if and only if they are equal.</summary>
    public byte[] Encode() => _bytes is { } bytes ? [.. bytes] : SiblingSetFormat.Encode(this);

    /// <summary>Decodes the output of <see cref="Encode"/>.</summary>
    /// <exception cref="FormatException">The bytes are not a canonical sibling set.</exception>
    public static SiblingSet Decode(ReadOnlySpan<byte> bytes) => SiblingSetFormat.Decode(bytes);

    public bool Equals(SiblingSet? other) =>
        ReferenceEquals(this, other)
        || (other is not null && (_bytes is null || other._bytes is null ? Span.SequenceEqual(other.Span) : HasSameEncodedBytes(other)));

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as SiblingSet);

    /// <summary>Returns a hash code that varies between processes.</summary>
    public override int GetHashCode()
    {
        var hash = 17;
        foreach (var sibling in DecodedSiblings)
        {
            hash = unchecked((hash * 31) + sibling.GetHashCode());
        }

        return hash;
    }

    public override string ToString() => $"{{{string.Join(", ", DecodedSiblings.AsEnumerable())}}}";

    /// <summary>True if every version is a tombstone or has a TTL, so that the row will eventually be reaped.</summary>
    internal bool IsTemporary => _singleValueLength is null
        && Array.TrueForAll(DecodedSiblings, static version => version.IsTombstone || version.ExpiresAt is not null);

    internal ReadOnlySpan<Sibling> Span => DecodedSiblings;

    /// <summary>The cached canonical encoding. Callers must not modify the array.</summary>
    internal byte[] EncodedBytes => _bytes ??= SiblingSetFormat.Encode(this);

    internal int EncodedSize => _bytes?.Length ?? SiblingSetFormat.GetEncodedSize(this);

    internal static SiblingSet Single(Sibling sibling) => new([sibling]);

    internal static SiblingSet FromSorted(Sibling[] sorted, byte[]? bytes = null) => sorted.Length == 0 ? Empty : new(sorted, bytes);

    /// <summary>Wraps trusted bytes from memory or a checksummed row, and decodes them on first use.</summary>
    internal static SiblingSet FromTrustedBytes(byte[] bytes) => SiblingSetFormat.IsEmpty(bytes) ? Empty : new(null, bytes);

    /// <summary>Wraps bytes that are known to encode exactly one live version.</summary>
    internal static SiblingSet FromSingleValueBytes(byte[] bytes, int length) => new(null, bytes) { _singleValueLength = length };

    internal bool HasSameEncodedBytes(SiblingSet other) =>
        _bytes is { } bytes && other._bytes is { } others && bytes.AsSpan().SequenceEqual(others);

    // Two threads may both decode the set, which is harmless because the results are equal.
    private Sibling[] DecodedSiblings => _siblings ??= SiblingSetFormat.DecodeSiblings(_bytes!);

    private VectorClock MergeClocks()
    {
        var context = VectorClock.Empty;
        foreach (var sibling in DecodedSiblings)
        {
            context = context.Merge(sibling.Clock);
        }

        return context;
    }
}
