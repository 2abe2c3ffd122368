namespace DynamoKv.Engine.Versioning;

/// <summary>
/// Dotted version vectors (Preguica et al.): a version is superseded by another whose past covers its dot. A put drops
/// exactly the versions whose dots the client's context covers, wherever it is coordinated, so siblings never pile up.
/// </summary>
internal sealed class DottedRules : VersionRules
{
    public override VersionMode Mode => VersionMode.Dotted;

    public override SiblingSet Put(
        SiblingSet current, VectorClock? context, WriteContent content, bool isTombstone, Dot dot, Instant now)
    {
        var past = context is null ? current.Context : WithoutTimes(context);
        if (!isTombstone && content.IsLastingText && current.TryReadSole(out var held) && (context is null || past.Covers(held.Dot)))
        {
            return SiblingSetFormat.SoleText(dot, past, now, content.Value.Span); // who keeps bytes wants bytes
        }

        var version = Sibling.Of(dot, past, content, isTombstone, now);
        var kept = ReferenceEquals(past, current.Context) ? 0 : NotCovered(current, past);
        return kept == 0 ? SiblingSet.Single(version) : Beside(current, version, kept);
    }

    public override SiblingSet Merge(SiblingSet left, SiblingSet right) =>
        IsOverwritten(left, right) ? right : SiblingMerge.Merge(left, right, Supersedes);

    private static bool IsOverwritten(SiblingSet older, SiblingSet newer) => older.TryReadSole(out var held)
        ? Supersedes(newer, held)
        : !newer.IsEmpty && !older.HasBytesOf(newer) && older.Span is [var before] && newer.Span is [var after] && Supersedes(after, before);

    private static int NotCovered(SiblingSet current, VectorClock past)
    {
        var count = 0;
        foreach (var sibling in current.Span)
        {
            count += past.Covers(sibling.Dot) ? 0 : 1;
        }

        return count;
    }

    private static SiblingSet Beside(SiblingSet current, Sibling version, int kept)
    {
        var siblings = new Sibling[kept + 1];
        var count = 0;
        foreach (var sibling in current.Span)
        {
            if (!version.Past.Covers(sibling.Dot))
            {
                siblings[count++] = sibling;
            }
        }

        siblings[count] = version;
        Array.Sort(siblings, Sibling.Compare);
        return SiblingSet.FromSorted(siblings);
    }

    // Two versions that claim to have seen each other come only from forged contexts: both stay, so that no forgery
    // can empty a set.
    private static bool Supersedes(Sibling newer, Sibling older) =>
        newer.Past.Covers(older.Dot) && !older.Past.Covers(newer.Dot);

    private static bool Supersedes(SiblingSet newer, SoleVersion older) => newer.TryReadSole(out var sole)
        ? sole.HasSeen(older) && !older.HasSeen(sole)
        : newer.Span is [var only] && only.Past.Covers(older.Dot) && !older.HasSeen(only.Dot);

    // A context from the times of another mode must not make two sets differ that have seen the same.
    private static VectorClock WithoutTimes(VectorClock context) =>
        CanonicalWriter.HasTimes(context)
            ? VectorClock.Of(context.Entries.Select(entry => entry with { UpdatedAt = Instant.Zero }))
            : context;
}
