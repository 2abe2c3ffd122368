namespace DynamoKv.Engine.Projections.Series;

/// <summary>Tracks the intervals during which a fault was active or a node was down or paused.</summary>
internal sealed class FaultWindowTracker
{
    private readonly List<FaultWindow> _windows = [];
    private readonly Dictionary<string, int> _openWindowIndexes = [];

    public IReadOnlyList<FaultWindow> WindowsByStartTime => _windows;

    public void Add(LogEntry entry)
    {
        switch (entry.What)
        {
            case WorldEvent.FaultInjected fault:
                OpenWindow("fault " + fault.Fault, fault.Description, entry, fault.Fault);
                break;
            case WorldEvent.FaultHealed healed:
                CloseWindow("fault " + healed.Fault, entry);
                break;
            case WorldEvent.NodeCrashed crashed:
                OpenWindow("down " + crashed.Node, CaptionFormat.FillTemplate(CaptionTemplates.NodeDownLabel, crashed.Node), entry);
                break;
            case WorldEvent.NodeRestarted restarted:
                CloseWindow("down " + restarted.Node, entry);
                break;
            case WorldEvent.NodePaused paused:
                OpenWindow("still " + paused.Node, CaptionFormat.FillTemplate(CaptionTemplates.NodePausedLabel, paused.Node), entry);
                break;
            case WorldEvent.NodeResumed resumed:
                CloseWindow("still " + resumed.Node, entry);
                break;
        }
    }

    private void OpenWindow(string name, string description, LogEntry entry, string? fault = null)
    {
        CloseWindow(name, entry);
        _openWindowIndexes[name] = _windows.Count;
        _windows.Add(new FaultWindow(description, entry.At, null, entry.Number) { Fault = fault });
    }

    private void CloseWindow(string name, LogEntry entry)
    {
        if (_openWindowIndexes.Remove(name, out var index))
        {
            _windows[index] = _windows[index] with { Until = entry.At };
        }
    }
}
