using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Classes;
using DynamoKv.Web.UI.Lab.Controls;
using DynamoKv.Web.UI.Lab.Demos;
using DynamoKv.Web.UI.Player.Faults;
using DynamoKv.Web.UI.Player.Navigation;
using DynamoKv.Web.UI.Player.Requests;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Shared.Shortcuts;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;
using DynamoKv.Web.UI.Views.Ring.Actions;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Web.UI.Lab;

/// <summary>The Lab page. Its URL contains the run, fork, views, selection and paused event.</summary>
public sealed partial class LabPage : IAsyncDisposable
{
    private const string PlayButtonId = "lab-play";

    private SubjectSelector _subject = null!;
    private DrawerTab? _drawerTab;
    private ViewArrangement _views = null!;
    private WorkspaceViewHost _viewHost = null!;
    private ScenarioChecker _checker = null!;
    private EventNavigator _navigator = null!;
    private ViewExporter _exporter = null!;
    private MissingRunRecovery _missingRun = null!;
    private ClassPredictionRunner _predictions = null!;
    private ClassPresenter _presenter = null!;
    private DemoPlayer _demos = null!;
    private RequestPanel? _requestPanel;
    private NodeMenuTools _nodeMenuTools = null!;
    private string? _startedDemo;

    [Parameter] public string Run { get; set; } = string.Empty;

    /// <summary>The name of a fork to display instead of the run, if any.</summary>
    [SupplyParameterFromQuery(Name = "b")] public string? Branch { get; set; }

    /// <summary>The code of the class that the user is teaching or attending, if any.</summary>
    [SupplyParameterFromQuery(Name = "class")] public string? Class { get; set; }

    [SupplyParameterFromQuery(Name = "e")] public string? EventQuery { get; set; }
    [SupplyParameterFromQuery(Name = "v")] public string? ViewsQuery { get; set; }
    [SupplyParameterFromQuery(Name = "sel")] public string? SelectionQuery { get; set; }
    [SupplyParameterFromQuery(Name = "k")] public string? KeyQuery { get; set; }
    [SupplyParameterFromQuery(Name = "demo")] public string? DemoQuery { get; set; }
    [CascadingParameter] public KeyboardMap Keys { get; set; } = KeyboardMap.Default;
    [CascadingParameter] public PageShell? Shell { get; set; }

    internal RunWorkspace Workspace { get; private set; } = null!;
    private IClusterSession Session => Workspace.Run.Session;
    private ViewerState State => Workspace.Run.State;
    private Selection Selection => Workspace.Run.Selection;
    private bool IsLive => Workspace.Run.IsLive;
    private bool IsRealRun => RecordedSession.FindRecording(Session) is not null;
    private RunPermissions Permissions => Workspace.Permissions;
    private long? RequestedEvent => PageUrl.ParseEvent(EventQuery);

    /// <summary>The key to show while none is selected. In a class, only the teacher chooses keys.</summary>
    private Key? DefaultKey => Class is null ? _subject.Key : null;

    private string? Summary =>
        Class is null && Session.Scenario is { Summary.Length: > 0 } file && !DemoFile.IsEndless(file)
            ? file.Summary
            : null;

    /// <summary>The selection that reproduces what the user sees, including the subject that the page chose.</summary>
    private Selection ShownSelection => Selection with
    {
        Key = Selection.Key ?? DefaultKey,
        Operation = Selection.Operation ?? (State.IsPlaying ? null : _subject.Operation),
        Trees = Workspace.Run.GetTreesForLink(),
    };

    /// <summary>A real cluster has no scenario to hunt in, and opening a failure would leave a class.</summary>
    private bool CanHunt =>
        Class is null && !IsRealRun && Session.Scenario is not null && Permissions.CanHunt;

    private string? DemosDisabledReason => Class is not null && !_presenter.IsPresenting
        ? LabControlText.NoNewRunInClass
        : Permissions.NewRunsDisabledReason ?? Session.Restrictions.RunsDisabledReason;

    private LabUrl Moment =>
        new(Run, Branch, State.Cursor, _views.VisibleViews, ShownSelection);

    private string? PositionLabel => State switch
    {
        { IsAtHead: false } => IsLive ? LabText.PastLive : IsRealRun ? RecordingText.Past : LabText.Past,
        _ when Session.IsOwnedByAnotherVisitor && !IsRealRun => LabText.OtherUsersRun,
        { IsScenarioComplete: true } => LabText.ScenarioEnded,
        _ => null,
    };

