namespace DynamoKv.Engine.Versioning;

/// <summary>
/// Implements plain vector clocks with one entry per coordinator (Dynamo paper, section 4.4). A version is dropped if
/// another version's clock strictly dominates its own. <see cref="Sibling.Past"/> holds the full clock.
/// </summary>
/// <remarks>
/// A single clock cannot include a write without including the same actor's earlier writes, so a write with a stale
/// context could dominate versions that the client never saw. To prevent that, the new version and its siblings all get
/// the merged clock. The cost is sibling explosion, because earlier contexts no longer supersede them.
/// <para>
/// A version has no dot here, so a new clock could dominate a sibling that no client has read. A put therefore gives
/// one merged clock to the new version and to every retained sibling, and equal clocks remain siblings. Earlier
/// contexts do not include that clock, so siblings multiply. Reusing a put's context without a read discards unread
/// siblings.
/// </para>
/// </remarks>
/// <param name="truncateAt">The entry count at which a write drops the oldest clock entry, at least 2.</param>
internal sealed class PlainVectorClockRules(int truncateAt) : VersionRules
{
    private readonly int _truncateAt = truncateAt >= 2
        ? truncateAt
        : throw new ArgumentOutOfRangeException(
            nameof(truncateAt), truncateAt,
            "The vector clock truncation threshold must be at least 2, so that the writer's own entry is kept.");

    public override VersionMode Mode => VersionMode.VectorClock;

    // The new clock is the client's context with the coordinator's counter advanced to this write (its dot). The
    // stored versions that the context does not dominate are concurrent, and remain as siblings.
    public override SiblingSet Put(
        SiblingSet current, VectorClock? context, WriteContent content, bool isTombstone, Dot dot, Instant now)
    {
        var seen = context ?? current.Context;
        var clock = seen;
        var kept = 0;
        foreach (var sibling in current.Span)
        {
            if (!seen.Covers(sibling.Past))
            {
                clock = clock.Merge(sibling.Past);
                kept++;
            }
        }

        clock = Truncate(clock.Including(dot, now), dot.Actor);
        var version = Sibling.Create(dot, clock, content, isTombstone, now);
        return kept == 0 ? SiblingSet.Single(version) : AddSibling(current, seen, version);
    }

    // Versions with equal clocks remain siblings, because the coordinator found their writes to be concurrent.
    public override SiblingSet Merge(SiblingSet left, SiblingSet right) =>
        SiblingMerge.Merge(
            left, right, static (newer, older) => older.Past.CompareTo(newer.Past) == ClockRelation.Before);

    private static SiblingSet AddSibling(SiblingSet current, VectorClock seen, Sibling version)
    {
        List<Sibling> siblings = [version];
        foreach (var sibling in current.Span)
        {
            if (!seen.Covers(sibling.Past))
            {
                siblings.Add(sibling.WithPast(version.Past));
            }
        }

        return SiblingSet.Of(siblings);
    }

    // Truncate on put but never on merge; otherwise, read repair would make identical replicas diverge. The writer's
    // entry is kept even if its timestamp is the oldest, because a version must include its own write.
    private VectorClock Truncate(VectorClock clock, VersionActor writer)
    {
        while (clock.Count >= _truncateAt)
        {
            clock = RemoveOldestEntry(clock, writer);
        }

        return clock;
    }

    private static VectorClock RemoveOldestEntry(VectorClock clock, VersionActor protectedActor)
    {
        var oldest = -1;
        for (var i = 0; i < clock.Count; i++)
        {
            var isCandidate = clock.Entries[i].Actor != protectedActor;
            // On a timestamp tie, remove the first entry in actor order.
            var isOlder = oldest < 0 || clock.Entries[i].UpdatedAt < clock.Entries[oldest].UpdatedAt;
            if (isCandidate && isOlder)
            {
                oldest = i;
            }
        }

        return VectorClock.FromSorted([.. clock.Entries.RemoveAt(oldest)]);
    }
}
