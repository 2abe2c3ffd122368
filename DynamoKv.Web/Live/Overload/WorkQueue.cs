// The queues in which requests wait for the adaptive limit, and the order in which they start.
namespace DynamoKv.Web.Live.Overload;

/// <summary>The kinds of work that wait separately, in order of priority.</summary>
internal enum WorkLane
{
    /// <summary>A single request with a small value.</summary>
    Small,

    LargeGet,

    LargePut,

    /// <summary>The lines of a batch or an import.</summary>
    Stream,
}

/// <summary>Work that waits for capacity. The task's result is the granted weight, or null for none.</summary>
/// <param name="weigh">Returns the current weight, because the estimate for a get can change while it waits.</param>
/// <param name="bytes">The memory that the work counts toward the queue of large puts.</param>
internal sealed class WaitingWork(WorkLane lane, Func<int> weigh, int bytes)
    : TaskCompletionSource<int?>(TaskCreationOptions.RunContinuationsAsynchronously)
{
    public WorkLane Lane => lane;

    public int Weight => weigh();

    public int Bytes => bytes;

    public TimeSpan ArrivedAt { get; set; }

    /// <summary>The longest time that the work may wait.</summary>
    public TimeSpan Timeout { get; set; }

    /// <summary>True until the work has had its one chance to start as a probe.</summary>
    public bool MayProbe { get; set; }

    /// <summary>The position in the queue, or null if the work no longer waits.</summary>
    public LinkedListNode<WaitingWork>? Position { get; set; }
}

/// <summary>
/// Shares a limit between the lanes. Free capacity goes to the first lane that can use it, and within a lane to the
/// work that its <see cref="LaneOrder"/> selects. No lane starves, because each may always use a quarter of the
/// limit, or run one item of any size, in addition to its stalled work. Not thread-safe.
/// </summary>
/// <param name="maxStreamWeight">The upper bound on the weight in flight in <see cref="WorkLane.Stream"/>.</param>
internal sealed class WorkQueue(int maxStreamWeight)
{
    public const int LaneCount = 4;

    private readonly LinkedList<WaitingWork>[] _waiting = [new(), new(), new(), new()];
    private readonly LaneProgress[] _progress = [new(), new(), new(), new()];
    private readonly LaneOrder[] _orders = [new(), new(), new(), new()];
    private int _waitingCount;

    /// <summary>The total weight in flight.</summary>
    public int InFlight { get; private set; }

    public long QueuedBytes { get; private set; }

    public bool IsEmpty => _waitingCount == 0;

    public int CountWaiting(WorkLane lane) => _waiting[(int)lane].Count;

    public LaneProgress GetProgress(WorkLane lane) => _progress[(int)lane];

    /// <summary>Returns true if new work can start without overtaking any work of its lane.</summary>
    public bool CanStart(WorkLane lane, int weight, int limit) => CountWaiting(lane) == 0 && Fits(lane, weight, limit);

    public void RecordStart(WorkLane lane, int weight, TimeSpan now)
    {
        AddInFlight(lane, weight);
        GetProgress(lane).RecordStart(now);
    }

    public void RecordResponse(WorkLane lane, TimeSpan startedAt, TimeSpan now, bool isSuccess)
    {
        GetProgress(lane).RecordResponse(startedAt, now, isSuccess);
        _orders[(int)lane].RecordResponse(now);
    }

    /// <summary>Records that the work waited for its whole timeout. Large puts and streams keep their order.</summary>
    public void RecordExpiry(WaitingWork work, TimeSpan now)
    {
        if (work.Lane is WorkLane.Small or WorkLane.LargeGet)
        {
            _orders[(int)work.Lane].RecordExpiry(work.Timeout, now);
        }
    }

    public void AddInFlight(WorkLane lane, int weight)
    {
        GetProgress(lane).AddInFlight(weight);
        InFlight += weight;
    }

    public void Enqueue(WaitingWork work)
    {
        work.Position = _waiting[(int)work.Lane].AddLast(work);
        QueuedBytes += work.Bytes;
        _waitingCount++;
    }

    /// <summary>Returns false if the work has already left the queue.</summary>
    public bool TryRemove(WaitingWork work)
    {
        if (work.Position is not { } position)
        {
            return false;
        }

        _waiting[(int)work.Lane].Remove(position);
        (work.Position, QueuedBytes) = (null, QueuedBytes - work.Bytes);
        _waitingCount--;
        return true;
    }

    /// <summary>Returns the work that should start next, or null if none fits.</summary>
    public WaitingWork? FindNext(int limit, TimeSpan now)
    {
        foreach (var lane in _waiting)
        {
            if (lane is not { First.Value: var oldest, Last.Value: var newest })
            {
                continue;
            }

            var next = _orders[(int)oldest.Lane].StartsNewest(oldest, lane.Count, now) ? newest : oldest;
            if (Fits(next.Lane, next.Weight, limit))
            {
                return next;
            }
        }

        return null;
    }

    private bool Fits(WorkLane lane, int weight, int limit)
    {
        var progress = GetProgress(lane);
        var active = progress.InFlight - progress.Stalled;
        var isWithinShare = active == 0 || active + weight <= limit / LaneCount;
        var isWithinBound =
            lane != WorkLane.Stream || progress.InFlight == 0 || progress.InFlight + weight <= maxStreamWeight;
        return isWithinBound && (isWithinShare || InFlight + weight <= limit);
    }
}
