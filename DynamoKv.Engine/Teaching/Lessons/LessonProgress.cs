// Tracks a student's progress through a lesson and its steps.
using DynamoKv.Engine.Lessons.Checks;
using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Engine.Lessons;

/// <summary>A student's progress in one lesson step.</summary>
/// <param name="Tries">The number of failed attempts.</param>
/// <param name="Choice">The index of the most recently chosen answer, if any.</param>
/// <param name="FirstChoice">The index of the first answer chosen, if any.</param>
/// <param name="IsShown">True if the solution has been revealed.</param>
/// <param name="Told">The most recent feedback, if any.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record StepMark(int Tries = 0, int? Choice = null, int? FirstChoice = null, bool IsPassed = false, bool IsShown = false, string? Told = null)
{
    /// <summary>True if the step was passed or its solution was revealed.</summary>
    public bool IsOver => IsPassed || IsShown;
}

/// <summary>
/// An immutable state machine for a student's progress through a lesson. Each method returns the next state, or the
/// same state if the transition is not allowed.
/// </summary>
/// <param name="Step">The index of the current step.</param>
/// <param name="Reached">The index of the furthest step visited.</param>
/// <param name="Marks">The progress in each step, by step ID.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LessonProgress(int Step, int Reached, ImmutableSortedDictionary<string, StepMark> Marks)
{
    public const int TriesBeforeShow = 3;

    public static LessonProgress Begin { get; } = new(0, 0, ImmutableSortedDictionary.Create<string, StepMark>(StringComparer.Ordinal));

    /// <summary>Returns the current step, or the last step if the lesson has since been shortened.</summary>
    public LessonStep StepOf(Lesson lesson) => lesson.Steps[Math.Clamp(Step, 0, lesson.Steps.Length - 1)];

    public StepMark MarkOf(LessonStep step) => Marks.GetValueOrDefault(step.Id, new StepMark());

    /// <summary>Returns true if there is a next step and the current step's task, if any, is finished.</summary>
    public bool CanGoOn(Lesson lesson) => Step < lesson.Steps.Length - 1 && StepOf(lesson) is var step
        && (!step.HasTask || MarkOf(step).IsOver);

    /// <summary>Returns true if the step is finished or has enough failed attempts to reveal the solution.</summary>
    public bool CanShow(Lesson lesson) => StepOf(lesson) is { HasTask: true } step && MarkOf(step) is var mark
        && (mark.Tries >= TriesBeforeShow || mark.IsOver);

    /// <summary>Returns true if all steps were visited and all tasks are finished.</summary>
    public bool IsDone(Lesson lesson) => Reached >= lesson.Steps.Length - 1
        && lesson.Steps.All(step => !step.HasTask || MarkOf(step).IsOver);

    /// <summary>
    /// Answers a prediction or a generated question. A prediction allows one attempt, while a question can be retried.
    /// <paramref name="asked"/> is required for a generated question.
    /// </summary>
    public LessonProgress Choose(Lesson lesson, int option, AskedQuestion? asked = null)
    {
        var step = StepOf(lesson);
        var options = step is LessonStep.Prediction prediction ? prediction.Options : step is LessonStep.Quiz
            && asked is not null ? asked.Options : [];
        if (option < 0 || option >= options.Length || MarkOf(step).IsOver)
        {
            return this;
        }

        var mark = MarkOf(step);
        var chosen = options[option];
        return WithMark(step, mark with
        {
            Tries = mark.Tries + (chosen.IsRight ? 0 : 1),
            Choice = option,
            FirstChoice = mark.FirstChoice ?? option,
            IsPassed = chosen.IsRight,
            IsShown = step is LessonStep.Prediction && !chosen.IsRight,
            Told = chosen.Says,
        });
    }

    /// <summary>Submits the current task. A failure counts as an attempt and records feedback.</summary>
    public LessonProgress Try(Lesson lesson, LessonMoment moment)
    {
        if (StepOf(lesson) is not LessonStep.Do task || MarkOf(task).IsOver)
        {
            return this;
        }

        var mark = MarkOf(task);
        return task.Check.Look(moment).Holds
            ? WithMark(task, mark with { IsPassed = true, Told = null })
            : WithMark(task, mark with { Tries = mark.Tries + 1, Told = task.Explain(moment) });
    }

    /// <summary>
    /// Marks the current task as passed if its check passes. A failure does not count as an attempt. Checks that rerun
    /// the simulation (<see cref="LessonCheck.RunsAgain"/>) are skipped until the student submits the task.
    /// </summary>
    public LessonProgress Notice(Lesson lesson, LessonMoment moment) =>
        StepOf(lesson) is LessonStep.Do task && !MarkOf(task).IsOver && !task.Check.RunsAgain
            && task.Check.Look(moment).Holds ? Try(lesson, moment) : this;

    public LessonProgress Show(Lesson lesson) => CanShow(lesson)
        && StepOf(lesson) is var step ? WithMark(step, MarkOf(step) with { IsShown = true }) : this;

    /// <summary>Restarts the current task, clearing its feedback but keeping the attempt count.</summary>
    public LessonProgress Afresh(Lesson lesson) => StepOf(lesson) is LessonStep.Do task && !MarkOf(task).IsOver
        ? WithMark(task, MarkOf(task) with { Told = null }) : this;

    public LessonProgress Next(Lesson lesson) =>
        CanGoOn(lesson) ? this with { Step = Step + 1, Reached = Math.Max(Reached, Step + 1) } : this;

    /// <summary>Goes to a previously visited step.</summary>
    public LessonProgress GoTo(int step) => step >= 0 && step <= Reached ? this with { Step = step } : this;

    private LessonProgress WithMark(LessonStep step, StepMark mark) => this with { Marks = Marks.SetItem(step.Id, mark) };
}
