using DynamoKv.Engine.Hosting.Traces;

namespace DynamoKv.Engine.Hosting.EventLoop;

/// <summary>Orders timers by monotonic due time, then by insertion order.</summary>
/// <remarks>
/// Most timers use one of a few delays, and timers with equal delays expire in insertion order, so each common delay
/// gets its own FIFO queue (a lane). Other timers go to a slower heap. The node's own limits bound the number of
/// timers.
/// </remarks>
internal sealed class TimerQueue
{
    private const int MaxLanes = 12;

    private readonly List<Lane> _lanes = [];
    private readonly PriorityQueue<NodeTimer, DueTime> _heap = new();
    private long _sequenceNumber;

    public int Count { get; private set; }

    /// <summary>The due time of the next timer, or null if the queue is empty.</summary>
    public TimeSpan? NextDueAt
    {
        get
        {
            _ = FindEarliest(out var due);
            return Count == 0 ? null : due.At;
        }
    }

    public void Add(TimeSpan now, TimeSpan delay, NodeTimer timer)
    {
        var due = new DueTime(now + delay, ++_sequenceNumber);
        Count++;
        if (FindLane(delay, due.At) is { } lane)
        {
            lane.Add(due, timer);
        }
        else
        {
            _heap.Enqueue(timer, due);
        }
    }

    /// <summary>Dequeues the next timer if it is due; otherwise, returns null.</summary>
    public NodeTimer? DequeueIfDue(TimeSpan now)
    {
        if (Count == 0)
        {
            return null;
        }

        var lane = FindEarliest(out var due);
        if (due.At > now)
        {
            return null;
        }

        Count--;
        return lane?.Dequeue() ?? _heap.Dequeue();
    }

    /// <summary>Returns the earliest timer's lane, or null if that timer is in the heap or none exists.</summary>
    private Lane? FindEarliest(out DueTime first)
    {
        Lane? found = null;
        var hasCandidate = _heap.TryPeek(out _, out first);
        foreach (var lane in _lanes)
        {
            if (!lane.IsEmpty && (!hasCandidate || lane.FirstDue.CompareTo(first) < 0))
            {
                (found, first, hasCandidate) = (lane, lane.FirstDue, true);
            }
        }

        return found;
    }

    private Lane? FindLane(TimeSpan delay, TimeSpan at)
    {
        Lane? empty = null;
        foreach (var lane in _lanes)
        {
            if (lane.Delay == delay)
            {
                return lane.IsEmpty || lane.LastDueAt <= at ? lane : null;
            }

            if (lane.IsEmpty)
            {
                empty = lane;
            }
        }

        if (empty is null && _lanes.Count < MaxLanes)
        {
            _lanes.Add(empty = new Lane());
        }

        if (empty is not null)
        {
            empty.Delay = delay;
        }

        return empty;
    }

    private sealed class Lane
    {
        private readonly BlockQueue<(DueTime Due, PackedTimer Timer)> _timers = new();

        public TimeSpan Delay { get; set; }

        public TimeSpan LastDueAt { get; private set; }

        /// <summary>The due time of the lane's first timer. Valid only while the lane is not empty.</summary>
        public DueTime FirstDue { get; private set; }

        public bool IsEmpty => _timers.Count == 0;

        public void Add(DueTime due, NodeTimer timer)
        {
            if (IsEmpty)
            {
                FirstDue = due;
            }

            LastDueAt = due.At;
            _timers.Enqueue((due, PackedTimer.FromTimer(timer)));
        }

        public NodeTimer Dequeue()
        {
            var timer = _timers.Dequeue().Timer.ToTimer();
            if (_timers.Count > 0)
            {
                FirstDue = _timers.Head.Due;
            }

            return timer;
        }
    }

    /// <summary>
    /// A queued timer. Per-operation timers are stored as values and re-created when due, to reduce garbage collection
    /// costs.
    /// </summary>
    /// <param name="TimerOrFactory">The timer itself, or a factory that re-creates it.</param>
    private readonly record struct PackedTimer(object TimerOrFactory, OperationId Operation, NodeId Coordinator = default)
    {
        private static readonly TimerFactory OperationTimeoutFactory = static packed => new NodeTimer.OperationTimeout(packed.Operation);
        private static readonly TimerFactory FallbackFactory = static packed => new NodeTimer.FallbackDue(packed.Operation);
        private static readonly TimerFactory StragglersFactory = static packed => new NodeTimer.StragglersDue(packed.Operation);
        private static readonly TimerFactory ForwardTimeoutFactory = static packed => new NodeTimer.ForwardTimeout(packed.Operation, packed.Coordinator);

        private delegate NodeTimer TimerFactory(PackedTimer packed);

        public static PackedTimer FromTimer(NodeTimer timer) => timer switch
        {
            NodeTimer.OperationTimeout { Operation: var operation } => new PackedTimer(OperationTimeoutFactory, operation),
            NodeTimer.FallbackDue { Operation: var operation } => new PackedTimer(FallbackFactory, operation),
            NodeTimer.StragglersDue { Operation: var operation } => new PackedTimer(StragglersFactory, operation),
            NodeTimer.ForwardTimeout forward => new PackedTimer(ForwardTimeoutFactory, forward.Operation, forward.Coordinator),
            _ => new PackedTimer(timer, default),
        };

        public NodeTimer ToTimer() => TimerOrFactory as NodeTimer ?? ((TimerFactory)TimerOrFactory)(this);
    }

    private readonly record struct DueTime(TimeSpan At, long Number) : IComparable<DueTime>
    {
        public int CompareTo(DueTime other) => At == other.At ? Number.CompareTo(other.Number) : At.CompareTo(other.At);
    }
}
