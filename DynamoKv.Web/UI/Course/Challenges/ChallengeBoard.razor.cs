using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Experiments.Hunting;
using DynamoKv.Web.UI.Player.Faults;
using DynamoKv.Web.UI.Player.Requests;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Shared.Shortcuts;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;

namespace DynamoKv.Web.UI.Course.Challenges;

/// <summary>
/// Connects one <see cref="ChallengeStart"/> to the stage and the controls of a lesson. Pages use
/// <see cref="ChallengePlayer"/>, which checks access and creates a new board for each start.
/// </summary>
public sealed partial class ChallengeBoard : IAsyncDisposable
{
    private RunWorkspace _workspace = null!;
    private ViewArrangement _views = null!;
    private WorkspaceViewHost _pageHost = null!;
    private ChallengeViewHost _host = null!;
    private ChallengeStage _stage = null!;
    private IChallengeSession _session = null!;
    private BreakItSession? _breakIt;
    private FixItSession? _fixIt;
    private IReadOnlyList<ViewKind> _offeredViews = [];
    private LessonStep _requestOptions = null!;
    private ChallengeAttempt? _reported;
    private bool _couldMove;
    private bool _wasTesting;

    [Parameter, EditorRequired] public ChallengeStart Start { get; set; } = null!;
    [Parameter] public EventCallback<ChallengeAttempt> OnChanged { get; set; }
    [Parameter] public RenderFragment? Notice { get; set; }
    [Parameter] public RenderFragment? Footer { get; set; }
    [CascadingParameter] public KeyboardMap Keys { get; set; } = KeyboardMap.Default;
    [CascadingParameter] public PageShell? Shell { get; set; }

    [Inject] private IServiceProvider Services { get; set; } = null!;
    [Inject] private AuthorizedRunRegistry Registry { get; set; } = null!;
    [Inject] private PageRunTracker Runs { get; set; } = null!;
    [Inject] private BrowserUrlSync AddressBar { get; set; } = null!;
    [Inject] private PageChallengeJudge Judge { get; set; } = null!;
    [Inject] private FailureOpener Opener { get; set; } = null!;

    private DisplayedRun Run => _workspace.Run;
    private ViewerState State => Run.State;
    private LessonPlayback Playback => _stage.Playback;
    private ChallengeVerdict? Verdict => _session.Attempt.Verdict;
    private ImmutableArray<LessonAct> Moves => _session.Attempt.Answer.Moves;
    private ImmutableArray<ActKind> Allowed => _breakIt is { CanMove: true } ? _breakIt.Rules.Allow : [];
    private LessonActionGate Gate => new(Allowed);
    private bool IsSettled => Run.IsOpen && !State.IsPlaying && _fixIt is not { IsTesting: true };

    /// <summary>True while a Fix it challenge has no run to replay, and draws only an idle cluster.</summary>
    private bool HasNothingToShow => _fixIt is not null && Verdict?.Replay is null && _stage.Error is null;

    private NodeView? SelectedNode =>
        Run.Selection.Node is { } id ? Run.Session.Current.Head.Nodes.GetValueOrDefault(id) : null;

    /// <summary>The move that erases the selected node's disk, if it is allowed. No node menu offers it.</summary>
    private CrashAction? DiskLoss => SelectedNode is { Condition: not NodeCondition.Down } node
        && new CrashAction(node.Id, CrashLoss.Disk) is var crash
        && MoveRules.FindProblem(_breakIt!.Rules, new LessonAct.Act(crash)) is null ? crash : null;

    private string? ProgressFraction =>
        _fixIt?.Progress?.Fraction is { } done ? TextTemplate.Format("{0:0.###}", done) : null;

    private string ProgressText => _fixIt?.Progress switch
    {
        null => HuntText.Queued,
        { Phase: HuntPhase.Searching, Runs: var runs } =>
            TextTemplate.Format(ChallengeText.Searching, runs, _fixIt.Rules.Runs),
        _ => HuntText.Shrinking,
    };

    public async ValueTask DisposeAsync()
    {
        await _workspace.DisposeAsync();
        _session.Dispose();
        _stage.Dispose();
    }

