using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Shared.Shortcuts;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>
/// Plays a lesson without a layout: its run, its current step and that step's picture. The student's page, a lecture
/// and the editor each own one. The run is stopped unless a step or an action is playing.
/// </summary>
internal sealed class LessonWorkspace : IAsyncDisposable
{
    private static readonly LessonActionGate ReadOnlyGate = new([]);

    private readonly LastResult<StageOptions> _stage = new();
    private readonly LastResult<string[]> _lostItems = new();
    private readonly AuthorizedRunRegistry _registry;
    private readonly WorkspaceViewHost _viewHost;
    private int? _clusterShownIn;

    /// <param name="recorder">Receives the student's work if the lesson is graded.</param>
    /// <param name="isPresented">True for a lecturer, who may act in every step.</param>
    public LessonWorkspace(
        IServiceProvider services, RunPageCallbacks page, ILessonRecorder? recorder = null, bool isPresented = false)
    {
        var contexts = services.GetRequiredService<RunContextRegistry>();
        _registry = services.GetRequiredService<AuthorizedRunRegistry>();
        (Workspace, Render) = (RunWorkspace.Create(services, page), page.Render);
        Views = new ViewArrangement(Run, Workspace.Url, page.Render);
        _viewHost = WorkspaceViewHost.Attach(Workspace, Views);
        Lesson = new LessonState(Run, services.GetRequiredService<LessonLibrary>())
        {
            Recorder = recorder,
            IsPresented = isPresented,
        };
        Scroller = new LessonScroller(Workspace.Focus);
        Quiz = new LessonQuiz(Run, Lesson, Scroller, Workspace.Tasks);
        Opener = new LessonRunOpener(
            Run, Lesson, Workspace.Tasks, _registry, services.GetRequiredService<PageRunTracker>(), contexts);
        var selector = new LessonViewSelector(Run, Lesson, Views);
        Navigator = new LessonNavigator(Workspace, Lesson, selector, Quiz, Opener, Scroller);

        Run.Refreshed += UpdateAfterMove;
        // These causal contexts survive a page reload.
        Run.LoadContexts = session => new CausalContextCache(contexts.GetOrCreate(session).UserContexts);
        Workspace.Permissions.GetRestrictionReason = kind => ActionGate?.GetDenialReason(kind);
        Workspace.Forker.Pacer = Navigator.Pacer;
        Navigator.Pacer.Acted += page.Render;
        Workspace.Forker.OnForkCreated = fork =>
        {
            Playback.Reset();
            Opener.AdoptFork(fork);
            return page.BuildUrl(null);
        };
        Workspace.Keyboard.Bind(ShortcutAction.PlayPause, Playback.Toggle);
        if (isPresented)
        {
            // Escape clears the selection, and many presentation remotes send it.
            Workspace.Keyboard.EscapePressed += Navigator.RestoreViews;
            Workspace.Keyboard.EscapePressed += page.Render;
        }
    }

    public RunWorkspace Workspace { get; }

    /// <summary>Renders the component that owns this workspace.</summary>
    public Action Render { get; }

    public ViewArrangement Views { get; }

    public LessonState Lesson { get; }

    public LessonScroller Scroller { get; }

    public LessonQuiz Quiz { get; }

    public LessonRunOpener Opener { get; }

    public LessonNavigator Navigator { get; }

    public DisplayedRun Run => Workspace.Run;

    public LessonPlayback Playback => Navigator.Playback;

    /// <summary>The lesson's own caption for the displayed moment, which is preferred to the narration.</summary>
    public string? LessonCaption { get; private set; }

    /// <summary>The generated caption of the step's latest event that concerns its subject.</summary>
    public Caption? Narration { get; private set; }

    /// <summary>The items that the user's merge dropped, if the user has completed a task that asks for one.</summary>
    public IReadOnlyList<string> LostItems => Lesson.Step is LessonStep.Do task && Lesson.Progress.MarkOf(task).IsPassed
        ? _lostItems.Get((task, Run.Session, Run.Session.LastEvent), () => MergeReview.FindLostItems(
            task, Run.Session.SnapshotAt(Lesson.StepStartEvent), Run.Session.Current.Head, Run.Session.Options.VersionMode))
        : [];

    /// <summary>The actions that the user may perform, or null if all are allowed.</summary>
    public LessonActionGate? ActionGate => Lesson.IsPresented ? null
        : Lesson.IsInteractive ? LessonActionGate.ForStep(Lesson.Step)
        : ReadOnlyGate;

    /// <summary>True if the step's figure is shown in place of the cluster.</summary>
    public bool ShowsFigure => Lesson.Step.Figure is not null && _clusterShownIn != Navigator.Attempt;

    /// <summary>True if the picture will not change until the user acts.</summary>
    public bool IsSettled => !Run.State.IsPlaying && Workspace.Forker.Progress is null;

    /// <summary>The reason that no lesson can be played, or null.</summary>
    public string? UnavailableReason => _registry.Main.Mode == SessionMode.Live
        ? LessonText.LiveReason
        : Workspace.Permissions.NewRunsDisabledReason ?? Opener.Error;

    public StageOptions Stage => _stage.Get(
        (Opener.Stage, Lesson.Step, Quiz.Question, Run.State.Snapshot.Nodes.Count),
        () => Opener.Stage with
        {
            Subject = StepSubjectReader.Read(Lesson.Lesson, Lesson.Step, Quiz.Question?.Text, Run.State.Snapshot),
        });

    public ViewContext CreateViewContext(ViewKind kind) =>
        Quiz.HideAnswer(kind, _viewHost.CreateViewContext(kind) with { Stage = Stage });

    /// <summary>Shows a view of the cluster, even in place of the step's figure.</summary>
    public void ShowView(ViewKind kind)
    {
        _clusterShownIn = Navigator.Attempt;
        Views.ShowOnly(kind);
    }

    public async ValueTask DisposeAsync()
    {
        await Workspace.DisposeAsync();
        Opener.Dispose();
    }

    private void UpdateAfterMove()
    {
        if (Lesson.IsRestored && Run.Viewer.Origin is { Event: var start })
        {
            // The lesson's caption is preferred, unless the narration describes a later event.
            // The narration speaks of acknowledgements, which a step without replicas has not introduced.
            Narration = Stage.ShowsReplicas
                ? StepCaptionSelector.FindNarration(Run.State, Run.Selection.Key, start, IsAboutStep)
                : null;
            LessonCaption = StepCaptionSelector.FindLessonCaption(
                Lesson.Lesson, Run.Session, Run.State, Narration?.EventNumber - 1 ?? start);
            Playback.Update();
        }
    }

    private bool IsAboutStep(Caption caption) => Run.Session.ReadLog(caption.EventNumber, 1) is [var entry]
        && StepCaptionSelector.IsAbout(entry, Lesson.Step, Run.Selection.Key, Stage.Subject!);
}
