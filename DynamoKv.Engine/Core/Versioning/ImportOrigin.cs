namespace DynamoKv.Engine.Versioning;

/// <summary>
/// Identifies the exported write that a stored version was imported from. It is the first line of the version's
/// metadata, which a client's write does not inherit, so a version with an origin is unchanged since its import.
/// </summary>
/// <remarks>
/// A tombstone has an origin if it is an expired copy, or if an import wrote it. In the second case, the dot is that of
/// the deleted write, and both times are those of the backup that showed the delete.
/// </remarks>
/// <param name="WrittenAt">The time of the write, in seconds on the source cluster's clock.</param>
/// <param name="CurrentAt">The latest time at which the source cluster is known to have had the version.</param>
/// <param name="Dot">The write's dot in the source cluster, or null if the export has none.</param>
internal sealed record ImportOrigin(double WrittenAt, double CurrentAt, Dot? Dot)
{
    private const string Prefix = "DynamoKv-Import: ";

    // Released nodes require exactly three fields, but ignore white space after a number.
    private const string FollowsSourceMark = "\t";

    /// <summary>True if a later import may delete the version. False if an undo or an older release wrote it.</summary>
    public bool FollowsSource { get; init; }

    /// <summary>Returns null if the version has no origin.</summary>
    public static ImportOrigin? Read(Sibling version) => Read(version.Metadata);

    /// <summary>Returns null if the metadata has no origin.</summary>
    public static ImportOrigin? Read(string metadata)
    {
        var length = MeasureLine(metadata);
        return length > 0
            && metadata[Prefix.Length..(length - 1)].Split(' ') is [var written, var current, var dotText]
            && double.TryParse(written, CultureInfo.InvariantCulture, out var writtenAt)
            && double.TryParse(current, CultureInfo.InvariantCulture, out var currentAt)
            ? new ImportOrigin(writtenAt, currentAt, Versioning.Dot.TryParse(dotText, out var dot) ? dot : null)
            {
                FollowsSource = current.EndsWith(FollowsSourceMark, StringComparison.Ordinal),
            }
            : null;
    }

    /// <summary>Returns the metadata as the client wrote it.</summary>
    public static string RemoveFrom(string metadata) => metadata[MeasureLine(metadata)..];

    /// <summary>Returns the origin's line of the metadata, or an empty string.</summary>
    public static string ExtractFrom(string metadata) => metadata[..MeasureLine(metadata)];

    /// <summary>Returns true if a live version has the given content, apart from origins and expiry.</summary>
    public static bool HasSameContent(Sibling version, WriteContent content) =>
        !version.IsTombstone && version.ContentType == content.ContentType
        && RemoveFrom(version.Metadata) == RemoveFrom(content.Metadata)
        && version.Value.Span.SequenceEqual(content.Value.Span);

    /// <summary>Returns true if a stored version was imported as another sibling of the same exported key.</summary>
    public bool IsSiblingOf(Sibling version) =>
        Read(version) is { } other && other.CurrentAt == CurrentAt && !IsSameWrite(other);

    /// <summary>Returns true if both origins name the same write of one export, however it was imported.</summary>
    public bool IsSameWrite(ImportOrigin? other) =>
        other is not null && (WrittenAt, CurrentAt, Dot) == (other.WrittenAt, other.CurrentAt, other.Dot);

    /// <summary>Adds the origin, unless the metadata would then exceed its size limit.</summary>
    public WriteContent AddTo(WriteContent content)
    {
        var metadata = ToMetadata() + content.Metadata;
        return WriteContent.IsMetadata(metadata) ? content with { Metadata = metadata } : content;
    }

    public string ToMetadata() => string.Create(
        CultureInfo.InvariantCulture,
        $"{Prefix}{WrittenAt} {CurrentAt}{(FollowsSource ? FollowsSourceMark : "")} {Dot}\n");

    private static int MeasureLine(string metadata) => metadata.StartsWith(Prefix, StringComparison.Ordinal)
        ? metadata.IndexOf('\n', StringComparison.Ordinal) + 1
        : 0;
}
