namespace DynamoKv.Web.Sessions;

/// <summary>What has happened in a cluster, and what it came to: the lines of its log, and the picture at each of them. Thread-safe.</summary>
public interface IClusterLog
{
    SessionTick Current { get; }

    /// <summary>What time it is in the cluster: what has lived until then reads as deleted.</summary>
    Instant Now => Current.Playback.Now;

    /// <summary>The number of the oldest entry that is kept: 1 in a simulation, which keeps all.</summary>
    long FirstEvent { get; }

    /// <summary>The number of the newest entry that was told.</summary>
    long LastEvent => Current.Playback.LastEvent;

    /// <summary>
    /// Ticks from now on, first Current; a slow reader skips to the newest tick (NewEntries then spans what it
    /// missed, up to a bound; read the log for more).
    /// </summary>
    IAsyncEnumerable<SessionTick> WatchAsync(CancellationToken cancellation);

    /// <summary>
    /// Somebody watches: while at least one is held, a simulation moves, and a live cluster's members tell what they
    /// do. Dispose to let go.
    /// </summary>
    IDisposable KeepAwake();

    /// <summary>
    /// Somebody looks at a key. The picture of a real cluster has only a part of the rows: members are asked for this one,
    /// and the log tells what they hold.
    /// </summary>
    void LookAt(Key key)
    {
    }

    /// <summary>Entries first..first+count-1 (numbers from 1) as far as they exist.</summary>
    IReadOnlyList<LogEntry> ReadLog(long first, int count);

    /// <summary>The snapshot at any past entry that is kept (0: before the first). Uses checkpoints: cheap.</summary>
    ClusterSnapshot SnapshotAt(long eventNumber);

    /// <summary>The number of the last entry at or before a virtual time.</summary>
    long EventAt(Instant time);

    /// <summary>Where keys lived at an event, as the node knew it that knew most.</summary>
    Placement PlacementAt(long eventNumber);

    /// <summary>
    /// What nodes have kept of a key for whoever asks later, in order, without numbers: only a real cluster has any, since the log of a
    /// simulation is whole.
    /// </summary>
    ValueTask<IReadOnlyList<LogEntry>> EventsOfAsync(Key key, CancellationToken cancellation) => new([]);
}
