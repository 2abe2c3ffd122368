using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Course.Challenges;

/// <summary>
/// Holds the one run that a challenge draws, and animates it. The run only mirrors what the judge simulated, so the
/// picture cannot affect the verdict. Disposing the stage closes the run.
/// </summary>
internal sealed class ChallengeStage : IDisposable
{
    /// <summary>The real time that a request takes on screen. In the simulation, it takes milliseconds.</summary>
    private static readonly TimeSpan RequestDuration = TimeSpan.FromSeconds(1.5);

    /// <summary>The real time that the rest of a move takes on screen, after its request.</summary>
    private static readonly TimeSpan AftermathDuration = TimeSpan.FromSeconds(0.5);

    private readonly DisplayedRun _run;
    private readonly IRunRegistry _registry;
    private readonly PageRunTracker _runs;
    private Instant? _requestEnd;

    public ChallengeStage(RunWorkspace workspace, IRunRegistry registry, PageRunTracker runs)
    {
        (_run, _registry, _runs) = (workspace.Run, registry, runs);
        Playback = new LessonPlayback(_run, null, workspace.Url);
        _run.Refreshed += Update;
    }

    public LessonPlayback Playback { get; }

    public StageOptions Options { get; set; } = StageOptions.Default;

    /// <summary>The narration of the displayed moment, if any.</summary>
    public Caption? Narration { get; private set; }

    /// <summary>The reason that the last attempt to open a run failed, or null if it succeeded.</summary>
    public string? Error { get; private set; }

    private bool IsRunOpen =>
        _run.IsOpen && _registry.Find(_run.Session.Name) is { } open
        && AuthorizedRun.Unwrap(open) == AuthorizedRun.Unwrap(_run.Session);

    /// <summary>Shows the start of a scenario. Returns false on an error.</summary>
    public bool TryOpen(ScenarioFile scenario) =>
        TryShow(default, () => Open(() => _registry.Create(scenario, null)));

    /// <summary>Shows the end of a scenario, with a timeline from its start. Returns false on an error.</summary>
    public bool TryReplay(ScenarioFile scenario) => TryShow(default, () => Open(() =>
        _registry.CreateAtEvent(
            scenario, long.MaxValue, new ReplayMonitor(_ => { }, CancellationToken.None))));

    /// <summary>Shows the latest state of another run, with a timeline from the origin.</summary>
    public void Follow(ScenarioFile scenario, SimulationRun leader, PlaybackPosition origin) => TryShow(origin, () =>
    {
        if (!IsRunOpen || !LessonRunFactory.TryFollow(_run.Session, leader))
        {
            Open(() => _registry.Create(scenario, null));
            if (!LessonRunFactory.TryFollow(_run.Session, leader))
            {
                throw new InvalidOperationException(_run.State.StopReason ?? ChallengeText.NotDrawn);
            }
        }
    });

    /// <summary>Plays the timeline from its start.</summary>
    /// <param name="requestEnd">The end of the request that the timeline starts with, if any.</param>
    public void Animate(Instant? requestEnd, Action onFinished)
    {
        _requestEnd = requestEnd;
        if (Error is null)
        {
            Playback.Replay(onFinished);
        }
        else
        {
            onFinished();
        }
    }

    public void Dispose() => Close();

    private bool TryShow(PlaybackPosition origin, Action prepare)
    {
        Playback.Reset();
        _requestEnd = null;
        Error = UserFacingErrors.Capture(() =>
        {
            prepare();
            _run.Viewer.HoldFrom(origin);
            _run.Refresh();
        });
        return Error is null;
    }

    private void Open(Func<IClusterSession> create)
    {
        Close(); // Closing first frees a slot on a server that has reached its limit.
        var (session, selection) = (create(), _run.Selection);
        _runs.ClaimOwnership(session.Name);
        (AuthorizedRun.Unwrap(session) as SimulationSession)?.IsTemporary = true;
        _run.Show(session, long.MaxValue);
        _run.Selection = selection with { Message = null };
    }

    // A visitor who has signed out may not close runs. Such a run is closed when it has been idle long enough.
    private void Close() => UserFacingErrors.Capture(() =>
    {
        if (IsRunOpen)
        {
            _runs.Close(_run.Session.Name);
        }
    });

    private void Update()
    {
        if (_run.Viewer.Origin is not { } origin)
        {
            return;
        }

        if (_requestEnd is { } end && _run.State.IsPlaying)
        {
            _run.Viewer.SetReplaySpeed(_run.State.Now < end
                ? (end - origin.Time) / RequestDuration
                : Playback.Length / AftermathDuration);
        }

        Narration = StepCaptionSelector.FindNarration(_run.State, _run.Selection.Key, origin.Event);
        Playback.Update();
    }
}
