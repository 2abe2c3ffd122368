namespace DynamoKv.Engine.Simulation.Events;

/// <summary>
/// A priority queue that orders events by time, class and insertion order, so that runs are deterministic. Most events
/// have one of a few fixed delays and go into FIFO queues (lanes) that need no sorting. The rest go into a heap.
/// </summary>
internal sealed class EventQueue
{
    private const int LaneCount = 4;

    private readonly EventRingBuffer[] _lanes = [.. Enumerable.Range(0, LaneCount).Select(_ => new EventRingBuffer())];
    private readonly EventHeap _heap = new();
    // One entry per FIFO lane, followed by one for the heap.
    private readonly EventPriority[] _headPriorities = [.. Enumerable.Repeat(EventPriority.Never, LaneCount + 1)];
    private int _earliestSource; // The index of the lane or heap that holds the earliest event.
    private long _nextSequence;

    public int Count { get; private set; }

    /// <summary>The time of the earliest event. Valid only if the queue is not empty.</summary>
    public long NextTime => _headPriorities[_earliestSource].Time;

    /// <summary>Adds an event after all existing events with the same time and class.</summary>
    public void Enqueue(in ScheduledEvent added)
    {
        var priority = EventPriority.Create(added, _nextSequence++);
        var source = SelectLane(priority);
        if (source < LaneCount)
        {
            _lanes[source].Enqueue(priority, added);
        }
        else
        {
            _heap.Enqueue(priority, added);
        }

        Count++;
        _headPriorities[source] = priority.IsBefore(_headPriorities[source]) ? priority : _headPriorities[source];
        _earliestSource = priority.IsBefore(_headPriorities[_earliestSource]) ? source : _earliestSource;
    }

    public bool TryDequeue(out ScheduledEvent taken)
    {
        if (Count == 0)
        {
            taken = default;
            return false;
        }

        if (_earliestSource < LaneCount)
        {
            _lanes[_earliestSource].Dequeue(out taken);
        }
        else
        {
            taken = _heap.Dequeue();
        }

        Count--;
        UpdateEarliestSource(_earliestSource);
        return true;
    }

    /// <summary>Searches linearly for a pending event by class and number.</summary>
    public bool TryFind(EventClass kind, long number, out ScheduledEvent found) => TryFind(kind, number, remove: false, out found);

    /// <summary>Removes an event by class and number with a linear search. Other events keep their order.</summary>
    public bool TryRemove(EventClass kind, long number, out ScheduledEvent removed) => TryFind(kind, number, remove: true, out removed);

    /// <summary>Adds a delay to the events that match. Events with the same time and class keep their order.</summary>
    public void Postpone(Func<ScheduledEvent, bool> matches, long microseconds)
    {
        foreach (var pending in RemoveAll())
        {
            Enqueue(matches(pending) ? pending with { Time = pending.Time + microseconds } : pending);
        }
    }

    /// <summary>Returns all pending events in order. This sorts the whole queue.</summary>
    public List<ScheduledEvent> ToList()
    {
        var events = RemoveAll();
        events.ForEach(pending => Enqueue(pending));
        return events;
    }

    private List<ScheduledEvent> RemoveAll()
    {
        var events = new List<ScheduledEvent>(Count);
        while (TryDequeue(out var next))
        {
            events.Add(next);
        }

        return events;
    }

    private bool TryFind(EventClass kind, long number, bool remove, out ScheduledEvent found)
    {
        for (var source = 0; source <= LaneCount; source++)
        {
            if (source < LaneCount ? _lanes[source].TryFind(kind, number, remove, out found) : _heap.TryFind(kind, number, remove, out found))
            {
                Count -= remove ? 1 : 0;
                UpdateEarliestSource(source);
                return true;
            }
        }

        found = default;
        return false;
    }

    /// <summary>
    /// Picks the lane whose last event most closely precedes the new event, or else the heap. This keeps long delays
    /// together in one lane, so they do not block the other lanes.
    /// </summary>
    private int SelectLane(in EventPriority priority)
    {
        var best = LaneCount;
        for (var lane = 0; lane < LaneCount; lane++)
        {
            if (_lanes[lane].LastAddedPriority.IsBefore(priority) && (best == LaneCount || _lanes[best].LastAddedPriority.IsBefore(_lanes[lane].LastAddedPriority)))
            {
                best = lane;
            }
        }

        return best;
    }

    private void UpdateEarliestSource(int changedSource)
    {
        _headPriorities[changedSource] = changedSource < LaneCount ? _lanes[changedSource].NextPriority : _heap.NextPriority;
        var (next, first) = (_headPriorities, 0);
        for (var source = 1; source < next.Length; source++)
        {
            first = next[source].IsBefore(next[first]) ? source : first;
        }

        _earliestSource = first;
    }
}