    protected override void OnInitialized()
    {
        var challenge = Start.Challenge;
        _workspace = RunWorkspace.Create(
            Services, new(StateHasChanged, InvokeAsync, DispatchExceptionAsync, _ => AddressBar.LatestUrl));

        // The ring is always offered, because the player crashes and restarts nodes there.
        _offeredViews =
            [.. challenge.Views.SelectMany(name => ViewCatalog.FromNames([name])).Append(ViewKind.Ring).Distinct()];
        _views = new ViewArrangement(Run, _workspace.Url, StateHasChanged) { VisibleViews = [_offeredViews[0]] };
        _stage = new ChallengeStage(_workspace, Registry, Runs);
        if (challenge.BreakIt is { } rules)
        {
            _session = _breakIt = new BreakItSession(Start, _stage, StateHasChanged);
            _requestOptions = CreateRequestOptions(rules);
            Run.Selection = Selection.None with { Key = rules.Keys[0] };
        }
        else
        {
            _session = _fixIt = new FixItSession(Start, _stage, _workspace, Judge, InvokeAsync, StateHasChanged);
        }

        _reported = _session.Attempt;
        _pageHost = new WorkspaceViewHost(_workspace, _views);
        _host = new ChallengeViewHost(_pageHost, _breakIt);
        _workspace.FrameLoop.Animate = _views.AnimateAsync;
        BindShortcuts();
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            _session.Begin();
            StateHasChanged();
            await _workspace.StartAsync(() => Keys, Shell);
            return;
        }

        // The controls disappear after the last move, and the focus would be lost with them.
        var hasEnded = _couldMove && _breakIt is { CanMove: false };
        _couldMove = _breakIt is { CanMove: true };
        var hasTested = _wasTesting && _fixIt is { IsTesting: false };
        _wasTesting = _fixIt is { IsTesting: true };
        if (_reported != _session.Attempt)
        {
            await OnChanged.InvokeAsync(_reported = _session.Attempt);
        }

        if (hasEnded)
        {
            await _workspace.Focus.FocusAsync(ChallengeVerdictView.ElementId);
        }
        else if (hasTested)
        {
            await _workspace.Focus.ScrollIntoViewAsync(ChallengeVerdictView.ElementId);
        }
    }

    /// <summary>Creates a task that uses every allowed option, because the request form offers only those.</summary>
    private static LessonStep.Do CreateRequestOptions(BreakIt rules) => new()
    {
        Good =
        [
            new LessonAct.Ask(rules.Clients[0], OperationKind.Put, rules.Keys[0])
            {
                Via = default(NodeId),
                HasContext = !rules.AllowsBlindWrites,
                Options = rules.Permits.Contains(RestrictedMove.Quorums) ? new(Read: 1, Write: 1) : RequestOptions.None,
            },
        ],
    };

    private void BindShortcuts()
    {
        var (keyboard, focus) = (_workspace.Keyboard, _workspace.Focus);
        keyboard.EscapePressed += () => _views.Select(Run.Selection with { Node = null, Message = null });
        keyboard.Bind(ShortcutAction.PlayPause, Playback.Toggle);
        keyboard.Bind(ShortcutAction.Table, _views.ToggleAllTables);
        keyboard.Bind(ShortcutAction.Put, _ => focus.FocusAsync(RequestPanel.ValueFieldId));
        keyboard.Bind(ShortcutAction.Get, _ => focus.FocusAsync(RequestPanel.KeyFieldId));
        keyboard.Bind(ShortcutAction.Crash, () => ApplyToSelectedNode(NodeToggleActions.CrashOrRestart));
        keyboard.Bind(ShortcutAction.PauseNode, () => ApplyToSelectedNode(NodeToggleActions.PauseOrResume));
    }

    private void ApplyToSelectedNode(Func<NodeView, ScenarioAction> create)
    {
        if (SelectedNode is { } node)
        {
            _host.ApplyAction(create(node));
        }
    }

    // A view's own write could carry any context, which a move cannot express.
    private ViewContext CreateViewContext(ViewKind kind) => _pageHost.CreateViewContext(kind) with
    {
        Host = _host,
        Stage = _stage.Options,
        Contexts = _breakIt?.Contexts,
        WritesDisabledReason = ChallengeText.UseRequestForm,
    };

    // A move continues from the end of the previous move, even if the animation has not reached it yet.
    private ViewContext CreateToolContext() =>
        CreateViewContext(ViewKind.Ring) with { State = State with { Snapshot = Run.Session.Current.Head } };

    private void Wait() => _breakIt!.Play(new LessonAct.Wait(_breakIt.Rules.Wait));

    private void ToggleTest() => (_fixIt!.IsTesting ? (Action)_fixIt.Cancel : _fixIt.Test)();

    private Task OpenInLabAsync() => _workspace.Tasks.TryRunAsync(() => Opener.OpenInLabAsync(
        Verdict!.Replay! with { Summary = Start.Challenge.Summary }, Verdict.Story, null, _workspace.Tasks.PageClosedToken));
}
