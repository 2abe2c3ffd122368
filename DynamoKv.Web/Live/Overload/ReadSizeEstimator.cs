using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Live.Overload;

/// <summary>
/// Uses recent reads to estimate the response size of the next read. The estimate rises at once and decays gradually.
/// Any thread may use it. Concurrent updates can overwrite each other, which only delays the estimate.
/// </summary>
/// <param name="initialBytes">The estimate before the first read.</param>
internal sealed class ReadSizeEstimator(int initialBytes = WriteLimits.MaxValueBytes)
{
    /// <summary>The lowest estimate, which limits the reads in flight in case values suddenly become large.</summary>
    public const int MinEstimateBytes = 8 * 1024;

    private const int MaxEstimateBytes = 4 * 1024 * 1024;

    private volatile int _estimatedBytes = initialBytes;

    public int EstimatedBytes => _estimatedBytes;

    public void RecordRead(SiblingSet versions)
    {
        var decayed = _estimatedBytes - (_estimatedBytes / 4);
        var bytes = Math.Max(versions.TotalValueBytes, decayed);
        _estimatedBytes = (int)Math.Clamp(bytes, MinEstimateBytes, MaxEstimateBytes);
    }
}
