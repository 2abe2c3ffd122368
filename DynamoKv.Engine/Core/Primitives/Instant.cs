namespace DynamoKv.Engine.Primitives;

/// <summary>A point in time, in whole microseconds since the host's time origin.</summary>
/// <remarks>
/// The origin is the start of the run in a simulation, and the Unix epoch on a real node. Integer arithmetic gives
/// identical times on every machine.
/// </remarks>
public readonly record struct Instant(long Microseconds) : IComparable<Instant>
{
    /// <summary>The limit on a time in a request: the year 5138 as seconds, and 1973 as milliseconds.</summary>
    internal const double MaxSeconds = 1e11;

    public static Instant Zero => default;

    public TimeSpan SinceStart => TimeSpan.FromTicks(Microseconds * TimeSpan.TicksPerMicrosecond);

    /// <summary>The seconds since the origin, as the API and exports state a time.</summary>
    internal double TotalSeconds => Microseconds / 1_000_000.0;

    /// <summary>Returns the instant at an offset from the origin, rounded down to a microsecond.</summary>
    public static Instant After(TimeSpan sinceStart) => new(FloorToMicroseconds(sinceStart));

    public int CompareTo(Instant other) => Microseconds.CompareTo(other.Microseconds);

    /// <summary>Adds a duration, rounded down to a microsecond.</summary>
    public static Instant operator +(Instant instant, TimeSpan duration) =>
        new(instant.Microseconds + FloorToMicroseconds(duration));

    public static TimeSpan operator -(Instant left, Instant right) =>
        TimeSpan.FromTicks((left.Microseconds - right.Microseconds) * TimeSpan.TicksPerMicrosecond);

    public static bool operator <(Instant left, Instant right) => left.Microseconds < right.Microseconds;

    public static bool operator >(Instant left, Instant right) => left.Microseconds > right.Microseconds;

    public static bool operator <=(Instant left, Instant right) => left.Microseconds <= right.Microseconds;

    public static bool operator >=(Instant left, Instant right) => left.Microseconds >= right.Microseconds;

    /// <summary>Formats the instant as seconds with six decimal places, such as "1.240000".</summary>
    public override string ToString() =>
        (Microseconds / 1_000_000m).ToString("0.000000", CultureInfo.InvariantCulture);

    // Integer division truncates toward zero, which would round negative durations up.
    private static long FloorToMicroseconds(TimeSpan duration)
    {
        var (whole, remainder) = Math.DivRem(duration.Ticks, TimeSpan.TicksPerMicrosecond);
        return remainder < 0 ? whole - 1 : whole;
    }
}
