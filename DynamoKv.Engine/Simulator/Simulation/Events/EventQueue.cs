namespace DynamoKv.Engine.Simulation.Events;

/// <summary>
/// A priority queue by (time, class, insertion): total, so that a run has one order only. Most events wait as long as
/// others before them did: timeouts, and messages where latency is constant. They stand in a few lines, which need no
/// sorting; the rest is in a heap.
/// </summary>
internal sealed class EventQueue
{
    private const int Lines = 4;

    private readonly EventLine[] _lines = [.. Enumerable.Range(0, Lines).Select(_ => new EventLine())];
    private readonly EventHeap _heap = new();
    private readonly EventTurn[] _next = [.. Enumerable.Repeat(EventTurn.Never, Lines + 1)]; // of each line, then of the heap
    private int _first; // where the next event of all is
    private long _added;

    /// <summary>How many events wait.</summary>
    public int Count { get; private set; }

    /// <summary>The time of the next event. Only when there is one.</summary>
    public long NextTime => _next[_first].Time;

    /// <summary>Adds an event behind those of its time and class.</summary>
    public void Add(in ScheduledEvent added)
    {
        var when = EventTurn.Of(added, _added++);
        var place = PlaceFor(when);
        if (place < Lines)
        {
            _lines[place].Add(when, added);
        }
        else
        {
            _heap.Add(when, added);
        }

        Count++;
        _next[place] = when.IsBefore(_next[place]) ? when : _next[place];
        _first = when.IsBefore(_next[_first]) ? place : _first;
    }

    /// <summary>Takes the next event; false when there is none.</summary>
    public bool TryTake(out ScheduledEvent taken)
    {
        if (Count == 0)
        {
            taken = default;
            return false;
        }

        if (_first < Lines)
        {
            _lines[_first].Take(out taken);
        }
        else
        {
            taken = _heap.Take();
        }

        Count--;
        Look(_first);
        return true;
    }

    /// <summary>Finds an event that waits, by its class and number; looks through all.</summary>
    public bool TryFind(EventClass kind, long number, out ScheduledEvent found) => TryFind(kind, number, isTaken: false, out found);

    /// <summary>
    /// Takes an event out of the middle, by its class and number; looks through all. The order of the others stays.
    /// </summary>
    public bool TryRemove(EventClass kind, long number, out ScheduledEvent removed) => TryFind(kind, number, isTaken: true, out removed);

    private bool TryFind(EventClass kind, long number, bool isTaken, out ScheduledEvent found)
    {
        for (var place = 0; place <= Lines; place++)
        {
            if (place < Lines ? _lines[place].TryFind(kind, number, isTaken, out found) : _heap.TryFind(kind, number, isTaken, out found))
            {
                Count -= isTaken ? 1 : 0;
                Look(place);
                return true;
            }
        }

        found = default;
        return false;
    }

    /// <summary>The line whose last event comes right before: so those that wait long stand in one, and the others go past them.</summary>
    private int PlaceFor(in EventTurn when)
    {
        var best = Lines;
        for (var line = 0; line < Lines; line++)
        {
            if (_lines[line].Last.IsBefore(when) && (best == Lines || _lines[best].Last.IsBefore(_lines[line].Last)))
            {
                best = line;
            }
        }

        return best;
    }

    /// <summary>Looks who is next after an event left its place.</summary>
    private void Look(int left)
    {
        _next[left] = left < Lines ? _lines[left].Next : _heap.Next;
        var (next, first) = (_next, 0);
        for (var place = 1; place < next.Length; place++)
        {
            first = next[place].IsBefore(next[first]) ? place : first;
        }

        _first = first;
    }
}
