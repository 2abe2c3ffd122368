namespace DynamoKv.Engine.Node.Reaping;

/// <summary>Counts the deletes of one pass over the store, and finds where the oldest of them end.</summary>
/// <remarks>
/// The count is exact, but the ages come from a bounded sample, which is chosen by the hash of the key. Unlike a
/// histogram with fixed buckets, a sample is as precise for a burst of deletes as for deletes that span days.
/// </remarks>
internal sealed class DeleteCensus
{
    public const int MaxSampleSize = 16_384;

    private readonly List<DeleteRank> _sample = [];
    private ulong _hashMask; // A delete is in the sample if these bits of its hash are zero.
    private long _count;

    public int SampleSize => _sample.Count;

    public void Add(DeleteRank delete)
    {
        _count++;
        if (IsSampled(delete))
        {
            _sample.Add(delete);
        }

        if (_sample.Count > MaxSampleSize)
        {
            _hashMask = (_hashMask << 1) | 1;
            _sample.RemoveAll(sampled => !IsSampled(sampled));
        }
    }

    /// <summary>Returns the rank that about <paramref name="limit"/> deletes come after.</summary>
    /// <returns>Null if the count is within the limit, or exceeds it by less than the sample can resolve.</returns>
    public DeleteRank? FindCutoff(long limit)
    {
        var excess = _count > limit ? (int)((_count - limit) * _sample.Count / _count) : 0;
        if (excess == 0)
        {
            return null;
        }

        _sample.Sort(DeleteRank.Compare);
        return _sample[excess - 1];
    }

    private bool IsSampled(DeleteRank delete) => (delete.KeyHash & _hashMask) == 0;
}
