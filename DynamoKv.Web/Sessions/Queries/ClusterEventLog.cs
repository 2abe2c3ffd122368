// The event log of a simulated, recorded or live cluster, and the per-node counters that it maintains.
using System.Runtime.InteropServices;

namespace DynamoKv.Web.Sessions.Queries;

/// <summary>
/// A cluster's events, numbered from 1, and the cluster snapshot after each event. The log keeps a checkpoint every
/// <see cref="CheckpointInterval"/> events, so rebuilding a snapshot applies at most that many events.
/// </summary>
/// <remarks>
/// The log shares its owner's lock. <see cref="First"/>, <see cref="Read"/>, <see cref="SnapshotAt"/>,
/// <see cref="EventAt"/> and <see cref="GetActivity"/> take the lock. For all other members, the caller must hold it.
/// </remarks>
internal sealed class ClusterEventLog
{
    public const int CheckpointInterval = 1_000;

    private readonly Lock _gate;
    private readonly IReadOnlyList<LogEntry> _events; // Starts with the event after _checkpoints[0].
    private readonly List<ClusterSnapshot> _checkpoints;
    private readonly Dictionary<NodeId, NodeActivity> _activity = [];
    private readonly Action<LogEntry>? _observer;
    private readonly (List<LogEntry> Events, int Capacity)? _retained;

    /// <summary>Creates a log over events that are stored elsewhere. The events are not copied.</summary>
    /// <param name="events">All events. If the list grows, call <see cref="CatchUp"/>.</param>
    /// <param name="checkpoints">The initial snapshot, followed by any checkpoints inherited by a fork.</param>
    /// <param name="observer">Receives every event once, in order, so that it need not be decoded again.</param>
    public ClusterEventLog(
        IReadOnlyList<LogEntry> events,
        IEnumerable<ClusterSnapshot> checkpoints,
        Lock? gate = null,
        Action<LogEntry>? observer = null)
    {
        (_events, _checkpoints, _gate, _observer) = (events, [.. checkpoints], gate ?? new Lock(), observer);
        Head = _checkpoints[^1];
        for (var index = 0; index < Head.EventNumber; index++)
        {
            Observe(events[index]);
        }

        CatchUp();
    }

    /// <summary>Creates an empty log that stores the newest events passed to <see cref="Add"/>.</summary>
    /// <param name="capacity">The most events to keep, rounded down to whole checkpoint intervals (at least 2).</param>
    /// <param name="maxRows">The <see cref="ClusterSnapshot.RowBound"/> of the snapshots.</param>
    public ClusterEventLog(int capacity, int maxRows, Lock? gate = null)
        : this(new List<LogEntry>(), [ClusterSnapshot.Before([]) with { RowBound = maxRows }], gate) =>
        _retained = ((List<LogEntry>)_events, Math.Max(2, capacity / CheckpointInterval) * CheckpointInterval);

    /// <summary>The snapshot after the most recently applied event.</summary>
    public ClusterSnapshot Head { get; private set; }

    /// <summary>The number of the oldest retained event, or 1 if the log is empty.</summary>
    public long First
    {
        get
        {
            lock (_gate)
            {
                return EvictedCount + 1;
            }
        }
    }

    public long Last => EvictedCount + _events.Count;

    private long EvictedCount => _checkpoints[0].EventNumber;

    /// <summary>Applies the events that were appended to the underlying list since the last call.</summary>
    public void CatchUp()
    {
        while (Head.EventNumber < Last)
        {
            var first = (int)(Head.EventNumber - EvictedCount);
            var untilCheckpoint = CheckpointInterval - (first % CheckpointInterval);
            var batch = new LogEntry[Math.Min(_events.Count - first, untilCheckpoint)];
            for (var index = 0; index < batch.Length; index++)
            {
                batch[index] = _events[first + index];
            }

            Apply(batch);
        }
    }

