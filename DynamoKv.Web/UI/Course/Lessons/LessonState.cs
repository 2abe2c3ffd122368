using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Queries;
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>The lesson on a page and the student's progress through it.</summary>
internal sealed class LessonState(DisplayedRun run, LessonLibrary library)
{
    private string? _lessonId;
    private Lesson? _given;

    public LessonEntry? Entry { get; private set; }

    /// <summary>Receives the student's work if the lesson is graded.</summary>
    public ILessonRecorder? Recorder { get; init; }

    public Lesson Lesson =>
        Entry?.Lesson ?? throw new InvalidOperationException($"Lesson '{_lessonId}' cannot be displayed.");

    public LessonProgress Progress { get; private set; } = LessonProgress.Begin;

    public LessonStep Step => Progress.StepOf(Lesson);

    public bool IsStepComplete => Progress.MarkOf(Step).IsOver;

    /// <summary>True while the student repeats a task that is already complete.</summary>
    public bool IsRetrying { get; set; }

    /// <summary>True for a lecturer, who may act in every step.</summary>
    public bool IsPresented { get; init; }

    /// <summary>True once a lecturer has acted in the current step.</summary>
    public bool IsImprovised { get; set; }

    /// <summary>True if the step plays the user's actions instead of a script.</summary>
    public bool IsInteractive =>
        IsImprovised || Step is LessonStep.Sandbox || (Step is LessonStep.Do && (IsRetrying || !IsStepComplete));

    /// <summary>The playback speed of the current step, in simulated seconds per real second.</summary>
    public double Speed => Step.Speed ?? Lesson.Speed;

    /// <summary>The last event before the current step began. The step's checks consider only later events.</summary>
    public long StepStartEvent => run.Viewer.Origin?.Event ?? 0;

    /// <summary>Whether the progress saved in the browser has been loaded.</summary>
    public bool IsRestored { get; private set; }

    public TaskAttempts Attempts
    {
        get;
        set => (field, HasUnsavedChanges) = (value, true);
    } = TaskAttempts.None;

    /// <summary>The actions of the run that precede the current step.</summary>
    public (int All, int Planned) EarlierActions { get; set; }

    public bool HasUnsavedChanges { get; set; }

    /// <summary>Receives the old and the new progress before each update.</summary>
    public Action<LessonProgress, LessonProgress>? Changing { get; set; }

    /// <summary>Switches to the lesson with the given ID. Returns false if it is already the current lesson.</summary>
    /// <param name="given">The lesson to show instead of the one in the library, if any.</param>
    public bool SwitchTo(string id, Lesson? given)
    {
        if (Entry?.Id == id && ReferenceEquals(given, _given))
        {
            return false;
        }

        (_lessonId, _given, IsRestored) = (id, given, false);
        Entry = given is null ? library.Find(id) : new LessonEntry(id, "", new LessonReading(given, []));
        return true;
    }

    public void Restore(SavedLessonState saved)
    {
        IsRestored = true;
        Entry = Entry! with { ParseResult = new(StudentQuestions.Vary(Lesson, saved.Seed), []) };
        Progress = saved.Progress.Reached < Lesson.Steps.Length ? saved.Progress : LessonProgress.Begin;
        Attempts = TaskAttempts.Parse(saved.Moves);
    }

    /// <summary>Saves the moves of the current task, so that they survive a reload or a visit to another step.</summary>
    public void RecordAttempt(bool isSolved)
    {
        if (Step is LessonStep.Do && IsInteractive)
        {
            var moves = LessonTaskReplay.CaptureAfter(Lesson, EarlierActions, GetCurrentMoment(), run.Session.Now);
            Attempts = Attempts with { Unfinished = Attempts.Unfinished.With(Step.Id, moves) };
            Attempts = isSolved ? Attempts.Finish(Step) : Attempts;
        }
    }

    public void Update(LessonProgress progress)
    {
        Changing?.Invoke(Progress, progress);
        HasUnsavedChanges |= progress != Progress;
        Progress = progress;
        Recorder?.RecordAnswers(progress);
    }

    /// <summary>Reports that the current task's check passes in the latest state of the run.</summary>
    public void RecordSolvedTask() => Recorder?.RecordSolvedTask(Progress.Step, GetCurrentMoment(), run.Session.Now);

    /// <summary>True if a step has actions and was completed or answered.</summary>
    public bool ShouldShowOutcome(LessonStep step) =>
        !IsRetrying && !step.Path.IsEmpty && Progress.MarkOf(step) is ({ IsOver: true } or { Choice: not null });

    /// <summary>Returns the latest state of the run, which playback may not have reached yet.</summary>
    public LessonMoment GetCurrentMoment()
    {
        var (session, head) = (run.Session, run.Session.Current.Head);
        var log = new LazyEventList(session, (int)head.EventNumber);
        return new LessonMoment(log, StepStartEvent, head, session.PlacementAt(head.EventNumber), session.Options)
        {
            PlacementAt = session.PlacementAt,
            Judge = session.CheckAssertions,
            Repeat = session.SaveAsScenario,
        };
    }
}
