using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Experiments.Hunting;
using DynamoKv.Web.UI.Player.Demos;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Views.Catalog;

namespace DynamoKv.Web.UI.Lab.Demos;

/// <summary>Plays a demo slowly in a new run, until its last caption or until the user changes the run.</summary>
internal sealed class DemoPlayer(RunWorkspace workspace, ViewArrangement views, BuiltInScenarios scenarios)
{
    private LabDemo? _demo;
    private string? _runName;
    private double _normalSpeed;
    private OperationId? _followed;
    private Instant? _stoppedAt;
    private long? _lastFrame;

    /// <summary>The captions that the displayed run has reached, or null if that run is not a demo.</summary>
    public PageStory? Story => !IsDisplayed ? null
        : new([.. _demo!.Story.Where(line => Instant.After(line.At) <= (_stoppedAt ?? Run.Viewer.End.Time))]);

    /// <summary>Tells the user whether the demo is still in control.</summary>
    public string Status => _stoppedAt is null ? LabDemoText.Playing
        : IsComplete ? LabDemoText.Complete
        : LabDemoText.TakenOver;

    /// <summary>The time whose caption is highlighted. The last frame gets the last caption.</summary>
    public Instant Now => Run.State.Cursor == _lastFrame ? _demo!.End : Run.State.Now;

    public string? Title => IsDisplayed ? GetTitle(_demo!) : null;

    public bool IsComplete => _stoppedAt >= _demo?.End;

    /// <summary>Prepares the class that will follow a demo, and returns its code, or null if there is none.</summary>
    public Func<string?>? PrepareClass { get; init; }

    private DisplayedRun Run => workspace.Run;

    private bool IsDisplayed => Run.IsOpen && Run.Session.Name == _runName;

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
        (_demo, _runName, _followed, _stoppedAt, _lastFrame) = (demo, session.Name, null, null, null);
        _normalSpeed = session.Current.Playback.Speed;
        session.Controls!.SetSpeed(demo.Speed);
        var address = new LabUrl(session.Name, null, null, [demo.View], new() { Key = demo.Key });
        workspace.Url.NavigateTo((address with { ClassroomCode = classCode }).Format(), replacesUrl);
    });

    /// <summary>Shows each request as it starts, and pauses at the end. Call whenever the cursor has moved.</summary>
    public void Update()
    {
        if (!IsDisplayed || _stoppedAt is not null || _demo is not { } demo || !Run.State.IsFollowing)
        {
            return;
        }

        var hasUserActed = Run.Session.Controls!.ScenarioLines.Count > 0;
        var request = Run.State.Snapshot.Operations.FindLast(one => one.Key == demo.Key)?.Id;
        if (!hasUserActed && request != _followed)
        {
            _followed = request; // Set first, because selecting calls this method again.
            views.Select(Run.Selection with { Operation = request });
        }
        else if (hasUserActed || Run.State.Now >= demo.End)
        {
            Stop(demo, hasUserActed);
        }
    }

    private void Stop(LabDemo demo, bool hasUserActed)
    {
        _stoppedAt = Run.State.Now;
        if (!hasUserActed)
        {
            workspace.Playback.TogglePlayback();
            _lastFrame = Run.State.Cursor;
            workspace.Playback.Seek(Run.State.Cursor);
        }

        if (Run.State.Speed == demo.Speed)
        {
            workspace.Playback.SetSpeed(_normalSpeed);
        }
    }
}
