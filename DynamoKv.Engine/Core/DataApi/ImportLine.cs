// A parsed import line and the versions that it contains.
namespace DynamoKv.Engine.DataApi;

/// <summary>A parsed import line: a key and its live versions.</summary>
internal sealed record ImportLine(Key Key, IReadOnlyList<ImportedVersion> Versions)
{
    /// <summary>The key's causal context at the time of the export, or null if the line has none.</summary>
    public CausalContext? Context { get; init; }

    /// <summary>The export time in seconds on the source cluster's clock, or null if not specified.</summary>
    public double? ExportedAt { get; init; }

    /// <summary>The latest write or export time of the line's versions, or null if they have none.</summary>
    public double? CurrentAt => Versions.Max(version => version.CurrentAt);

    /// <summary>True if the line comes from an export or a backup, and false if it is handwritten.</summary>
    public bool IsExported => ExportedAt is not null || Versions.Any(version => version.Dot is not null);

    public const int MaxSiblings = 100;

    /// <summary>The maximum size of a line, which must hold all siblings of a key.</summary>
    public const int MaxBytes = 16 * 1024 * 1024;

    /// <summary>Returns true if the line's cluster had seen a write, and had since replaced or deleted it.</summary>
    public bool Supersedes(Dot write) =>
        Context?.Clock.Covers(write) == true && Versions.All(version => version.Dot != write);

    /// <summary>Returns the latest write time that is not in the future, and so is not from a wrong clock.</summary>
    public double? GetLatestWriteTime(Instant now) =>
        Versions.Max(version => version.WrittenAt <= now.TotalSeconds ? version.WrittenAt : null);

    /// <summary>Returns true if the line is not known to be newer than every delete that has been reaped.</summary>
    /// <param name="reapedUntil">The time of the newest reaped delete in seconds, or null if there is none.</param>
    public bool MayPredateReapedDelete(double? reapedUntil, ImportClock clock) =>
        reapedUntil is not null && (!(ExportedAt > reapedUntil) || clock.IsFuture(ExportedAt));

    /// <summary>Returns the unexpired versions, each with its origin and its remaining time to live.</summary>
    public List<WriteContent> GetContentsAt(Instant now, bool isUndo) =>
        [.. Versions.Select(version => version.GetContentAt(now, isUndo)).OfType<WriteContent>()];
}

/// <summary>One version of a key in an import line.</summary>
/// <param name="ExpiresAt">The expiration time in seconds, or null to use the content's time to live.</param>
internal readonly record struct ImportedVersion(WriteContent Content, double? ExpiresAt)
{
    /// <summary>The write time in seconds on the source cluster's clock, or null if not specified.</summary>
    public double? WrittenAt { get; init; }

    /// <summary>The dot of the write that created the version, or null if not specified.</summary>
    public Dot? Dot { get; init; }

    /// <summary>The latest write or export time in the version's line, or null if the line has none.</summary>
    public double? CurrentAt { get; init; }

    /// <summary>Returns true if the expiry is later than the longest time to live allows.</summary>
    public bool IsShortenedAt(Instant now) => ExpiresAt > (now + WriteContent.MaxTimeToLive).TotalSeconds;

    public bool IsExpiredAt(Instant now) => ExpiresAt <= now.TotalSeconds;

    /// <summary>Returns the content with its origin and remaining time to live, or null if it has expired.</summary>
    public WriteContent? GetContentAt(Instant now, bool isUndo)
    {
        var content = WrittenAt is { } writtenAt
            ? new ImportOrigin(writtenAt, CurrentAt ?? writtenAt, Dot) { FollowsSource = !isUndo }.AddTo(Content)
            : Content;
        if (ExpiresAt is not { } due)
        {
            return content;
        }

        var seconds = Math.Min(due - now.TotalSeconds, WriteContent.MaxTimeToLive.TotalSeconds);
        return IsExpiredAt(now) ? null : content with { TimeToLive = TimeSpan.FromSeconds(seconds) };
    }
}
