namespace DynamoKv.Engine.Projections.Series;

/// <summary>The time of an event, with its number to order the events of one instant.</summary>
internal readonly record struct LogPosition(Instant Time, long Number, TimeSpan Lag = default)
{
    public static LogPosition Never { get; } = new(new Instant(long.MaxValue), long.MaxValue);

    /// <summary>The entry's timestamp, which is later than the event if a real node reported it late.</summary>
    public Instant LoggedAt => Time + Lag;

    public static LogPosition Of(LogEntry entry) => new(entry.HappenedAt, entry.Number, entry.Lag);

    public bool IsBefore(LogPosition other) => Time == other.Time ? Number < other.Number : Time < other.Time;
}
