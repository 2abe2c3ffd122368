namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>A cluster's event log, numbered from 1, and the cluster's state at each event. Thread-safe.</summary>
public interface IClusterLog
{
    /// <summary>The number of the oldest retained event. A simulation retains every event.</summary>
    long FirstEvent { get; }

    long LastEvent { get; }

    /// <summary>Reads up to <paramref name="count"/> consecutive events, omitting any that do not exist.</summary>
    IReadOnlyList<LogEntry> ReadLog(long first, int count);

    /// <summary>Returns the state after an event, or the initial state for 0. Checkpoints make this fast.</summary>
    ClusterSnapshot SnapshotAt(long eventNumber);

    /// <summary>Returns the number of the last event at or before the given time.</summary>
    long EventAt(Instant time);

    /// <summary>Returns the placement at an event, as seen by the node with the newest membership view.</summary>
    Placement PlacementAt(long eventNumber);

    /// <summary>
    /// Requests a key's rows from the members of a real cluster and logs the responses, because the snapshots of a real
    /// cluster contain only some rows. Does nothing in a simulation.
    /// </summary>
    void RequestKeyRows(Key key)
    {
    }

    /// <summary>
    /// Returns the recent events that real nodes have retained for a key, in order and without event numbers. The list
    /// is empty for a simulation, because its log is complete.
    /// </summary>
    ValueTask<IReadOnlyList<LogEntry>> GetKeyEventsAsync(Key key, CancellationToken cancellation) => new([]);
}