    /// <summary>
    /// Appends an event to a bounded log, evicting the oldest checkpoint interval if the log is full. A late event gets
    /// the newest timestamp, and the delay is stored in <see cref="LogEntry.Lag"/>.
    /// </summary>
    public LogEntry Add(Instant at, NodeId? node, long cause, TraceEvent traceEvent)
    {
        var (events, capacity) = _retained ?? throw new InvalidOperationException("This log does not own its events.");
        var time = at > Head.Now ? at : Head.Now;
        var entry = new LogEntry(Last + 1, time, node, cause, traceEvent) { Lag = time - at };
        events.Add(entry);
        Apply([entry]);
        if (events.Count > capacity)
        {
            events.RemoveRange(0, CheckpointInterval);
            _checkpoints.RemoveAt(0);
        }

        return entry;
    }

    /// <summary>Returns the retained events numbered from first to first + count - 1.</summary>
    public IReadOnlyList<LogEntry> Read(long first, long count)
    {
        lock (_gate)
        {
            var (start, end) = (Math.Max(first, EvictedCount + 1), Math.Min(Last, first - 1 + count));
            var entries = new List<LogEntry>((int)Math.Max(0, end - start + 1));
            for (var number = start; number <= end; number++)
            {
                entries.Add(_events[(int)(number - EvictedCount - 1)]);
            }

            return entries;
        }
    }

    /// <summary>Returns the snapshot after an event, or the nearest snapshot if the event is not retained.</summary>
    public ClusterSnapshot SnapshotAt(long eventNumber)
    {
        ClusterSnapshot checkpoint;
        IReadOnlyList<LogEntry> entries;
        lock (_gate)
        {
            if (eventNumber >= Head.EventNumber)
            {
                return Head;
            }

            eventNumber = Math.Max(eventNumber, EvictedCount);
            checkpoint = _checkpoints[GetCheckpointIndex(eventNumber)];
            entries = Read(checkpoint.EventNumber + 1, eventNumber - checkpoint.EventNumber);
        }

        return checkpoint.Apply([.. entries]); // No lock is needed, because events and snapshots are immutable.
    }

    /// <summary>Returns the number of the last event at or before a time, or <see cref="First"/> - 1.</summary>
    public long EventAt(Instant time)
    {
        lock (_gate)
        {
            int low = 0, high = _events.Count;
            while (low < high)
            {
                var middle = low + ((high - low) / 2);
                (low, high) = _events[middle].At <= time ? (middle + 1, high) : (low, middle);
            }

            return EvictedCount + low;
        }
    }

    public NodeActivity GetActivity(NodeId node)
    {
        lock (_gate)
        {
            return _activity.GetValueOrDefault(node);
        }
    }

    public IReadOnlyList<ClusterSnapshot> GetCheckpointsUpTo(long eventNumber) =>
        _checkpoints.GetRange(0, GetCheckpointIndex(eventNumber) + 1);

    private int GetCheckpointIndex(long eventNumber) => (int)((eventNumber - EvictedCount) / CheckpointInterval);

    /// <summary>Applies events to the latest snapshot. The batch must not cross a checkpoint.</summary>
    private void Apply(ReadOnlySpan<LogEntry> batch)
    {
        foreach (var entry in batch)
        {
            Observe(entry);
        }

        Head = Head.Apply(batch);
        if (Head.EventNumber % CheckpointInterval == 0)
        {
            _checkpoints.Add(Head);
        }
    }

    private void Observe(LogEntry entry)
    {
        if (entry.Node is { } node)
        {
            ref var activity = ref CollectionsMarshal.GetValueRefOrAddDefault(_activity, node, out _);
            activity = new NodeActivity(entry.At, activity.EventCount + 1);
        }

        _observer?.Invoke(entry);
    }
}

/// <summary>The time of a node's latest event, and the number of events that the node has logged.</summary>
public readonly record struct NodeActivity(Instant? LastEventAt, long EventCount);
