using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>A student's own moves in the tasks of a lesson: the solution of each task, and any unfinished attempt.</summary>
internal sealed record TaskAttempts(ItemAnswer.ToLesson Solved, ItemAnswer.ToLesson Unfinished)
{
    /// <summary>Keeps the saved state well below the size of a message from the browser.</summary>
    public const int MaxLength = 10_000;

    public static TaskAttempts None { get; } = new(ItemAnswer.ToLesson.Empty, ItemAnswer.ToLesson.Empty);

    public static TaskAttempts Parse(string? text) =>
        text is not null && SubmissionReader.Read(text).Submission?.Answers is { } answers
            ? new(
                answers.GetValueOrDefault("solved") as ItemAnswer.ToLesson ?? None.Solved,
                answers.GetValueOrDefault("unfinished") as ItemAnswer.ToLesson ?? None.Unfinished)
            : None;

    /// <summary>Returns the moves in the format of a submission, or null if there are none or too many.</summary>
    public string? Serialize() => this != None
        && SubmissionWriter.Write(new Submission("lesson", "you").With("solved", Solved).With("unfinished", Unfinished))
            is { Length: <= MaxLength } text ? text : null;

    public LessonStepAnswer.Moves? Find(LessonStep step, bool isSolved) =>
        (isSolved ? Solved : Unfinished).Steps.GetValueOrDefault(step.Id) as LessonStepAnswer.Moves;

    public TaskAttempts Finish(LessonStep step) =>
        Find(step, isSolved: false) is { } moves ? Abandon(step) with { Solved = Solved.With(step.Id, moves) } : this;

    public TaskAttempts Abandon(LessonStep step) => this with { Unfinished = new(Unfinished.Steps.Remove(step.Id)) };
}
