// The rules for undoing the changes of a period with the versions from an earlier backup or export.
namespace DynamoKv.Engine.DataApi;

/// <summary>Whether an undo restores a key, or why it does not.</summary>
internal enum UndoDecision
{
    Restore,

    /// <summary>The key already has the values that would be restored.</summary>
    Same,

    /// <summary>The key has a version from before the period.</summary>
    BeforePeriod,

    /// <summary>The key was written or deleted after the period.</summary>
    AfterPeriod,

    /// <summary>The key has neither a value nor a tombstone, so the time of its deletion is unknown.</summary>
    Missing,
}

/// <summary>Selects the keys whose current versions were all written in a period, and creates their writes.</summary>
/// <param name="From">The first instant of the period.</param>
/// <param name="Until">The last instant of the period.</param>
/// <param name="RestoresMissingKeys">True to also restore the keys that have no version.</param>
internal sealed record UndoRules(Instant From, Instant Until, bool RestoresMissingKeys)
{
    /// <summary>The options of the writes. A fallback node has no versions to check the condition against.</summary>
    private static readonly RequestOptions StrictWrite = new(IsSloppy: false);

    // A write has a time to live instead of an expiration time, so an import delays the expiry by its own latency.
    private static readonly TimeSpan ImportedExpiryTolerance = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan RoundingTolerance = TimeSpan.FromMilliseconds(1);

    /// <summary>Returns true if the live versions are exactly the given contents.</summary>
    /// <param name="now">The time from which the contents' times to live count.</param>
    public static bool HasSameValues(SiblingSet stored, IReadOnlyList<WriteContent> contents, Instant now) =>
        stored.LiveCount == contents.Count
        && contents.All(content => stored.Siblings.Any(version => IsCopy(version, content, now)))
        && stored.Siblings.All(version => version.IsTombstone || contents.Any(one => IsCopy(version, one, now)));

    /// <summary>
    /// Creates the writes that replace the versions of the selecting read. Each one fails if its coordinator has
    /// received a client's write or delete since that read. Send them in order, and stop at the first failure.
    /// </summary>
    public static IEnumerable<ClientRequest.Put> CreateWrites(
        Key key, IReadOnlyList<WriteContent> contents, CausalContext readContext)
    {
        // A coordinator tells the earlier writes of this list from a client's write only by their origins.
        var origins = contents.Select(content => ImportOrigin.Read(content.Metadata)).OfType<ImportOrigin>();
        var hasOrigins = origins.Distinct().Count() == contents.Count;
        return contents.Select((content, index) => new ClientRequest.Put(
            default, key, StrictWrite with { OnlyIfUnchanged = index == 0 || hasOrigins }, content, readContext,
            OnlyIfAbsent: false));
    }

    /// <param name="stored">The result of a strict read that overlaps every write quorum.</param>
    /// <param name="contents">The unexpired versions from the backup, with their origins.</param>
    /// <param name="now">The time from which the contents' times to live count.</param>
    public UndoDecision Decide(SiblingSet stored, IReadOnlyList<WriteContent> contents, Instant now)
    {
        if (stored.IsEmpty)
        {
            return RestoresMissingKeys ? UndoDecision.Restore : UndoDecision.Missing;
        }

        if (HasSameValues(stored, contents, now))
        {
            return UndoDecision.Same;
        }

        if (stored.Siblings.Any(version => version.WrittenAt > Until && !IsFromInterruptedUndo(version)))
        {
            return UndoDecision.AfterPeriod;
        }

        return stored.Siblings.Any(version => version.WrittenAt < From)
            ? UndoDecision.BeforePeriod
            : UndoDecision.Restore;

        // A client's write has no origin, even if it stores one of the same values.
        bool IsFromInterruptedUndo(Sibling version) => ImportOrigin.Read(version) is { } origin
            && contents.Any(content =>
                origin.IsSameWrite(ImportOrigin.Read(content.Metadata)) && IsCopy(version, content, now));
    }

    private static bool IsCopy(Sibling version, WriteContent content, Instant now) =>
        ImportOrigin.HasSameContent(version, content) && (version.ExpiresAt, content.TimeToLive) switch
        {
            (null, null) => true,
            ({ } due, { } timeToLive) => (due - (now + timeToLive)).Duration()
                <= (ImportOrigin.Read(version) is null ? RoundingTolerance : ImportedExpiryTolerance),
            _ => false,
        };
}
