using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Experiments.Hunting;
using DynamoKv.Web.UI.Player.Demos;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Views.Catalog;

namespace DynamoKv.Web.UI.Lab.Demos;

/// <summary>Plays a demo slowly in a new run, until its last caption or until the user changes the run.</summary>
/// <param name="normalSpeed">The speed at which the run continues after the demo.</param>
internal sealed class DemoPlayer(
    RunWorkspace workspace, ViewArrangement views, BuiltInScenarios scenarios, double normalSpeed)
{
    private DemoRun? _displayed;
    private OperationId? _followed;
    private bool _isInControl;

    /// <summary>The captions that the displayed run has reached, or null if that run is not a demo.</summary>
    public PageStory? Story => _displayed is { } run
        ? new([.. run.Demo.Story.Where(step => step.Start <= Reached).Select(step => step.Line)])
        : null;

    /// <summary>Tells the user whether the demo is still in control.</summary>
    public string Status => IsComplete ? LabDemoText.Complete
        : _displayed?.TakenOverAt is null ? LabDemoText.Playing
        : LabDemoText.TakenOver;

    /// <summary>The time whose caption is highlighted. The last frame gets the last caption.</summary>
    public Instant Now =>
        IsComplete && !Run.State.IsPlaying && Run.State.Cursor >= Run.Session.EventAt(_displayed!.Demo.End)
            ? _displayed.Demo.End
            : Run.State.Now;

    public string? Title => _displayed is { } run ? GetTitle(run.Demo) : null;

    public bool IsComplete => _displayed is { } run && !_isInControl && Reached >= run.Demo.End;

    /// <summary>Prepares the class that will follow a demo, and returns its code, or null if there is none.</summary>
    public Func<string?>? PrepareClass { get; init; }

    private DisplayedRun Run => workspace.Run;

    /// <summary>The time up to which the run has followed the demo's script.</summary>
    private Instant Reached => _displayed?.TakenOverAt is { } time && time < Run.Viewer.End.Time
        ? time
        : Run.Viewer.End.Time;

    private OperationId? LatestRequest =>
        Run.State.Snapshot.Operations.FindLast(one => one.Key == _displayed?.Demo.Key)?.Id;

    public string GetTitle(LabDemo demo) => scenarios.Find(demo.ScenarioId)?.Title ?? demo.Id;

    /// <param name="replacesUrl">True if the current address starts the demo, so that Back must skip it.</param>
    public void Start(string id, bool replacesUrl = false) => workspace.Tasks.Try(() =>
    {
        if (DemoCatalog.Find(id) is not { } demo || scenarios.Find(demo.ScenarioId)?.ParseResult.File is not { } file)
        {
            workspace.Tasks.ShowWarning(TextTemplate.Format(LabDemoText.Unknown, id));
            return;
        }

        var classCode = PrepareClass?.Invoke();
        var session = workspace.Forker.CreateRun(file);
        session.Controls!.SetSpeed(demo.Speed);
        var address = new LabUrl(session.Name, null, null, [demo.View], new() { Key = demo.Key });
        workspace.Url.NavigateTo((address with { ClassroomCode = classCode }).Format(), replacesUrl);
    });

    /// <summary>Continues the demo of the displayed run, if it has one. Call whenever the run is replaced.</summary>
    public void Attach()
    {
        _displayed = Run.IsOpen ? DemoRun.Recognize(Run.Session, scenarios) : null;
        _isInControl = _displayed is { TakenOverAt: null } run && Reached < run.Demo.End;
        _followed = _isInControl ? LatestRequest : null; // The page takes its first selection from the address.
    }

    /// <summary>Shows the outcome of the step that starts at a time, with its request.</summary>
    public void ShowStep(Instant start)
    {
        if (_displayed?.Demo.Story.FirstOrDefault(one => one.Start == start) is { } step)
        {
            workspace.Playback.Seek(Run.Session.EventAt(step.ShownAt));
            views.Select(Run.Selection with { Operation = LatestRequest, Message = null });
        }
    }

    /// <summary>Shows each request as it starts, and pauses at the end. Call whenever the cursor has moved.</summary>
    public void Update()
    {
        if (!_isInControl || _displayed is not { Demo: var demo } run || !Run.State.IsFollowing)
        {
            return;
        }

        var hasUserActed = run.TakenOverAt is not null;
        if (!hasUserActed && LatestRequest != _followed)
        {
            _followed = LatestRequest; // Set first, because selecting calls this method again.
            views.Select(Run.Selection with { Operation = _followed });
        }
        else if (hasUserActed || Run.State.Now >= demo.End)
        {
            Stop(demo, hasUserActed);
        }
    }

    private void Stop(LabDemo demo, bool hasUserActed)
    {
        _isInControl = false;
        if (!hasUserActed)
        {
            workspace.Playback.TogglePlayback();
        }

        if (Run.State.Speed == demo.Speed && workspace.Playback.CanSetSpeed)
        {
            workspace.Playback.SetSpeed(normalSpeed);
        }
    }
}
