using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Web.UI.Classrooms;

/// <summary>One step of a lesson, as part of a lecture.</summary>
/// <param name="Index">The zero-based index of the step in its lesson.</param>
public sealed record LectureStep(Lesson Lesson, int Index)
{
    public LessonStep Step => Lesson.Steps[Index];

    /// <summary>Returns the phases through which the Next key carries the step.</summary>
    /// <param name="hasClass">True if a class votes on questions.</param>
    public ImmutableArray<SlidePhase> GetPhases(bool hasClass)
    {
        ImmutableArray<SlidePhase> asking = hasClass ? [SlidePhase.Asked, SlidePhase.Closed] : [SlidePhase.Asked];
        return Step switch
        {
            LessonStep.Bet { Figure: null } =>
                [SlidePhase.Introduced, .. asking, SlidePhase.Demonstrated, SlidePhase.Revealed],
            LessonStep.Bet or LessonStep.Quiz => [SlidePhase.Introduced, .. asking, SlidePhase.Revealed],
            LessonStep.Do => [SlidePhase.Introduced, SlidePhase.Revealed],
            _ => [SlidePhase.Introduced],
        };
    }

    /// <summary>Returns the progress at which the lesson player shows the picture of a phase.</summary>
    public LessonProgress GetProgress(SlidePhase phase)
    {
        var start = LessonProgress.Begin with { Step = Index, Reached = Index };
        var solved = new StepMark(IsShown: true);
        return phase < SlidePhase.Demonstrated ? start : start with { Marks = start.Marks.Add(Step.Id, solved) };
    }
}
