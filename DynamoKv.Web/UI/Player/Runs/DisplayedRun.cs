using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Merkle;
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Player.Runs;

/// <summary>The run that a page displays, with the user's playback position, selection and causal contexts.</summary>
internal sealed class DisplayedRun(BrowserUrlSync urlSync, TimeProvider time) : IDisposable
{
    private RunViewer? _viewer;
    private long? _requestedEvent;

    /// <summary>Raised when the displayed run is replaced or cleared. Handlers discard their per-run state.</summary>
    public event Action? Replaced;

    /// <summary>Raised after the cursor may have moved, before the page renders.</summary>
    public event Action? Refreshed;

    public bool IsOpen => _viewer is not null;

    public RunViewer Viewer => _viewer ?? throw new InvalidOperationException("No run is open on this page.");

    public ViewerState State => Viewer.State;

    public IClusterSession Session => Viewer.Session;

    public bool IsLive => Session.Mode == SessionMode.Live;

    /// <summary>Whether this is the main run, which all users share.</summary>
    public bool IsShared => Session.Name == RunRegistry.MainName;

    public Selection Selection { get; set; } = Selection.None;

    public LinkedTrees LinkedTrees { get; } = new();

    /// <summary>Follows the requests for the shown key, for all views of the page.</summary>
    public KeyRequestTracker RequestTracker { get; } = new();

    public CausalContextCache Contexts { get; private set; } = new();

    /// <summary>Supplies the initial causal contexts for a run. The default is an empty cache.</summary>
    public Func<IClusterSession, CausalContextCache> LoadContexts { get; set; } = _ => new() { KeepsOnlyReads = true };

    /// <summary>The status that each node reports now, regardless of the cursor.</summary>
    public IReadOnlyList<NodeSnapshot> NodeStatuses { get; private set; } = [];

    public IClusterSession? LatestFork { get; set; }

    /// <summary>A counter that increases when the run is replaced, except by <see cref="LatestFork"/>.</summary>
    public int Generation { get; private set; }

    public string? SelectedNodeHealth => Selection.Node is { } id && State.Snapshot.Nodes.ContainsKey(id)
        ? NodeHealthSummary.Describe(
            Session, State.Snapshot, id, NodeStatuses.FirstOrDefault(status => status.Self == id), State.Now)
        : null;

    /// <summary>Returns the Merkle view's replicas, or null if a new page would choose the same ones.</summary>
    public ReplicaPair? GetTreesForLink() => LinkedTrees.FindPair?.Invoke(State);

    /// <summary>Displays a run, paused at <paramref name="eventNumber"/> or, if that is null, playing.</summary>
    public void Show(IClusterSession? session, long? eventNumber)
    {
        _requestedEvent = eventNumber;
        if (session is null || session != _viewer?.Session)
        {
            Replace(session);
        }
        else if (eventNumber is { } number && number != State.Cursor && !urlSync.IsOwnUpdate)
        {
            Viewer.Seek(number);
        }
    }

    /// <summary>Switches to another session at the event last passed to <see cref="Show"/>.</summary>
    public void Replace(IClusterSession? session)
    {
        Generation += session is not null && session == LatestFork ? 0 : 1;
        _viewer?.Dispose();
        _viewer = session is null ? null : new RunViewer(session, time, _requestedEvent);
        Contexts = session is null ? new CausalContextCache() : LoadContexts(session);
        Selection = Selection.None;
        Replaced?.Invoke();
        Refresh();
    }

    /// <summary>Updates the state that depends on the cursor or the latest event.</summary>
    public void Refresh()
    {
        if (IsOpen)
        {
            Contexts.CurrentEvent = State.Cursor;
            NodeStatuses = [.. Session.Current.Head.Nodes.Keys.Select(Session.GetNodeStatus).OfType<NodeSnapshot>()];
            Refreshed?.Invoke();
        }
    }

    public void Dispose() => _viewer?.Dispose();
}
