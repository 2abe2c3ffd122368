using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Course.Lessons;

namespace DynamoKv.Web.UI.Course.Devices;

/// <summary>
/// Merges the progress from another device into this browser's own. A merge undoes no finished step, replaces no first
/// answer of this browser, and changes nothing when it is repeated.
/// </summary>
internal static class ProgressMerger
{
    /// <summary>Merges two states that refer to the lesson's current steps. The result has no run.</summary>
    public static SavedLessonState Merge(
        Lesson lesson, SavedLessonState own, SavedLessonState incoming, DraftMerger drafts)
    {
        // A choice is an index into the options of one variant, so the choices of only one seed can be kept.
        var variedSteps = FindVariedSteps(lesson);
        var hasOwnVariant = variedSteps.Any(step => own.Progress.MarkOf(step).FirstChoice is not null);
        var seed = hasOwnVariant ? own.Seed : incoming.Seed;

        var marks = own.Progress.Marks;
        foreach (var step in lesson.Steps.Where(step => incoming.Progress.Marks.ContainsKey(step.Id)))
        {
            var mark = incoming.Progress.MarkOf(step);
            var isOtherVariant = seed != incoming.Seed && variedSteps.Contains(step);
            var comparable = isOtherVariant ? mark with { Choice = null, FirstChoice = null } : mark;
            marks = marks.SetItem(step.Id, Merge(step, own.Progress.MarkOf(step), comparable));
        }

        var furthest = incoming.Progress.Reached > own.Progress.Reached ? incoming.Progress : own.Progress;
        return new SavedLessonState(furthest with { Marks = marks }, null, 0)
        {
            Seed = seed,
            Moves = drafts.MergeTasks(lesson, own.Moves, incoming.Moves),
        };
    }

    private static StepMark Merge(LessonStep step, StepMark own, StepMark incoming)
    {
        if (step is LessonStep.Prediction && (own.FirstChoice is not null || own.IsPassed))
        {
            return own; // A prediction allows one attempt.
        }

        // Both devices may have counted the same attempts, so the counts are not added.
        return own with
        {
            Tries = Math.Max(own.Tries, incoming.Tries),
            FirstChoice = own.FirstChoice ?? incoming.FirstChoice,
            Choice = incoming.IsPassed && !own.IsPassed ? incoming.Choice : MergeLastChoice(own, incoming),
            IsPassed = own.IsPassed || incoming.IsPassed,
            IsShown = own.IsShown || incoming.IsShown,
        };
    }

    // The last choice of a passed step is displayed as its result, so a wrong choice must not fill a gap there.
    private static int? MergeLastChoice(StepMark own, StepMark incoming) =>
        own.Choice ?? (own.IsPassed && !incoming.IsPassed ? null : incoming.Choice);

    private static LessonStep[] FindVariedSteps(Lesson lesson) => [.. lesson.Steps.Where(StudentQuestions.Varies)];
}
