namespace DynamoKv.Engine.Checking.Histories;

/// <summary>A time interval that includes its start and excludes its end. A null bound is unlimited.</summary>
public readonly record struct TimeWindow(Instant? From = null, Instant? Until = null)
{
    public static TimeWindow Always => default;

    public bool Contains(Instant instant) => (From is not { } from || instant >= from) && (Until is not { } until || instant < until);
}
