namespace DynamoKv.Web.Sessions.Queries;

/// <summary>Tracks the newest key placement that any node knew at each event. Not thread-safe.</summary>
internal sealed class PlacementHistory(Placement initial)
{
    private readonly List<(long Event, Placement Placement)> _history = [(0, initial)];

    public Placement Latest => _history[^1].Placement;

    /// <summary>Records a node's placement if its epoch is newer than the latest recorded epoch.</summary>
    public void Record(long eventNumber, Placement placement)
    {
        if (placement.Epoch > Latest.Epoch)
        {
            _history.Add((eventNumber, placement));
        }
    }

    public Placement GetAt(long eventNumber) => eventNumber >= _history[^1].Event ? Latest : _history.FindLast(placement => placement.Event <= eventNumber).Placement;
}
