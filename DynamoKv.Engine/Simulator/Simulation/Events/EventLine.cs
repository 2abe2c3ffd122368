namespace DynamoKv.Engine.Simulation.Events;

/// <summary>
/// Events that came in the order in which they will happen, as those do that wait equally long. A ring buffer that is
/// read in place: a <see cref="Queue{T}"/> copies an event for each look at it.
/// </summary>
internal sealed class EventLine
{
    private (long Order, ScheduledEvent What)[] _ring = new (long, ScheduledEvent)[16]; // a power of two
    private int _first, _count;

    /// <summary>When the next event's turn is.</summary>
    public EventTurn Next => _count > 0 ? new EventTurn(_ring[_first].What.Time, _ring[_first].Order) : EventTurn.Never;

    /// <summary>The turn of the last event that was added.</summary>
    public EventTurn Last { get; private set; }

    /// <summary>Adds an event that comes after the last one.</summary>
    public void Add(EventTurn when, in ScheduledEvent added)
    {
        if (_count == _ring.Length)
        {
            Grow();
        }

        ref var place = ref At(_count++);
        place.Order = when.Order;
        place.What = added;
        Last = when;
    }

    /// <summary>Takes the next event; there is one.</summary>
    public void Take(out ScheduledEvent taken)
    {
        taken = _ring[_first].What;
        _ring[_first] = default;
        (_first, _count) = ((_first + 1) & (_ring.Length - 1), _count - 1);
    }

    /// <summary>Finds an event by its class and number, and takes it if that is wanted; looks through all.</summary>
    public bool TryFind(EventClass kind, long number, bool isTaken, out ScheduledEvent found)
    {
        for (var index = 0; index < _count; index++)
        {
            found = At(index).What;
            if (found.Class == kind && found.Number == number)
            {
                if (isTaken)
                {
                    RemoveAt(index);
                }

                return true;
            }
        }

        found = default;
        return false;
    }

    private ref (long Order, ScheduledEvent What) At(int index) => ref _ring[(_first + index) & (_ring.Length - 1)];

    private void RemoveAt(int index)
    {
        for (; index > 0; index--)
        {
            At(index) = At(index - 1);
        }

        Take(out _);
    }

    private void Grow()
    {
        var larger = new (long, ScheduledEvent)[2 * _ring.Length];
        _ring.AsSpan(_first).CopyTo(larger);
        _ring.AsSpan(0, _first).CopyTo(larger.AsSpan(_ring.Length - _first));
        (_ring, _first) = (larger, 0);
    }
}
