namespace DynamoKv.Benchmarks.Soak;

/// <summary>
/// Detects resource growth in a soak test. The first quarter of the samples is ignored as warm-up. A resource has grown
/// if its median in the last quarter exceeds its median in the second quarter by more than both 20% and a fixed
/// allowance.
/// </summary>
public static class ResourceGrowthDetector
{
    /// <summary>The minimum number of samples needed to evaluate a node.</summary>
    public const int MinSamples = 8;

    private const double MaxGrowthFraction = 0.2;
    private const long Mebibyte = 1 << 20;

    private static readonly (string Name, Func<ProcessSample, long> Of, long Allowance)[] TrackedResources =
    [
        ("bytes of memory", sample => sample.ResidentBytes, 48 * Mebibyte),
        ("handles", sample => sample.Handles, 20),
        ("threads", sample => sample.Threads, 20),
        ("bytes on disk", sample => sample.DiskBytes, 16 * Mebibyte),
        ("open requests", sample => sample.InFlightRequests, 5),
    ];

    /// <summary>Returns one message per resource that grew. Nodes with too few samples are skipped.</summary>
    public static IReadOnlyList<string> FindGrowth(IEnumerable<ProcessSample> samples) =>
        [.. samples.GroupBy(sample => sample.Node).Where(node => node.Count() >= MinSamples).SelectMany(FindGrowth)];

    /// <summary>Returns a message if a series of values in chronological order grew, and nothing otherwise.</summary>
    internal static IEnumerable<string> FindGrowth(string subject, string unit, long[] values, long allowance)
    {
        var (early, late) = (GetQuarterMedian(values, 1), GetQuarterMedian(values, 3));
        if (late > early + Math.Max(allowance, (long)(early * MaxGrowthFraction)))
        {
            yield return string.Create(
                CultureInfo.InvariantCulture,
                $"{subject} grew from {early:N0} {unit} in the second quarter of the test "
                + $"to {late:N0} in the last quarter.");
        }
    }

    /// <summary>Returns the median of a quarter of a series. The first quarter has the number 0.</summary>
    internal static T GetQuarterMedian<T>(T[] values, int quarter)
    {
        var part = values[(values.Length * quarter / 4)..(values.Length * (quarter + 1) / 4)];
        return part.Order().ElementAt(part.Length / 2);
    }

    private static IEnumerable<string> FindGrowth(IGrouping<string, ProcessSample> node) =>
        TrackedResources.SelectMany(resource => FindGrowth(
            node.Key, resource.Name, [.. node.OrderBy(sample => sample.ElapsedMinutes).Select(resource.Of)],
            resource.Allowance));
}
