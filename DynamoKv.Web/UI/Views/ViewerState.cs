namespace DynamoKv.Web.UI.Views;

/// <summary>An immutable snapshot of one user's playback of a run.</summary>
/// <param name="Now">The displayed simulated time, which also advances between events during playback.</param>
/// <param name="Head">The number of the run's last event.</param>
/// <param name="IsHeadMoving">Whether simulated time is advancing in the run.</param>
/// <param name="Speed">Simulated seconds per real second.</param>
/// <param name="StopReason">A description of the limit that stopped the run, or null.</param>
public sealed record ViewerState(
    ClusterSnapshot Snapshot,
    Instant Now,
    long Head,
    bool IsPlaying,
    bool IsHeadMoving,
    double Speed,
    IReadOnlyList<Caption> Captions,
    string? StopReason)
{
    /// <summary>The earliest cursor position, which is just before the first retained event.</summary>
    public long OldestEvent { get; init; }

    public bool IsScenarioComplete { get; init; }

    /// <summary>The number of the last event applied to the snapshot.</summary>
    public long Cursor => Snapshot.EventNumber;

    /// <summary>
    /// True if the cursor follows the latest event. Events that arrive during a render appear in the next render.
    /// </summary>
    public bool IsFollowing { get; init; }

    public bool IsAtHead => IsFollowing || Cursor >= Head;

    /// <summary>
    /// Returns true if an action would fork the simulation, because the cursor is in the past or another user owns the
    /// run.
    /// </summary>
    public bool WouldFork(IClusterRun session) =>
        (!IsAtHead || session.IsOwnedByAnotherVisitor) && session.Controls is not null;

    /// <summary>True while the viewer is playing the latest events and simulated time is advancing.</summary>
    public bool IsLive => IsPlaying && IsAtHead && IsHeadMoving;
}
