namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>Provides a cluster's configuration, its latest state and a stream of updates. Thread-safe.</summary>
public interface IClusterState : IRingProvider
{
    SessionMode Mode { get; }

    /// <summary>The current options. For an earlier event, use <see cref="IReadOnlyCluster.OptionsAt"/>.</summary>
    NodeOptions Options { get; }

    SessionTick Current { get; }

    /// <summary>The current cluster time. Values that have expired by this time are treated as deleted.</summary>
    Instant Now => Current.Playback.Now;

    /// <summary>The members of a real cluster whose event streams are not open. The log lacks their events.</summary>
    IReadOnlyList<NodeId> UnfollowedMembers => [];

    /// <summary>
    /// Yields <see cref="Current"/> and then each update. A slow reader skips to the newest update, whose
    /// <see cref="SessionTick.NewEntries"/> holds a limited number of missed events. Read any others from the log.
    /// </summary>
    IAsyncEnumerable<SessionTick> WatchAsync(CancellationToken cancellation);

    /// <summary>
    /// Registers a viewer until the result is disposed. While there is at least one viewer, a simulation advances and
    /// the members of a real cluster stream their events.
    /// </summary>
    IDisposable KeepAwake();

    /// <summary>
    /// Simulates the real time that has passed while the run was idle. Call this before serving an API request. Does
    /// nothing unless the run has a <see cref="Playback.RealTimeClock"/>.
    /// </summary>
    void CatchUp()
    {
    }
}
