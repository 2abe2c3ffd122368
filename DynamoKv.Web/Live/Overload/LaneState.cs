namespace DynamoKv.Web.Live.Overload;

/// <summary>One lane's waiting work, the order in which it starts, and its progress. Not thread-safe.</summary>
/// <param name="maxWeight">The upper bound on the lane's weight in flight. One item may exceed it.</param>
internal sealed class LaneState(WorkLane kind, int maxWeight = int.MaxValue)
{
    private readonly LinkedList<WaitingWork> _waiting = new();
    private readonly LaneOrder _order = new();
    private readonly LaneProgress _progress = new();

    public int WaitingCount => _waiting.Count;

    /// <summary>True if work waits that could pass stalled work. Small requests start as probes instead.</summary>
    public bool NeedsStallCheck => kind != WorkLane.Small && WaitingCount > 0;

    public void Enqueue(WaitingWork work, TimeSpan now)
    {
        work.Position = _waiting.AddLast(work);
        if (NeedsStallCheck)
        {
            _progress.DetectStall(work.Timeout, now);
        }
    }

    /// <summary>Returns false if the work has already left the queue.</summary>
    public bool TryRemove(WaitingWork work)
    {
        if (work.Position is not { } position)
        {
            return false;
        }

        _waiting.Remove(position);
        work.Position = null;
        return true;
    }

    /// <summary>Returns the work whose turn it is, or null if none waits.</summary>
    public WaitingWork? FindNext(TimeSpan now) =>
        _waiting is not { First.Value: var oldest, Last.Value: var newest } ? null
        : _order.StartsNewest(oldest, WaitingCount, now) ? newest
        : oldest;

    /// <param name="share">The weight that the lane may always use, in addition to its stalled work.</param>
    /// <param name="free">The part of the limit that no lane uses.</param>
    public bool Fits(int weight, int share, int free)
    {
        var active = _progress.InFlight - _progress.Stalled;
        var isWithinShare = active == 0 || active + weight <= share;
        var isWithinBound = _progress.InFlight == 0 || _progress.InFlight + weight <= maxWeight;
        return isWithinBound && (isWithinShare || weight <= free);
    }

    public void RecordStart(int weight, TimeSpan now)
    {
        _progress.AddInFlight(weight);
        _progress.RecordStart(now);
    }

    public void Release(int weight) => _progress.AddInFlight(-weight);

    public void RecordResponse(TimeSpan startedAt, TimeSpan now, bool isSuccess)
    {
        _progress.RecordResponse(startedAt, now, isSuccess);
        _order.RecordResponse(now);
    }

    /// <summary>Records that the work waited for its whole timeout. Large puts and streams keep their order.</summary>
    public void RecordExpiry(WaitingWork work, TimeSpan now)
    {
        _progress.RecordExpiry(work.Timeout, now);
        if (kind is WorkLane.Small or WorkLane.LargeGet)
        {
            _order.RecordExpiry(work.Timeout, now);
        }
    }

    public void DetectStall(TimeSpan now)
    {
        if (NeedsStallCheck)
        {
            _progress.DetectStall(_waiting.Min(work => work.Timeout), now);
        }
    }
}
