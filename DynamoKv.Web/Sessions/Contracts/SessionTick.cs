// The state that a session publishes to its viewers.

namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>Whether a session shows a simulation or a real cluster.</summary>
public enum SessionMode { Simulation, Live }

/// <summary>The latest state and the events since the previous tick. Published at most ten times per second.</summary>
public sealed record SessionTick(
    long Sequence, Playback Playback, ClusterSnapshot Head, IReadOnlyList<LogEntry> NewEntries);

/// <summary>A run's position and speed. A run sleeps unless a request is pending or a viewer is playing it.</summary>
/// <param name="IsPaused">True if the run was paused through the API. Requests then fail with 409.</param>
/// <param name="IsAdvancing">True unless the run is paused, asleep or stopped.</param>
/// <param name="Speed">Simulated seconds per real second.</param>
/// <param name="StopReason">Why the run stopped, or null if it has not stopped.</param>
public sealed record Playback(
    bool IsPaused, bool IsAdvancing, double Speed, Instant Now, long LastEvent, string? StopReason)
{
    public bool IsBehind { get; init; }

    /// <summary>Whether the run stopped normally, at the end of its scenario.</summary>
    public bool HasReachedEnd { get; init; }

    /// <summary>Null unless time passes in this simulated run between API requests.</summary>
    public RealTimeClockStatus? RealTimeClock { get; init; }
}
