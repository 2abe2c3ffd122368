namespace DynamoKv.Benchmarks.Classrooms;

/// <summary>How late what happened was seen.</summary>
internal static class LagReport
{
    /// <summary>Prints the middle and the tail; gives whether as many moments were seen as were expected.</summary>
    /// <param name="expected">How many; 0: nobody knows.</param>
    /// <param name="processor">What the server used.</param>
    /// <param name="lasted">For how long.</param>
    public static bool Tell(string what, List<TimeSpan> lags, int expected, TimeSpan processor, TimeSpan lasted)
    {
        lags.Sort();
        TimeSpan At(double share) => lags.Count == 0 ? TimeSpan.Zero : lags[(int)Math.Min(lags.Count - 1, share * lags.Count)];
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"{what}: {lags.Count}{(expected > 0 ? $" of {expected}" : "")} updates received; lag: p50 {At(.5).TotalMilliseconds:0} ms, "
            + $"p95 {At(.95).TotalMilliseconds:0} ms, p99 {At(.99).TotalMilliseconds:0} ms; server CPU usage: {processor / lasted:0.00} cores"));
        return lags.Count >= expected;
    }
}
