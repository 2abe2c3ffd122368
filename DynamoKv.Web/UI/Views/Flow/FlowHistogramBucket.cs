namespace DynamoKv.Web.UI.Views.Flow;

/// <summary>The number of events in one time slice of a run that is too long to draw in detail.</summary>
public sealed record FlowHistogramBucket(Instant From, Instant To, long EventCount, long LastEvent)
{
    public const int BucketCount = 48;

    /// <summary>Divides a run, up to the cursor, into buckets of equal duration.</summary>
    public static ImmutableArray<FlowHistogramBucket> CreateBuckets(IClusterLog session, long cursor, Instant now)
    {
        var start = session.ReadLog(session.FirstEvent, 1) is [var first] ? first.At : Instant.Zero;
        var step = (now - start) / BucketCount;
        var buckets = ImmutableArray.CreateBuilder<FlowHistogramBucket>(BucketCount);
        var before = session.FirstEvent - 1;
        for (var index = 0; index < BucketCount; index++)
        {
            var (from, to) = (start + (step * index), index == BucketCount - 1 ? now : start + (step * (index + 1)));
            var last = index == BucketCount - 1 ? cursor : Math.Min(cursor, session.EventAt(to));
            buckets.Add(new FlowHistogramBucket(from, to, last - before, last));
            before = last;
        }

        return buckets.MoveToImmutable();
    }
}
