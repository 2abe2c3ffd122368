namespace DynamoKv.Engine.Versioning;

/// <summary>
/// Implements dotted version vectors (Preguica et al.): a version supersedes another if its causal history includes the
/// other's dot. A put removes exactly the versions in the client's context, regardless of the coordinator, which
/// prevents sibling explosion.
/// </summary>
internal sealed class DottedVersionVectorRules : VersionRules
{
    public override VersionMode Mode => VersionMode.Dotted;

    public override SiblingSet Put(
        SiblingSet current, VectorClock? context, WriteContent content, bool isTombstone, Dot dot, Instant now)
    {
        var past = context is null ? current.Context : RemoveTimestamps(context);
        var version = Sibling.Create(dot, past, content, isTombstone, now);
        var kept = ReferenceEquals(past, current.Context) ? 0 : CountConcurrentSiblings(current, past);
        return kept == 0 ? SiblingSet.Single(version) : AddSibling(current, version, kept);
    }

    public override SiblingSet Merge(SiblingSet left, SiblingSet right) =>
        SiblingMerge.Merge(left, right, Supersedes);

    private static int CountConcurrentSiblings(SiblingSet current, VectorClock past)
    {
        var count = 0;
        foreach (var sibling in current.Span)
        {
            count += past.Covers(sibling.Dot) ? 0 : 1;
        }

        return count;
    }

    private static SiblingSet AddSibling(SiblingSet current, Sibling version, int kept)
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

    // Two versions can supersede each other only with forged contexts. Keep both, so that a forgery cannot delete all
    // versions.
    private static bool Supersedes(Sibling newer, Sibling older) =>
        newer.Past.Covers(older.Dot) && !older.Past.Covers(newer.Dot);

    // A context from another versioning mode may have timestamps, which would make equivalent sets compare as
    // different.
    private static VectorClock RemoveTimestamps(VectorClock context) =>
        CanonicalWriter.HasTimestamps(context)
            ? VectorClock.Of(context.Entries.Select(entry => entry with { UpdatedAt = Instant.Zero }))
            : context;
}
