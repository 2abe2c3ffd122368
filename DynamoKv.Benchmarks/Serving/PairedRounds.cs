namespace DynamoKv.Benchmarks.Serving;

/// <summary>The order and the statistics of rounds that alternate between systems.</summary>
public static class PairedRounds
{
    /// <summary>
    /// Returns the systems in the order in which they run in a round. The order is reversed in every other round
    /// (ABBA), so that a steady drift in the machine's speed favors neither system.
    /// </summary>
    public static IEnumerable<T> GetOrder<T>(IEnumerable<T> systems, int round) =>
        round % 2 == 0 ? systems : systems.Reverse();

    /// <summary>Returns the middle value, or the mean of the two middle values.</summary>
    public static double GetMedian(IEnumerable<double> values)
    {
        var sorted = values.Order().ToList();
        return (sorted[(sorted.Count - 1) / 2] + sorted[sorted.Count / 2]) / 2;
    }
}