    private string? PositionTooltip => IsRealRun ? RecordedSession.RealRunReason
        : !State.IsAtHead ? (IsLive ? LiveText.PastBanner : RunPageText.PastBanner)
        : Session.IsOwnedByAnotherVisitor ? RunPageText.OtherUserBanner
        : State.StopReason;

    private string? EventQueryError => RequestedEvent switch
    {
        null => string.IsNullOrEmpty(EventQuery) ? null : TextTemplate.Format(LabText.InvalidEvent, EventQuery),
        { } number when number > State.Head || number < State.OldestEvent =>
            TextTemplate.Format(LabText.EventUnavailable, number, State.Cursor),
        _ => null,
    };

    public ValueTask DisposeAsync() => Workspace.DisposeAsync();

    protected override void OnInitialized()
    {
        Workspace = RunWorkspace.Create(Services, new(StateHasChanged, InvokeAsync, DispatchExceptionAsync, BuildUrl));
        var (run, playback, tasks, keyboard) = (Workspace.Run, Workspace.Playback, Workspace.Tasks, Workspace.Keyboard);
        _views = new ViewArrangement(run, Workspace.Url, StateHasChanged);
        _subject = new SubjectSelector(Time, run.RequestTracker);
        _viewHost = WorkspaceViewHost.Attach(Workspace, _views);
        _checker = new ScenarioChecker(run, playback, tasks, StateHasChanged);
        _navigator = new EventNavigator(run, playback, _views, _checker, tasks);
        _exporter = new ViewExporter(run, _views, Workspace.Clipboard, tasks, Browser, StateHasChanged);
        _missingRun = new MissingRunRecovery(run, tasks, Links);
        _predictions = new ClassPredictionRunner(
            run, playback, _views, tasks, Subjects, Registry, Runs, NavigateToClassRun);
        _presenter = new(run, _views, () => Class is null ? null : Memberships.FindTaughtClass(Classrooms));
        var normalSpeed = Services.GetService<SimulationOptions>()?.Speed ?? SimulationOptions.DefaultSpeed;
        _demos = new DemoPlayer(Workspace, _views, Scenarios, normalSpeed) { PrepareClass = _presenter.PrepareDemo };
        _nodeMenuTools = Workspace.CreateNodeMenuTools(
            (node, isPut) => _requestPanel?.SendThroughAsync(node, isPut) ?? Task.CompletedTask);

        run.Refreshed += _demos.Update;
        run.Replaced += _demos.Attach;
        run.Replaced += _checker.Reset;
        Workspace.Forker.OnForkCreated = fork => BuildForkUrl(fork.Name);
        keyboard.Bind(ShortcutAction.CopyLink, _ => CopyLinkAsync());
        keyboard.Bind(ShortcutAction.Bet, () => tasks.ShowInfo(ShortcutText.NoOpenQuestion));
        keyboard.Bind(ShortcutAction.OperationBack, () => _navigator.StepOperation(isForward: false));
        keyboard.Bind(ShortcutAction.OperationForward, () => _navigator.StepOperation(isForward: true));
        keyboard.Bind(ShortcutAction.NextAnomaly, _navigator.GoToNextAnomaly);
        keyboard.Bind(ShortcutAction.NextVerdict, _navigator.GoToNextFailedAssertion);
        keyboard.Bind(ShortcutAction.Fork, Fork);
        keyboard.Bind(ShortcutAction.Partition, _ => FocusFaultAsync(FaultPanel.PartitionFieldId));
        keyboard.Bind(ShortcutAction.Link, _ => FocusFaultAsync(FaultPanel.NetworkFieldId));
    }

    protected override void OnParametersSet()
    {
        if (Workspace.Url.HasLeftPage)
        {
            return;
        }

        if (Run == HomeRunSelector.OwnRunAlias)
        {
            Workspace.Url.NavigateTo(PageUrl.GetLabUrl(DefaultRun.SelectRun(null, linksToEvent: false)), replace: true);
            return;
        }

        if (Class is null && Memberships.FindTeacherRun(Classrooms, Run) is not null)
        {
            Class = Memberships.TeacherMembership!.Code; // Keep the teacher in the class even if the link omits the class code.
        }

        Workspace.Run.Show(Runs.Find(Branch ?? Run), RequestedEvent);
        _missingRun.Update(Branch ?? Run);
        _views.ReadQuery(
            ViewsQuery ?? (Class is null ? ViewCatalog.Format(ViewCatalog.Overview) : null), SelectionQuery, KeyQuery);
        _views.CounterexampleVerdict = Failures.TakeViolation(Run) ?? _views.CounterexampleVerdict;
        _predictions.ContinueInDisplayedRun();
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            await Workspace.StartAsync(() => Keys, Shell);
            await Workspace.Tasks.TryRunAsync(ReturnToClassAsync);
        }

