namespace DynamoKv.Engine.Projections.Series;

/// <summary>The time of an event, with its number to order the events of one instant.</summary>
internal readonly record struct LogPosition(Instant Time, long Number)
{
    public static LogPosition Never { get; } = new(new Instant(long.MaxValue), long.MaxValue);

    public static LogPosition Of(LogEntry entry) => new(entry.HappenedAt, entry.Number);

    public bool IsBefore(LogPosition other) => Time == other.Time ? Number < other.Number : Time < other.Time;
}
