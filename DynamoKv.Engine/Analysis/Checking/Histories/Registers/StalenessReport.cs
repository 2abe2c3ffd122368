namespace DynamoKv.Engine.Checking.Histories.Registers;

/// <summary>The number of reads that were checked, and the stale reads sorted by start time.</summary>
internal sealed record StalenessReport(int Reads, ImmutableArray<StaleRead> Stale)
{
    /// <summary>The fraction of reads that were stale, or 0 if there were no reads.</summary>
    public double StaleShare => Reads == 0 ? 0 : (double)Stale.Length / Reads;

    /// <summary>A histogram of stale reads by number of missed writes. Empty buckets are omitted.</summary>
    public ImmutableArray<(int Versions, int Reads)> ByVersions =>
        [.. Stale.CountBy(stale => stale.Versions).OrderBy(pair => pair.Key).Select(pair => (pair.Key, pair.Value))];

    /// <summary>A histogram of stale reads by age, with exclusive upper bounds of 1, 2, 5, 10 ms and so on.</summary>
    public ImmutableArray<(TimeSpan Below, int Reads)> ByAge =>
        [.. Stale.CountBy(stale => GetBucketUpperBound(stale.Age)).OrderBy(pair => pair.Key).Select(pair => (pair.Key, pair.Value))];

    private static TimeSpan GetBucketUpperBound(TimeSpan age)
    {
        var bound = TimeSpan.FromMilliseconds(1);
        for (var step = 0; age >= bound; step++)
        {
            bound = step % 3 == 1 ? bound * 2.5 : bound * 2;
        }

        return bound;
    }
}
