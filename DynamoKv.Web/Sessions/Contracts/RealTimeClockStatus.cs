namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>How closely a simulated run follows real time between API requests.</summary>
/// <param name="MaxCatchUp">The most idle time that the next request simulates. Zero near the event limit.</param>
/// <param name="Skipped">The total idle time that the run did not simulate.</param>
public sealed record RealTimeClockStatus(TimeSpan MaxCatchUp, TimeSpan Skipped);
