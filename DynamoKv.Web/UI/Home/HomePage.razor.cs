using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Player.Playback;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Shared.Shortcuts;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;
using DynamoKv.Web.UI.Views.Labels;
using DynamoKv.Web.UI.Views.Ring;
using DynamoKv.Web.UI.Views.Ring.Animation;
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Home;

/// <summary>
/// The start page, which shows a run's ring and the tour. The URL identifies the run and the event at which
/// playback is paused.
/// </summary>
public sealed partial class HomePage : IAsyncDisposable
{
    private readonly LastResult<RingLayout> _layout = new();
    private Tour _tour = null!;
    private RingPicture? _picture;
    private bool _isTableView;

    [SupplyParameterFromQuery(Name = "run")] public string? RunName { get; set; }
    [SupplyParameterFromQuery(Name = "e")] public string? EventQuery { get; set; }
    [CascadingParameter] public KeyboardMap Keys { get; set; } = KeyboardMap.Default;
    [CascadingParameter] public PageShell? Shell { get; set; }

    internal RunWorkspace Workspace { get; private set; } = null!;
    private DisplayedRun Run => Workspace.Run;
    private IClusterSession Session => Run.Session;
    private ViewerState State => Run.State;
    private RunPermissions Permissions => Workspace.Permissions;
    private long? RequestedEvent => PageUrl.ParseEvent(EventQuery);
    private PlaybackController Playback => Workspace.Playback;
    private bool IsFollowing => State.IsPlaying && State.IsAtHead;
    private MessageFocus Subject => new(Run.Selection.Key, HidesOtherKeys: !Run.IsLive);

    /// <summary>A glimpse of the main run must not let a click that is meant for the tour break that run.</summary>
    private bool CanActOnRing => Permissions.CanApplyActions && _tour.IsRunShown;

    private string ContinueUrl =>
        new LabUrl(Session.Name, null, IsFollowing ? null : State.Cursor, ViewCatalog.Overview, Run.Selection).Format();

    private RingLayout CurrentLayout
    {
        get
        {
            var (snapshot, placement, key) = (State.Snapshot, Session.PlacementAt(State.Cursor), Run.Selection.Key);
            var (requests, copy) = GetShownRequests();
            var expired = key is { } shown ? StoredValueLabels.CountExpired(snapshot, shown) : 0;
            var hasWalk = _tour.IsIntroducingReplicas;
            var inputs = (snapshot.Nodes, snapshot.Faults, placement, key, requests, copy, expired, hasWalk);
            return _layout.Get(inputs, () =>
            {
                var options = Session.OptionsAt(State.Cursor);
                var scene = RingLayout.Create(placement, snapshot, key, options.Quorum.N, options.VersionMode);
                scene = scene with { Requests = requests, Copy = copy };
                return Run.IsLive ? scene
                    : scene.Simplify(key ?? TourCluster.Key) with { Walk = hasWalk ? scene.Walk : [] };
            });
        }
    }

    public ValueTask DisposeAsync() => Workspace.DisposeAsync();

    protected override void OnInitialized()
    {
        Workspace = RunWorkspace.Create(Services, new(StateHasChanged, InvokeAsync, DispatchExceptionAsync, BuildUrl));
        _tour = new Tour(Workspace, DefaultRun, Time, StateHasChanged);
        Run.Replaced += _tour.OnRunReplaced;
        Run.Refreshed += FollowRun;
        Workspace.FrameLoop.Animate = AnimateAsync;
        Workspace.BindShortcuts(_ => OpenLabAsync());
        Workspace.Keyboard.Bind(ShortcutAction.Table, ToggleTable);
    }

    protected override void OnParametersSet()
    {
        var session = DefaultRun.SelectRun(RunName, RequestedEvent is not null);
        if (session.Mode == SessionMode.Simulation)
        {
            // This call completes synchronously, so the first render already shows running nodes.
            _ = session.RefreshAsync(Workspace.Tasks.PageClosedToken);
        }

        _tour.IsSharedRunLinked = RunName == RunRegistry.MainName || RequestedEvent is not null;
        Run.Show(session, RequestedEvent);
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (Run.IsOpen && !Run.IsShared && RunName != Session.Name && !Workspace.Url.HasLeftPage)
        {
            Workspace.Url.Sync(); // Update the URL so that a reload shows the same run.
        }

        if (firstRender)
        {
            await Workspace.StartAsync(() => Keys, Shell);
        }
    }

    private string BuildUrl(long? eventNumber) => eventNumber is { } number
        ? TextTemplate.Format(Run.IsShared ? "?e={0}" : "?run={1}&e={0}", number, Uri.EscapeDataString(Session.Name))
        : Run.IsShared ? "./" : TextTemplate.Format("?run={0}", Uri.EscapeDataString(Session.Name));

    private ValueTask AnimateAsync(IRunPlaybackView viewer) =>
        _isTableView || _picture is null ? ValueTask.CompletedTask : _picture.PushFrameAsync(viewer);

    private void FollowRun()
    {
        if (Run.IsLive)
        {
            var key = Run.Selection.Key ?? InformativeKeyFinder.Find(Session, State.Snapshot);
            Run.Selection = Run.Selection with { Key = key };
            return;
        }

        _tour.Update();
        SelectKey(_tour.ExternalKey ?? TourCluster.Key);
    }

    /// <summary>Omits an earlier request while the tour's text is about something else, such as a handoff.</summary>
    private (RingRequests Requests, ReplicaCopy? Copy) GetShownRequests()
    {
        var names = new RingClientNames(Workspace.Requests.GetOperations(Session));
        var requests = Run.RequestTracker.GetAt(Session, State.Cursor, Run.Selection.Key, names);
        return _tour.State switch
        {
            _ when Run.IsLive || !IsFollowing || _tour.ExternalKey is not null => (requests, null),
            { HasStarted: false, Response: null } when _tour.Activity is null => (RingRequests.Idle, null),
            { Step: TourStep.Restart } =>
                (RingRequests.Idle, requests.LastCopy?.Event > requests.ArrivalEvent ? requests.LastCopy : null),
            { Step: TourStep.Crash or TourStep.Split or TourStep.Heal } =>
                (requests with { Quorum = null, LostMessages = [] }, null),
            _ => (requests.Clients.IsEmpty ? RingRequests.Idle : requests, null),
        };
    }

    /// <summary>Handles the shortcuts for forms, which only the Lab has.</summary>
    private Task OpenLabAsync()
    {
        Workspace.Url.NavigateTo(ContinueUrl);
        return Task.CompletedTask;
    }

    private void ToggleTable() => _isTableView = !_isTableView;

    private void CancelRestore(IClusterSession restoring) => Workspace.Tasks.Try(() =>
    {
        Visitor.Current.RequireScopes(AccessScope.Admin);
        ((RestoringRun)restoring).CancelRestore();
    });

    private void SelectNode(NodeId node) => Run.Selection = Run.Selection with { Node = node };

    private void SelectKey(Key key) => Run.Selection = Run.Selection with { Key = key };
}
