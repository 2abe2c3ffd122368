using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>Carries a student's progress over to a revised lesson, by matching step IDs.</summary>
internal static class LessonProgressMigration
{
    /// <summary>
    /// Returns the step IDs that a built-in lesson had when saves contained only indexes, or null for other lessons.
    /// </summary>
    public static string[]? FindOriginalStepIds(string lessonId) => (lessonId switch
    {
        "always-writeable" => "watch one-dies comes-back two-die until-no all-back paper free",
        "buffered-writes" => "watch gain in-memory one-dies lose-it paper free",
        "even-load" => "watch uneven strategies heavy others paper free",
        "gossip" => "watch newcomer agree silent trust wronged paper free",
        "how-stale" => "watch at-once catch predict buy paper free",
        "last-write-wins" => "watch together yours same-seed clock paper free",
        "merkle-trees" => "watch missed price preview even-out all-gone whole paper free",
        "n-r-w" => "watch thousand cheapest stale price paper free",
        "siblings-and-a-final" => "watch comes-back delete-and-put for-good final paper free",
        "the-ring" => "watch homes at-b b-dies joins plan paper free",
        "two-calls" => "watch copies save where blind with-context both merge paper free",
        "versions-that-disagree" => "watch second at-b which-stays cem receipt settle paper free",
        _ => null,
    })?.Split(' ');

    /// <summary>
    /// Moves progress to the same steps of the revised lesson. New tasks that the student is already past count as
    /// revealed, so that they neither block the student nor count as solved.
    /// </summary>
    /// <param name="stepIds">The step IDs to which the indexes in the progress refer.</param>
    public static LessonProgress MoveTo(Lesson lesson, LessonProgress progress, IReadOnlyList<string> stepIds)
    {
        if (progress.Reached >= stepIds.Count)
        {
            return LessonProgress.Begin;
        }

        var current = FindIndex(progress.Step);
        var isFinished = progress.Reached == stepIds.Count - 1;
        var reached = isFinished ? lesson.Steps.Length - 1 : Math.Max(current, FindIndex(progress.Reached));
        var skipped = lesson.Steps.Take(reached).Where(step => step.HasTask && !progress.MarkOf(step).IsOver)
            .Select(step => KeyValuePair.Create(step.Id, progress.MarkOf(step) with { IsShown = true }));
        return new LessonProgress(current, reached, progress.Marks.SetItems(skipped));

        // A step that was removed is replaced by the nearest earlier step that still exists.
        int FindIndex(int saved) => stepIds.Take(saved + 1)
            .Select(id => lesson.Steps.TakeWhile(step => step.Id != id).Count())
            .LastOrDefault(index => index < lesson.Steps.Length);
    }

    /// <summary>Keeps each result, but drops the option indexes and feedback of a lesson that was rewritten.</summary>
    public static LessonProgress ForgetAnswers(Lesson lesson, LessonProgress progress) => progress with
    {
        Marks = LessonProgress.Begin.Marks.AddRange(lesson.Steps.Where(step => progress.Marks.ContainsKey(step.Id))
            .Select(step => KeyValuePair.Create(step.Id, ForgetAnswer(step, progress.MarkOf(step))))),
    };

    private static StepMark ForgetAnswer(LessonStep step, StepMark mark) => new(
        mark.Tries, Choice: mark.IsPassed ? (step as LessonStep.Prediction)?.Right : null,
        IsPassed: mark.IsPassed, IsShown: mark.IsShown);
}
