using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>
/// Keeps the student's run identical to the lesson's reference run at the current step. The run is advanced in place
/// where possible, and replaced only after the student has changed it or gone back. A student holds one run at a time.
/// </summary>
internal sealed class LessonRunOpener(
    DisplayedRun run, LessonState lesson, PageTaskRunner tasks, IRunRegistry registry, PageRunTracker runs,
    RunContextRegistry contexts) : IDisposable
{
    private LessonReferenceRun? _reference;

    /// <summary>The reason that the last attempt to open a run failed, or null if it succeeded.</summary>
    public string? Error { get; private set; }

    public StageOptions Stage { get; private set; } = StageOptions.Default;

    /// <summary>True if the displayed run was closed, for example because it was idle for a long time.</summary>
    public bool IsRunClosed => run.IsOpen && registry.Find(run.Session.Name) is null;

    /// <summary>
    /// Displays the run that the student used last, if it is still open. Returns true if the run contains the student's
    /// unfinished work on the current step.
    /// </summary>
    public bool TryResume(SavedLessonState saved)
    {
        if (saved.Run is not { } name || runs.IsOwnedByAnotherVisitor(name) || runs.Find(name) is not { } session
            || session.Scenario?.Name != lesson.Lesson.Scenario.Name || name == RunRegistry.MainName
            || session.Restrictions.SpeedDisabledReason is not null)
        {
            return false;
        }

        Display(session);
        if (!lesson.IsInteractive || !UsesLessonScenario(session))
        {
            return false;
        }

        Error = UserFacingErrors.Capture(() => run.Viewer.HoldFrom(MoveReference(isSolved: false)));
        return Error is null && lesson.StepStartEvent == saved.Since && saved.Since <= run.State.Head;
    }

    /// <summary>Holds the run at the start or the end of the current step. Returns false on an error.</summary>
    /// <param name="isSolved">Whether the step's script or solution has been played.</param>
    public bool TryOpen(bool isSolved)
    {
        Error = UserFacingErrors.Capture(() =>
        {
            var own = isSolved && lesson.Progress.MarkOf(lesson.Step).IsShown ? null : lesson.Attempts.Find(lesson.Step, isSolved);
            var start = MoveReference(isSolved && own is null);
            if (own is not null && !_reference!.TryRepeat(own))
            {
                MoveReference(isSolved);
            }

            if (!run.IsOpen || !TryFollowReference(run.Session))
            {
                CloseDisplayedRun(); // Closing first frees a slot on a server that has reached its limit.
                var session = LessonRunFactory.Create(registry, lesson.Lesson, lesson.Speed, _reference!.Player);
                runs.ClaimOwnership(session.Name);
                Display(session);
            }

            run.Session.Controls?.SetSpeed(lesson.Speed);
            CopyStudentContexts();
            run.Viewer.HoldFrom(start);
            lesson.HasUnsavedChanges = true;
        });
        return Error is null;
    }

    /// <summary>Continues the step in a run that was forked at the current playback position.</summary>
    public void AdoptFork(IClusterRun fork)
    {
        var (origin, selection) = (run.Viewer.Origin ?? default, run.Selection);
        Display(runs.Find(fork.Name));
        run.Viewer.HoldFrom(origin);
        (run.Selection, lesson.HasUnsavedChanges) = (selection, true);
    }

    public void CloseDisplayedRun()
    {
        if (run.IsOpen && !IsRunClosed)
        {
            tasks.Try(() => runs.Close(run.Session.Name));
        }
    }

    public void Dispose() => _reference?.Dispose();

    private PlaybackPosition MoveReference(bool isSolved)
    {
        if (_reference is null || !ReferenceEquals(_reference.Lesson, lesson.Lesson))
        {
            _reference?.Dispose();
            _reference = new LessonReferenceRun(lesson.Lesson);
        }

        var step = lesson.Progress.Step;
        var focus = lesson.Lesson.FocusAt(step);
        _reference.MoveTo(isSolved ? step + 1 : step);
        lesson.EarlierActions = _reference.CountActionsBefore(step);
        Stage = new StageOptions
        {
            ClientNames = _reference.Player.ClientNames,
            HasSingleUser = true,
            ShowsTokens = focus.ShowsTokens ?? StageOptions.Default.ShowsTokens,
            ShowsBackground = focus.ShowsBackground ?? StageOptions.Default.ShowsBackground,
            RequestsHiddenThrough = focus.ShowsEarlierRequest == false ? _reference.GetStart(step).Event : 0,
            TimelineStart = lesson.Lesson.FindTimelineStart(step) is { } first ? _reference.GetStart(first).Event : null,
            IsSlide = lesson.Lesson.IsLecture,
            ShowsReplicas = focus.ShowsReplicas ?? StageOptions.Default.ShowsReplicas,
        };
        return _reference.GetStart(step);
    }

    // A teacher may have edited the scenario since the run was opened, so the name is not enough.
    private bool UsesLessonScenario(IClusterSession session) => ReferenceEquals(session.Scenario, lesson.Lesson.Scenario);

    private bool TryFollowReference(IClusterSession session) =>
        UsesLessonScenario(session) && LessonRunFactory.TryFollow(session, _reference!.Player.Run);

    /// <summary>Gives the student's form the contexts that the scripted requests received.</summary>
    private void CopyStudentContexts()
    {
        var (player, known) = (_reference!.Player, contexts.GetOrCreate(run.Session).UserContexts);
        known.Clear();
        foreach (var request in player.Run.Interventions.Select(done => done.Action).OfType<RequestAction>())
        {
            if (player.Clients.Of(LessonAct.Student, request.Request.Key) is { } context)
            {
                known.TryAdd(request.Request.Key, (context, 0));
            }

            // A request without a scripted client is one of the student's repeated moves.
            if (!player.ClientNames.ContainsKey(request.Request.Operation)
                && run.Session.Current.Head.Operations.FindLast(one => one.Id == request.Request.Operation)
                    is { State: OperationState.Succeeded } own && own.Response?.GetContext() is { } received)
            {
                known[own.Key] = (received, 0);
            }
        }
    }

    private void Display(IClusterSession? session)
    {
        if (run.IsOpen && run.Session != session)
        {
            CloseDisplayedRun();
        }

        run.Show(session, long.MaxValue);
    }
}
