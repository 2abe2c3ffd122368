using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Course.Lessons;

namespace DynamoKv.Web.UI.Course.Homework;

/// <summary>
/// Records a lesson in a submission: the first choice in each question, and the latest moves that completed each task.
/// </summary>
internal sealed class GradedLessonRecorder(StudentWork work, string itemId, Lesson lesson) : ILessonRecorder
{
    public Lesson Lesson => lesson;

    /// <summary>The restricted moves that the assignment allows.</summary>
    public ImmutableArray<RestrictedMove> Allowed { get; init; } = [];

    public string FinishUrl => AssignmentLink.PagePath;

    public string StorageName => $"{HomeworkStorage.KeyPrefix}{work.Attempts.StorageName}:{itemId}";

    private ItemAnswer.ToLesson Answer => AsLesson(work.Find(itemId));

    /// <summary>Continues after the last step that has an answer. Unsolved tasks before it remain open.</summary>
    public LessonProgress GetProgress()
    {
        var progress = LessonProgress.Begin;
        foreach (var (index, step) in lesson.Steps.Index())
        {
            if (ToMark(step, Answer) is { } mark)
            {
                var next = Math.Min(index + 1, lesson.Steps.Length - 1);
                progress = new LessonProgress(next, next, progress.Marks.SetItem(step.Id, mark));
            }
        }

        return progress;
    }

    public void RecordAnswers(LessonProgress progress)
    {
        foreach (var step in lesson.Steps)
        {
            if (progress.MarkOf(step).FirstChoice is { } option && ToMark(step, Answer) is null)
            {
                // Another tab may have saved an earlier choice.
                Update(answer =>
                    ToMark(step, answer) is null ? answer.With(step.Id, new LessonStepAnswer.Choice(option)) : answer);
            }
        }
    }

    public void RecordSolvedTask(int stepIndex, LessonMoment moment, Instant now)
    {
        // A longer list would make the whole lesson unreadable. The overview lists the task as not answered.
        var moves = LessonTaskReplay.Capture(lesson, stepIndex, moment, now);
        if (moves.Actions.Length <= LessonStepAnswer.Moves.MaxActions && !WouldLosePoints(stepIndex, moves))
        {
            Update(answer => answer.With(lesson.Steps[stepIndex].Id, moves));
        }
    }

    private static ItemAnswer.ToLesson AsLesson(ItemAnswer? answer) =>
        answer as ItemAnswer.ToLesson ?? ItemAnswer.ToLesson.Empty;

    // An answer that does not fit its step comes from an earlier version of the assignment, and counts as missing.
    private static StepMark? ToMark(LessonStep step, ItemAnswer.ToLesson answer) =>
        (step, answer.Steps.GetValueOrDefault(step.Id)) switch
        {
            (LessonStep.Do, LessonStepAnswer.Moves) => new StepMark(IsPassed: true),
            (LessonStep.Prediction bet, LessonStepAnswer.Choice choice) when choice.Option >= bet.Options.Length => null,
            (LessonStep.Prediction or LessonStep.Quiz, LessonStepAnswer.Choice { Option: var option }) =>
                new StepMark(Choice: option, FirstChoice: option, IsShown: true),
            _ => null,
        };

    // The page can accept moves that grading rejects, such as a restricted move.
    private bool WouldLosePoints(int stepIndex, LessonStepAnswer.Moves moves)
    {
        return Answer.Steps.GetValueOrDefault(lesson.Steps[stepIndex].Id) is LessonStepAnswer.Moves saved
            && !IsAccepted(moves) && IsAccepted(saved);

        bool IsAccepted(LessonStepAnswer.Moves given) =>
            LessonTaskReplay.Judge(lesson, stepIndex, given, Allowed, CancellationToken.None).Problem is null;
    }

    private void Update(Func<ItemAnswer.ToLesson, ItemAnswer.ToLesson> change) =>
        work.Update(itemId, answer => change(AsLesson(answer)));
}
