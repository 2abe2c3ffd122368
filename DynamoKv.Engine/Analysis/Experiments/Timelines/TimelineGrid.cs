namespace DynamoKv.Engine.Experiments.Timelines;

/// <summary>Divides the time in which clients and faults are active into intervals. Times are in microseconds.</summary>
internal readonly record struct TimelineGrid(long Length, long Width)
{
    private const int MinIntervals = 30;

    /// <summary>Chooses the largest width of the form 1, 2 or 5 times a power of ten that gives 30 intervals.</summary>
    public static TimelineGrid Create(TimeSpan duration)
    {
        var length = Math.Max(1, Instant.After(duration).Microseconds);
        var power = 1L;
        while (power * 10 <= length / MinIntervals)
        {
            power *= 10;
        }

        var digit = (length / MinIntervals / power) switch { >= 5 => 5, >= 2 => 2, _ => 1 };
        return new TimelineGrid(length, digit * power);
    }

    /// <summary>The number of intervals. The last one may be shorter than the others.</summary>
    public int Count => (int)((Length + Width - 1) / Width);

    public long GetEnd(int interval) => Math.Min(Length, (interval + 1) * Width);
}
