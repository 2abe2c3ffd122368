using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Versioning;

/// <summary>
/// The versions of one key that no other known write supersedes; sorted by dot, then past. Immutable. It keeps no clock
/// of its own: what it has seen is what its versions have seen, so that nothing can contradict them.
/// </summary>
/// <remarks>How sets are written and merged is the business of <see cref="VersionRules"/>.</remarks>
public sealed partial class SiblingSet : IEquatable<SiblingSet>
{
    private Sibling[]? _siblings; // null: nobody has looked at them yet
    private byte[]? _bytes; // null: nobody has asked for them yet
    private VectorClock? _context;
    private ulong _digest;
    private int? _soleValue; // known to be one value of so many bytes, though nobody has looked

    private SiblingSet(Sibling[]? sorted, byte[]? bytes = null) => (_siblings, _bytes) = (sorted, bytes);

    /// <summary>The set of a key that was never written.</summary>
    public static SiblingSet Empty { get; } = new([]);

    /// <summary>The versions, sorted.</summary>
    public ImmutableArray<Sibling> Siblings => ImmutableCollectionsMarshal.AsImmutableArray(Opened);

    /// <summary>How many versions there are, tombstones included.</summary>
    public int Count => _soleValue is null ? Opened.Length : 1;

    /// <summary>True when no version is known.</summary>
    public bool IsEmpty => _siblings is [];

    /// <summary>False for the empty set and for tombstones only.</summary>
    public bool HasLiveValue => LiveCount > 0;

    /// <summary>How many versions are no tombstones.</summary>
    public int LiveCount
    {
        get
        {
            if (_soleValue is not null)
            {
                return 1;
            }

            var count = 0;
            foreach (var sibling in Opened)
            {
                count += sibling.IsTombstone ? 0 : 1;
            }

            return count;
        }
    }

    /// <summary>The bytes of all values together.</summary>
    internal long ValueBytes
    {
        get
        {
            if (_soleValue is { } length)
            {
                return length;
            }

            var sum = 0L;
            foreach (var sibling in Opened)
            {
                sum += sibling.Value.Length;
            }

            return sum;
        }
    }

    /// <summary>Whether a context covers every version; without one only the empty set is seen.</summary>
    internal bool IsSeenWith(VectorClock? context)
    {
        foreach (var sibling in Opened)
        {
            if (context?.Covers(sibling.Dot) != true)
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>
    /// The set as it reads at a time: values whose time is over stand as tombstones. For answers only: stored, sent and
    /// compared is the set as it was written. This very object when nothing is over.
    /// </summary>
    public SiblingSet AsOf(Instant now)
    {
        foreach (var sibling in Opened)
        {
            if (!sibling.IsTombstone && sibling.IsDeletedAt(now))
            {
                return new([.. Opened.Select(one => !one.IsTombstone && one.IsDeletedAt(now) ? one.Expired() : one)]);
            }
        }

        return this;
    }

    /// <summary>
    /// Everything this set has seen: the merge of all siblings' clocks. Made when first asked for, then kept.
    /// </summary>
    public VectorClock Context => _context ??= MergeClocks();

    /// <summary>
    /// A hash of the canonical bytes, the same on every machine; 0 for the empty set only. Made when first asked for,
    /// then kept.
    /// </summary>
    public ulong Digest => _digest != 0 || IsEmpty ? _digest : _digest = _bytes is { } bytes ? SiblingSetFormat.Digest(bytes) : SiblingSetFormat.Digest(this);

    /// <summary>
    /// A set of these versions, in any order; equal ones count once. It does not drop what others supersede:
    /// that depends on the mode, see <see cref="VersionRules.Merge"/>.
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

    /// <summary>
    /// Canonical bytes: equal sets have equal bytes and different sets different ones; stored, sent and hashed alike.
    /// </summary>
    public byte[] Encode() => _bytes is { } bytes ? [.. bytes] : SiblingSetFormat.Encode(this);

    /// <summary>Reads what <see cref="Encode"/> wrote.</summary>
    /// <exception cref="FormatException">
    /// When the bytes are no canonical sibling set; says what is wrong and at which byte.
    /// </exception>
    public static SiblingSet Decode(ReadOnlySpan<byte> bytes) => SiblingSetFormat.Decode(bytes);

    /// <summary>Same versions.</summary>
    public bool Equals(SiblingSet? other) =>
        ReferenceEquals(this, other)
        || (other is not null && (_bytes is null || other._bytes is null ? Span.SequenceEqual(other.Span) : HasBytesOf(other)));

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as SiblingSet);

    /// <summary>A hash for tables of this process; differs from process to process.</summary>
    public override int GetHashCode()
    {
        var hash = 17;
        foreach (var sibling in Opened)
        {
            hash = unchecked((hash * 31) + sibling.GetHashCode());
        }

        return hash;
    }

    /// <summary>"{A/1:1 after [], B/1:1 after []}".</summary>
    public override string ToString() => $"{{{string.Join(", ", Opened.AsEnumerable())}}}";

    internal ReadOnlySpan<Sibling> Span => Opened;

    /// <summary>What <see cref="Encode"/> gives, made once and kept: nobody may change them.</summary>
    internal byte[] Bytes => _bytes ??= SiblingSetFormat.Encode(this);

    internal static SiblingSet Single(Sibling sibling) => new([sibling]);

    internal static SiblingSet FromSorted(Sibling[] sorted, byte[]? bytes = null) => sorted.Length == 0 ? Empty : new(sorted, bytes);

    /// <summary>
    /// The set of bytes that are known to be canonical, from memory or under their checksum: they are read when somebody looks at the versions.
    /// </summary>
    internal static SiblingSet OfKnown(byte[] bytes) => SiblingSetFormat.IsEmpty(bytes) ? Empty : new(null, bytes);

    /// <summary>The same of bytes that were found to spell one version that is no tombstone.</summary>
    internal static SiblingSet OfSoleValue(byte[] bytes, int length) => new(null, bytes) { _soleValue = length };

    /// <summary>Whether both are known by their bytes, and these are the same.</summary>
    internal bool HasBytesOf(SiblingSet other) =>
        _bytes is { } bytes && other._bytes is { } others && bytes.AsSpan().SequenceEqual(others);

    /// <summary>The only version as far as its bytes tell; false: there are several, or they were looked at and are at hand.</summary>
    internal bool TryReadSole(out SoleVersion sole)
    {
        sole = default;
        return _siblings is null && SoleVersion.TryRead(_bytes, out sole);
    }

    // Two threads may both read them, which is harmless: the values are equal.
    private Sibling[] Opened => _siblings ??= SiblingSetFormat.Siblings(_bytes!);

    private VectorClock MergeClocks()
    {
        if (TryReadSole(out var sole))
        {
            return sole.Clock();
        }

        var context = VectorClock.Empty;
        foreach (var sibling in Opened)
        {
            context = context.Merge(sibling.Clock);
        }

        return context;
    }
}