        StartLinkedDemo();
        await _missingRun.RestoreFocusAsync(Run, () => Workspace.Focus.FocusWhenRenderedAsync(PlayButtonId));
    }

    private void StartLinkedDemo()
    {
        var isNew = DemoQuery != _startedDemo;
        _startedDemo = DemoQuery;
        if (!isNew || DemoQuery is null || !Workspace.Run.IsOpen)
        {
            return;
        }

        if (DemosDisabledReason is { } reason)
        {
            Workspace.Tasks.ShowWarning(reason);
            return;
        }

        _demos.Start(DemoQuery, replacesUrl: true);
    }

    /// <summary>Reopens the teacher's run, which a restart of the server has closed.</summary>
    private async Task ReturnToClassAsync()
    {
        if (Workspace.Run.IsOpen || ClassroomCode.Parse(Class) is not { } code || Classrooms.Find(code) is not { } classroom)
        {
            return;
        }

        await SafeJsInterop.TryInvokeAsync(Memberships.LoadAsync);
        if (Memberships.IsTeacherOf(classroom))
        {
            await Task.Run(() => classroom.Runs.ReopenPresentedRun(Branch ?? Run));
            OnParametersSet();
            StateHasChanged();
        }
    }

    private void UpdateSubject()
    {
        if (Class is null)
        {
            _subject.Update(Session, State, Selection, Workspace.Requests.GetLatestOperation(Session));
        }
    }

    private ViewContext CreateViewContext(ViewKind kind) => _viewHost.CreateViewContext(kind) with
    {
        DefaultKey = DefaultKey,
        DefaultOperation = _subject.Operation,
        Stage = _drawerTab == DrawerTab.Views ? null : _presenter.Stage, // A stage has none of that tab's tools.
    };

    private async Task FocusFaultAsync(string fieldId)
    {
        _drawerTab = Workspace.Faults.IsSupported ? DrawerTab.Faults : _drawerTab;
        StateHasChanged();
        await Workspace.Focus.FocusWhenRenderedAsync(fieldId);
    }

    private string BuildUrl(long? eventNumber) =>
        new LabUrl(Run, Branch, eventNumber, _views.VisibleViews, Selection) { ClassroomCode = Class }.Format();

    private string BuildForkUrl(string name) =>
        new LabUrl(Run, name == Run ? null : name, null, _views.VisibleViews, Selection) { ClassroomCode = Class }.Format();

    private void NavigateToClassRun(string run, long eventNumber, Selection selection) =>
        Workspace.Url.NavigateTo(
            new LabUrl(run, null, eventNumber, _views.VisibleViews, selection) { ClassroomCode = Class }.Format());

    // The Lab shows a single run of a scenario, even if its file has a sweep.
    private ScenarioFile? GetScenarioToHunt() =>
        Session.Scenario is { } file ? file with { Seed = Session.Seed ?? file.Seed, Sweep = [], Repeat = 1 } : null;

    private void Fork()
    {
        if (Session.Restrictions.RunsDisabledReason is { } reason)
        {
            Workspace.Tasks.ShowWarning(reason);
            return;
        }

        Workspace.Tasks.Start(() => Workspace.Forker.ForkAndShowAsync());
    }

    /// <summary>Pauses and selects the default key first, so that the link reproduces what the user sees.</summary>
    private async Task CopyLinkAsync()
    {
        var before = State;
        if (before.IsPlaying)
        {
            Workspace.Playback.TogglePlayback();
        }

        _views.Select(ShownSelection);
        var hasLink = await _exporter.CopyLinkAsync(Recipes.GetShareQueryString(Session));
        if (!hasLink && before.IsPlaying && Workspace.Run.IsOpen && !State.IsPlaying)
        {
            // A paused page falls behind its run, and the user's next action would fork it.
            Action resume = before.IsFollowing ? Workspace.Playback.JumpToLatest : Workspace.Playback.TogglePlayback;
            resume();
        }
    }

    private Task ExportAsync((ViewDescriptor View, string Format) export) =>
        _exporter.ExportAsync(export.View, export.Format, Keys);

    private Task ReopenAsync()
    {
        var eventNumber = RequestedEvent;
        return _missingRun.ReopenAsync(name =>
        {
            var (run, branch) = Branch is not null ? (Run, name) : (name, null);
            var address = new LabUrl(run, branch, eventNumber, _views.VisibleViews, Selection);
            Workspace.Url.NavigateTo(address.Format(), replace: true);
            OnParametersSet(); // Blazor skips this call if the run kept its name, because the URL is unchanged.
        });
    }
}
