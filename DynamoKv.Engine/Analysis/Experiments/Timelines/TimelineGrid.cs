namespace DynamoKv.Engine.Experiments.Timelines;

/// <summary>Divides the time in which clients and faults are active into intervals. Times are in microseconds.</summary>
internal readonly record struct TimelineGrid(long Length, long Width)
{
    public const int MinIntervals = 30;

    private const long MinPlotWidth = 1_000;
    private const double MinLastPlotWidth = 0.9; // Relative to the other intervals.

    public static TimelineGrid Create(TimeSpan duration)
    {
        var length = Math.Max(1, Instant.After(duration).Microseconds);
        return new TimelineGrid(length, ChooseWidth(length, MinIntervals));
    }

    /// <summary>
    /// Returns the bounds of the intervals in which a plot shows a time range. A short last interval joins the previous
    /// one, because its rates would be misleading.
    /// </summary>
    public static long[] GetPlotBounds(long from, long until, int minIntervals = MinIntervals)
    {
        var width = Math.Max(MinPlotWidth, ChooseWidth(until - from, minIntervals));
        List<long> bounds = [from];
        for (var next = ((from / width) + 1) * width; until - next >= MinLastPlotWidth * width; next += width)
        {
            bounds.Add(next);
        }

        return until > from ? [.. bounds, until] : [];
    }

    /// <summary>The number of intervals. The last one may be shorter than the others.</summary>
    public int Count => (int)((Length + Width - 1) / Width);

    public long GetEnd(int interval) => Math.Min(Length, (interval + 1) * Width);

    // Returns the largest width of the form 1, 2 or 5 times a power of ten that gives enough intervals.
    private static long ChooseWidth(long length, int minIntervals)
    {
        var power = 1L;
        while (power * 10 <= length / minIntervals)
        {
            power *= 10;
        }

        var digit = (length / minIntervals / power) switch { >= 5 => 5, >= 2 => 2, _ => 1 };
        return digit * power;
    }
}
