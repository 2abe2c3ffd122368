namespace DynamoKv.Engine.Versioning;

/// <summary>
/// One version of a key: the dot of the write, its causal past and the value. A single clock cannot distinguish "write
/// 7, after writes 1 to 6" from "write 7, with no past". Storing the dot separately lets dotted version vectors
/// (Preguica et al.) keep exactly the concurrent writes.
/// </summary>
public sealed class Sibling : IEquatable<Sibling>
{
    private readonly Dot _dot;
    private readonly Instant _expiresAt; // A nullable field would make every version larger.
    private readonly bool _hasExpiration;
    private VectorClock? _clock;

    /// <summary>Creates a version. The caller must not modify the value's bytes afterward.</summary>
    /// <exception cref="ArgumentException">The dot is invalid or the content type is malformed.</exception>
    public Sibling(
        Dot dot, VectorClock past, ReadOnlyMemory<byte> value, string contentType, Instant writtenAt, bool isTombstone)
    {
        VectorClock.ValidateDot(dot, nameof(dot));
        _dot = dot;
        Past = past;
        Value = value;
        ContentType = WriteContent.ValidateContentType(contentType);
        WrittenAt = writtenAt;
        IsTombstone = isTombstone;
    }

    public Dot Dot => _dot;

    /// <summary>
    /// The writes that this version supersedes. The clock excludes the dot with dotted version vectors, includes the
    /// dot with plain vector clocks, and is empty with last-write-wins.
    /// </summary>
    public VectorClock Past { get; }

    /// <summary>
    /// The causal history and the dot combined into one vector clock, as in figure 3 of the Dynamo paper. Computed
    /// lazily; a race between threads is harmless because the results are equal.
    /// </summary>
    public VectorClock Clock => _clock ??= Past.Including(_dot);

    /// <summary>The value's bytes, which are normally empty for a tombstone.</summary>
    public ReadOnlyMemory<byte> Value { get; }

    public string ContentType { get; }

    /// <summary>The time on the coordinator's clock. Only last-write-wins uses it to resolve conflicts.</summary>
    public Instant WrittenAt { get; }

    public bool IsTombstone { get; }

    /// <summary>The time from which the value is treated as deleted, or null if it never expires.</summary>
    public Instant? ExpiresAt
    {
        get => _hasExpiration ? _expiresAt : null;
        init => (_hasExpiration, _expiresAt) = (value is not null, value.GetValueOrDefault());
    }

    /// <summary>The metadata of the version. See <see cref="WriteContent.Metadata"/>.</summary>
    /// <exception cref="ArgumentException">The metadata is malformed.</exception>
    public string Metadata
    {
        get;
        init => field = WriteContent.ValidateMetadata(value);
    } = "";

    /// <summary>Returns true if the version is a tombstone or has expired at the given time.</summary>
    public bool IsDeletedAt(Instant now) => IsTombstone || (ExpiresAt is { } due && due <= now);

    internal bool IsExpiredAt(Instant now) => !IsTombstone && IsDeletedAt(now);

    /// <summary>Decodes the value as UTF-8. Malformed bytes become replacement characters.</summary>
    public string ValueAsText() => Encoding.UTF8.GetString(Value.Span);

    /// <summary>Compares all fields, including the value's bytes.</summary>
    public bool Equals(Sibling? other) =>
        ReferenceEquals(this, other) || (other is not null && Compare(this, other) == 0);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as Sibling);

    /// <summary>Returns a hash code that varies between processes.</summary>
    public override int GetHashCode() => _dot.GetHashCode();

    public override string ToString() => $"{_dot} after {Past}";

    /// <summary>The canonical order: by dot, then causal history, then content in case a dot was reused.</summary>
    internal static int Compare(Sibling left, Sibling right)
    {
        var byDot = left._dot.CompareTo(right._dot);
        if (byDot != 0 || ReferenceEquals(left, right))
        {
            return byDot;
        }

        var byPast = VectorClock.CompareCanonically(left.Past, right.Past);
        return byPast != 0 ? byPast : CompareContent(left, right);
    }

    internal Sibling WithPast(VectorClock past) =>
        new(_dot, past, Value, ContentType, WrittenAt, IsTombstone) { ExpiresAt = ExpiresAt, Metadata = Metadata };

    internal static Sibling Create(Dot dot, VectorClock past, WriteContent content, bool isTombstone, Instant now) =>
        new(dot, past, content.Value, content.ContentType, now, isTombstone)
        {
            ExpiresAt = content.TimeToLive is { } timeToLive && !isTombstone ? now + timeToLive : null,
            Metadata = content.Metadata,
        };

    // The origin remains, so that an import can tell the expiry of its own copy from a client's delete.
    internal Sibling ToTombstone() => new(_dot, Past, ReadOnlyMemory<byte>.Empty, "", WrittenAt, isTombstone: true)
    {
        Metadata = ImportOrigin.ExtractFrom(Metadata),
    };

    private static int CompareContent(Sibling left, Sibling right)
    {
        var order = left.WrittenAt.CompareTo(right.WrittenAt);
        order = order != 0 ? order : left.IsTombstone.CompareTo(right.IsTombstone);
        order = order != 0 ? order : Nullable.Compare(left.ExpiresAt, right.ExpiresAt);
        order = order != 0 ? order : string.CompareOrdinal(left.ContentType, right.ContentType);
        order = order != 0 ? order : string.CompareOrdinal(left.Metadata, right.Metadata);
        return order != 0 ? order : left.Value.Span.SequenceCompareTo(right.Value.Span);
    }
}
