using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Player.Playback;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Course.Classes;

/// <summary>Moves the teacher's Lab to the question, demonstration or outcome of a class prediction.</summary>
internal sealed class ClassPredictionRunner
{
    private readonly DisplayedRun _run;
    private readonly PlaybackController _playback;
    private readonly ViewArrangement _views;
    private readonly PageTaskRunner _tasks;
    private readonly ClassSubjectCatalog _subjects;
    private readonly IRunRegistry _registry;
    private readonly PageRunTracker _runs;
    private readonly Action<string, long, Selection> _showRun;
    private Task _opening = Task.CompletedTask;
    private Cue? _waitingForRun;
    private Cue? _playing;
    private string? _obsoleteRunName;

    /// <param name="showRun">Navigates to a run, paused at an event, with a selection.</param>
    public ClassPredictionRunner(
        DisplayedRun run, PlaybackController playback, ViewArrangement views, PageTaskRunner tasks,
        ClassSubjectCatalog subjects, IRunRegistry registry, PageRunTracker runs,
            Action<string, long, Selection> showRun)
    {
        (_run, _playback, _views, _tasks) = (run, playback, views, tasks);
        (_subjects, _registry, _runs, _showRun) = (subjects, registry, runs, showRun);
        run.Replaced += () => _playing = null;
        run.Refreshed += StopAtOutcome;
    }

    /// <summary>Shows a scene of the class's current prediction, opening the prediction's run if necessary.</summary>
    public async Task ShowAsync(Classroom classroom, PredictionScene scene)
    {
        if (classroom.State.CurrentPrediction is not { } prediction)
        {
            return;
        }

        // Without this claim, the sidebar's next tick could replace the scene with the question.
        classroom.TryClaimPreparation(prediction);
        if (_subjects.FindLocation(prediction.Definition) is not { } location)
        {
            if (scene == PredictionScene.Outcome)
            {
                _views.Select(_run.Selection with { PredictionKey = null });
                MarkDemonstrated(classroom, prediction.Number);
            }

            return;
        }

        await (_opening = OpenRunAsync(_opening, classroom, prediction.Number, location));
        if (classroom.State.PredictionRun is { } opened && opened.PredictionNumber == prediction.Number
            && _run.IsOpen && !_tasks.PageClosedToken.IsCancellationRequested)
        {
            Show(new Cue(classroom, opened, location, scene));
        }
    }

    /// <summary>Starts a scene that was waiting for its run. Call after the page has applied its URL.</summary>
    public void ContinueInDisplayedRun()
    {
        if (_waitingForRun is { } cue && _run.IsOpen && _run.Session.Name == cue.Run.RunName)
        {
            Show(cue);
        }
    }

    /// <param name="previous">Awaited first, so that a prediction opens only one run.</param>
    private async Task OpenRunAsync(Task previous, Classroom classroom, int number, PredictionLocation location)
    {
        await previous;
        var before = classroom.State.PredictionRun;
        if (before?.PredictionNumber == number && _runs.Find(before.RunName) is null)
        {
            // Replacing a run that a restart closed would leave its stored copy, with the outcome, unprotected.
            await _tasks.TryRunAsync(() => Task.Run(() => classroom.Runs.ReopenPresentedRun(before.RunName)));
        }

        var isOpen = before is not null && _runs.Find(before.RunName) is not null;
        if (isOpen && before!.PredictionNumber == number)
        {
            return;
        }

        if (await _tasks.TryAsync(() => Task.Run<PredictionRun?>(() => location.OpenRun(_registry, _runs)))
            is { } opened)
        {
            _obsoleteRunName = isOpen && before!.PredictionNumber > 0 ? before.RunName : null;
            classroom.Apply(state => state.SetPredictionRun(opened with { PredictionNumber = number }));
        }
    }

    private void Show(Cue cue)
    {
        var location = cue.Location;
        cue.Classroom.Apply(state => state.SetExhibit(null));
        var isQuestion = cue.Scene == PredictionScene.Question;
        var selection = Selection.None.WithStepFocus(location.Focus, isAnswered: !isQuestion);
        _views.ShowByName(location.Views);
        if (!isQuestion)
        {
            _views.ShowByName(location.PredictionStep.ViewsThen);
            selection = selection with { Key = location.PredictionStep.KeyOnceDone ?? selection.Key };
        }

        if (_run.Session.Name == cue.Run.RunName)
        {
            _waitingForRun = null;
            _views.Select(selection);
            Start(cue);
        }
        else
        {
            // A second navigation would arrive after the scene has started, and pause it at its first event.
            var isNavigating = _waitingForRun?.Run.RunName == cue.Run.RunName;
            _waitingForRun = cue;
            if (!isNavigating)
            {
                _showRun(cue.Run.RunName, cue.FirstEvent, selection);
            }
        }
    }

    private void Start(Cue cue)
    {
        _playing = null;
        if (_obsoleteRunName is { } obsolete)
        {
            _obsoleteRunName = null;
            _tasks.Try(() => _runs.Close(obsolete));
        }

        _playback.Seek(cue.FirstEvent);
        if (cue.Scene == PredictionScene.Demonstration)
        {
            _playing = cue;
            _playback.TogglePlayback();
        }
        else if (cue.Scene == PredictionScene.Outcome)
        {
            MarkDemonstrated(cue.Classroom, cue.Run.PredictionNumber);
        }
    }

    private void StopAtOutcome()
    {
        if (_playing is { } cue && _run.State.Cursor >= cue.Run.OutcomeEvent)
        {
            Start(cue with { Scene = PredictionScene.Outcome });
        }
    }

    private static void MarkDemonstrated(Classroom classroom, int number) => classroom.Apply(state =>
        state.CurrentPrediction?.Number == number ? state.MarkPredictionDemonstrated()
            : new(state, ClassroomError.None));

    /// <summary>A request to show one scene of a prediction.</summary>
    private sealed record Cue(
        Classroom Classroom, PredictionRun Run, PredictionLocation Location, PredictionScene Scene)
    {
        public long FirstEvent => Scene == PredictionScene.Outcome ? Run.OutcomeEvent : Run.QuestionEvent;
    }
}
