using static System.FormattableString;

namespace DynamoKv.Engine.Texts;

/// <summary>Formats durations for people. Scenario files and verdicts have their own fixed formats.</summary>
internal static class DurationText
{
    /// <summary>Formats a setting, such as "0.25 ms", "90 s" or "10 min".</summary>
    public static string Exact(TimeSpan time) => Math.Abs(time.TotalSeconds) switch
    {
        > 0 and < 1 => Invariant($"{time.TotalMilliseconds:0.###} ms"),
        >= 3_600 when time.Ticks % TimeSpan.TicksPerHour == 0 => Invariant($"{time.TotalHours:0} h"),
        >= 120 when time.Ticks % TimeSpan.TicksPerMinute == 0 => Invariant($"{time.TotalMinutes:0} min"),
        _ => Invariant($"{time.TotalSeconds:0.###} s"),
    };

    /// <summary>Formats a measurement, such as "350 µs", "2.5 ms" or "1.25 s".</summary>
    public static string Rounded(TimeSpan time) => time switch
    {
        { TotalMilliseconds: < 1 } => Invariant($"{Math.Max(0, time.TotalMicroseconds):0} µs"),
        { TotalMilliseconds: < 10 } => Invariant($"{time.TotalMilliseconds:0.#} ms"),
        { TotalSeconds: < 1 } => Invariant($"{time.TotalMilliseconds:0} ms"),
        { TotalMinutes: < 2 } => Invariant($"{time.TotalSeconds:0.##} s"),
        _ => Coarse(time),
    };

    /// <summary>Formats an age or an estimate, such as "40 s", "12 min", "5 h" or "3 days".</summary>
    public static string Coarse(TimeSpan time) => time switch
    {
        { TotalMinutes: < 2 } => Invariant($"{Math.Max(0, time.TotalSeconds):0} s"),
        { TotalHours: < 2 } => Invariant($"{time.TotalMinutes:0} min"),
        { TotalDays: < 2 } => Invariant($"{time.TotalHours:0} h"),
        _ => Invariant($"{time.TotalDays:0} days"),
    };
}
