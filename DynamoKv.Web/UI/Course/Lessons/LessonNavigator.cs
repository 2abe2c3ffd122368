using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Player.Workspace;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>Handles a student's answers and moves between the steps of a lesson.</summary>
internal sealed class LessonNavigator
{
    private readonly LessonState _lesson;
    private readonly LessonViewSelector _selector;
    private readonly LessonQuiz _quiz;
    private readonly LessonRunOpener _opener;
    private readonly LessonScroller _scroller;
    private readonly PageUrl _url;

    public LessonNavigator(
        RunWorkspace workspace, LessonState lesson, LessonViewSelector selector, LessonQuiz quiz, LessonRunOpener opener,
        LessonScroller scroller)
    {
        (_lesson, _selector, _quiz, _opener, _scroller, _url) = (lesson, selector, quiz, opener, scroller, workspace.Url);
        Playback = new LessonPlayback(workspace.Run, lesson, workspace.Url);
        Pacer = new StudentActionPacer(workspace.Run, lesson, Playback, workspace.Tasks, PassTask);
    }

    public LessonPlayback Playback { get; }

    public StudentActionPacer Pacer { get; }

    /// <summary>Increases whenever a step starts or starts again, so that its controls can be reset.</summary>
    public int Attempt { get; private set; }

    /// <summary>True while the outcome of a prediction plays for the first time.</summary>
    public bool IsRevealing => _lesson.Step is LessonStep.Prediction && Playback.IsShowingNewEvents;

    /// <summary>Shows the current step after the page has loaded.</summary>
    /// <param name="isNew">True if the student has never opened the lesson, so its first step should play.</param>
    public void Resume(SavedLessonState saved, bool isNew)
    {
        _lesson.IsRetrying = false;
        Playback.Reset();
        if (_opener.TryResume(saved))
        {
            Present(isAnimated: false);
        }
        else
        {
            Enter(isAnimated: isNew);
        }
    }

    /// <summary>Shows any step of any lesson for a lecturer, and discards the lecturer's earlier actions.</summary>
    public void Show(Lesson lesson, LessonProgress progress, bool isAnimated)
    {
        if (_lesson.SwitchTo(lesson.Id, lesson))
        {
            _lesson.Restore(SavedLessonState.None);
        }

        (_lesson.Attempts, _lesson.IsImprovised) = (TaskAttempts.None, false);
        _lesson.Update(progress);
        Enter(isAnimated);
    }

    /// <summary>Shows the current step in its settled state, in a new run if necessary.</summary>
    public void Reopen() => Enter(isAnimated: false);

    /// <summary>Returns to the views and the selection of the current step, without changing the run.</summary>
    public void RestoreViews()
    {
        if (_lesson.IsRestored && _opener.Error is null)
        {
            _selector.ShowCurrentStep();
            _quiz.GenerateStepQuestion();
        }
    }

    public void Answer(int option)
    {
        var before = _lesson.Progress;
        if (_lesson.Step is LessonStep.Sandbox)
        {
            _quiz.AnswerPractice(option);
        }
        else
        {
            _lesson.Update(before.Choose(_lesson.Lesson, option, _quiz.Question));
        }

        if (_lesson.Step is not LessonStep.Prediction)
        {
            _scroller.ShowFeedbackAfterRender();
        }
        else if (_lesson.Progress != before)
        {
            Enter(isAnimated: true);
        }
    }

    public void CheckTask()
    {
        Playback.Skip();
        var wasComplete = _lesson.IsStepComplete;
        _lesson.Update(_lesson.Progress.Try(_lesson.Lesson, _lesson.GetCurrentMoment()));
        if (!wasComplete && _lesson.IsStepComplete)
        {
            _lesson.RecordSolvedTask();
            _lesson.Attempts = _lesson.Attempts.Finish(_lesson.Step);
        }

        _scroller.ShowFeedbackAfterRender();
    }

    public void ShowSolution()
    {
        if (_lesson.Progress.CanShow(_lesson.Lesson))
        {
            _lesson.Update(_lesson.Progress.Show(_lesson.Lesson));
            if (_lesson.Step is LessonStep.Do)
            {
                _lesson.Attempts = _lesson.Attempts.Abandon(_lesson.Step);
                Enter(isAnimated: true);
            }
        }
    }

    public void Next()
    {
        if (_lesson.Progress.CanGoOn(_lesson.Lesson) && !IsRevealing)
        {
            _lesson.Update(_lesson.Progress.Next(_lesson.Lesson));
            Enter(isAnimated: _lesson.Step is LessonStep.Demonstration { Figure: null });
            _scroller.FocusStepTitleAfterRender();
        }
    }

    public void GoTo(int step)
    {
        _lesson.Update(_lesson.Progress.GoTo(step));
        Enter(isAnimated: false);
        _scroller.FocusStepTitleAfterRender();
    }

    /// <summary>Undoes the student's actions in this step. A task stays completed unless it is graded.</summary>
    public void RestartStep()
    {
        // A graded task earns its points only from recorded moves, so the student must be able to submit it again.
        var (progress, step) = (_lesson.Progress, _lesson.Step);
        if (_lesson.Recorder is not null && step is LessonStep.Do)
        {
            var mark = new StepMark(progress.MarkOf(step).Tries);
            _lesson.Update(progress with { Marks = progress.Marks.SetItem(step.Id, mark) });
        }

        _lesson.Attempts = _lesson.Attempts.Abandon(step);
        _lesson.Update(_lesson.Progress.Afresh(_lesson.Lesson));
        Enter(isAnimated: false, isRetry: _lesson.IsStepComplete);
    }

    public void RestartLesson()
    {
        _lesson.Attempts = TaskAttempts.None;
        _lesson.Update(LessonProgress.Begin);
        Enter(isAnimated: true);
    }

    private void Enter(bool isAnimated, bool isRetry = false)
    {
        _lesson.IsRetrying = isRetry || (_lesson.IsStepComplete && _lesson.Attempts.Find(_lesson.Step, isSolved: false) is not null);
        Playback.Reset();
        if (_opener.TryOpen(isSolved: _lesson.Step is LessonStep.Demonstration || _lesson.ShouldShowOutcome(_lesson.Step)))
        {
            Present(isAnimated);
        }
    }

    private void Present(bool isAnimated)
    {
        Attempt++;
        Pacer.Reset();
        RestoreViews();
        if (isAnimated)
        {
            Playback.Replay(_lesson.Step.HasTask ? _scroller.ShowFeedbackAfterRender : null);
        }
        else
        {
            _url.Sync();
        }
    }

    private void PassTask()
    {
        var (progress, step) = (_lesson.Progress, _lesson.Step);
        if (!_lesson.IsStepComplete)
        {
            var mark = progress.MarkOf(step) with { IsPassed = true, Told = null };
            _lesson.Update(progress with { Marks = progress.Marks.SetItem(step.Id, mark) });
        }

        _lesson.IsRetrying = false;
        _scroller.FocusFeedbackAfterRender(); // The control that had the focus is about to disappear.
    }
}
