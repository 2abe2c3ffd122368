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

    /// <summary>
    /// Starts the work on the thread that grants it the weight, which the work must later release itself. It runs
    /// under the limiter's lock, so it must not block or throw. If null, the caller starts the work when it resumes.
    /// </summary>
    public Action<int>? Start { get; init; }

    public TimeSpan ArrivedAt { get; set; }

    /// <summary>The longest time that the work may wait.</summary>
    public TimeSpan Timeout { get; set; }

    /// <summary>True until the work has had its one chance to start as a probe.</summary>
    public bool MayProbe { get; set; }

    /// <summary>The position in the queue, or null if the work no longer waits.</summary>
    public LinkedListNode<WaitingWork>? Position { get; set; }

    public bool IsLate(TimeSpan now) => now - ArrivedAt > Timeout;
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

    // Indexed by WorkLane.
    private readonly LaneState[] _lanes =
        [new(WorkLane.Small), new(WorkLane.LargeGet), new(WorkLane.LargePut), new(WorkLane.Stream, maxStreamWeight)];

    private int _waitingCount;

    /// <summary>The total weight in flight.</summary>
    public int InFlight { get; private set; }

    public long QueuedBytes { get; private set; }

    public bool IsEmpty => _waitingCount == 0;

    public bool NeedsStallCheck => Array.Exists(_lanes, lane => lane.NeedsStallCheck);

    public LaneState this[WorkLane lane] => _lanes[(int)lane];

    /// <summary>Returns true if new work can start without overtaking any work of its lane.</summary>
    public bool CanStart(WorkLane lane, int weight, int limit) =>
        this[lane].WaitingCount == 0 && Fits(this[lane], weight, limit);

    public void RecordStart(WorkLane lane, int weight, TimeSpan now)
    {
        this[lane].RecordStart(weight, now);
        InFlight += weight;
    }

    public void Release(WorkLane lane, int weight)
    {
        this[lane].Release(weight);
        InFlight -= weight;
    }

    public void Enqueue(WaitingWork work, TimeSpan now)
    {
        this[work.Lane].Enqueue(work, now);
        QueuedBytes += work.Bytes;
        _waitingCount++;
    }

    /// <summary>Returns false if the work has already left the queue.</summary>
    public bool TryRemove(WaitingWork work)
    {
        if (!this[work.Lane].TryRemove(work))
        {
            return false;
        }

        QueuedBytes -= work.Bytes;
        _waitingCount--;
        return true;
    }

    public void DetectStalls(TimeSpan now)
    {
        foreach (var lane in _lanes)
        {
            lane.DetectStall(now);
        }
    }

    /// <summary>Returns the work that should start next, or null if none fits.</summary>
    public WaitingWork? FindNext(int limit, TimeSpan now)
    {
        foreach (var lane in _lanes)
        {
            if (lane.FindNext(now) is { } next && Fits(lane, next.Weight, limit))
            {
                return next;
            }
        }

        return null;
    }

    private bool Fits(LaneState lane, int weight, int limit) =>
        lane.Fits(weight, share: limit / LaneCount, free: limit - InFlight);
}
