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
        if (current.TryReadSole(out var held) && IsValueOver(held, context, isTombstone))
        {
            return ValueOver(held, context, content, dot, now); // who keeps bytes wants bytes
        }

        var past = context is null ? current.Context : WithoutTimes(context);
        var version = Sibling.Of(dot, past, content, isTombstone, now);
        var kept = ReferenceEquals(past, current.Context) ? 0 : NotCovered(current, past);
        return kept == 0 ? SiblingSet.Single(version) : Beside(current, version, kept);
    }

    public override SiblingSet Merge(SiblingSet left, SiblingSet right) =>
        left.TryReadSole(out var held) && Overwrites(right, held) ? right : SiblingMerge.Merge(left, right, Supersedes);

    /// <summary>Whether a put leaves its value, and nothing of the version that is held.</summary>
    public static bool IsValueOver(SoleVersion held, VectorClock? context, bool isTombstone) =>
        !isTombstone && (context is null || context.Covers(held.Dot));

    /// <summary>What such a put leaves, as bytes.</summary>
    public static SiblingSet ValueOver(SoleVersion held, VectorClock? context, WriteContent content, Dot dot, Instant now) =>
        SiblingSetFormat.SoleValue(dot, context is null ? null : WithoutTimes(context), held, now, content);

    /// <summary>True only when a merge of a set with a version is that set. False: it takes the merge to know.</summary>
    public static bool Overwrites(SiblingSet newer, SoleVersion older) => newer.TryReadSole(out var sole)
        ? sole.HasSeen(older) && !older.HasSeen(sole)
        : newer.Span is [var only] && only.Past.Covers(older.Dot) && !older.HasSeen(only.Dot);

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

    // A context from the times of another mode must not make two sets differ that have seen the same.
    private static VectorClock WithoutTimes(VectorClock context) =>
        CanonicalWriter.HasTimes(context)
            ? VectorClock.Of(context.Entries.Select(entry => entry with { UpdatedAt = Instant.Zero }))
            : context;
}
