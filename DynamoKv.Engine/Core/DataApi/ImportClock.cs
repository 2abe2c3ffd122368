using DynamoKv.Engine.Node.WallClocks;

namespace DynamoKv.Engine.DataApi;

/// <summary>Decides which times in an import are in the future, and so must have come from a wrong clock.</summary>
/// <param name="RealTime">The time on a real node, or null in a simulated run, whose clock starts at zero.</param>
internal readonly record struct ImportClock(Instant? RealTime)
{
    /// <summary>Returns true if a time is ahead by more than the clocks of members may differ.</summary>
    public bool IsFuture(double? seconds) =>
        RealTime is { } now && seconds > (now + ClockMonitor.MaxSkew).TotalSeconds;

    /// <summary>Says why a line must not be imported, or returns null.</summary>
    /// <remarks>An exported line is accepted, because it may be the only copy of its values.</remarks>
    public string? FindRefusal(ImportLine line) =>
        !line.IsExported && line.CurrentAt is { } time && RealTime is { } now && IsFuture(time)
            ? $"The field 'timestamp' is {DurationText.Coarse(TimeSpan.FromSeconds(time - now.TotalSeconds))} in the "
                + "future, so the line would replace newer writes. Check the time zone and the clock of the program "
                + "that wrote it, and specify Unix seconds."
            : null;
}
