using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>One step of a lesson, as part of a lecture.</summary>
/// <param name="Index">The zero-based index of the step in its lesson.</param>
public sealed record LectureStep(Lesson Lesson, int Index)
{
    public LessonStep Step => Lesson.Steps[Index];

    /// <summary>True if the slide's picture is a list: a lecture's agenda or its recap.</summary>
    internal bool ShowsList => Lesson.IsLecture && (IsTitle || Step is { OpensChapter: true } or LessonStep.Recap);

    internal bool IsTitle => Index == 0 && Step is LessonStep.Demonstration { IsInserted: true, Figure: null };

    internal bool ShowsRun => Step.Figure is null && !ShowsList;

    /// <summary>The steps that open the chapters of the lecture.</summary>
    internal ImmutableArray<LessonStep> Chapters => [.. Lesson.Steps.Where(step => step.OpensChapter)];

    /// <summary>The one-based number of the step's chapter, or 0 if the step is in no chapter.</summary>
    internal int ChapterNumber =>
        Step is LessonStep.Recap ? 0 : Lesson.Steps.Take(Index + 1).Count(step => step.OpensChapter);

    /// <summary>The name of the step's chapter, or else the title of its lesson.</summary>
    internal string Section => ChapterNumber > 0 ? Chapters[ChapterNumber - 1].Chapter : Lesson.Title;

    /// <summary>Returns the phases through which the Next key carries the step.</summary>
    /// <param name="hasClass">True if a class votes on questions.</param>
    public ImmutableArray<SlidePhase> GetPhases(bool hasClass)
    {
        ImmutableArray<SlidePhase> asking = hasClass ? [SlidePhase.Asked, SlidePhase.Closed] : [SlidePhase.Asked];
        return Step switch
        {
            LessonStep.Prediction { Figure: null } =>
                [SlidePhase.Introduced, .. asking, SlidePhase.Demonstrated, SlidePhase.Revealed],
            LessonStep.Prediction or LessonStep.Quiz => [SlidePhase.Introduced, .. asking, SlidePhase.Revealed],
            LessonStep.Do => [SlidePhase.Introduced, SlidePhase.Revealed],
            _ => [SlidePhase.Introduced],
        };
    }

    /// <summary>Returns the positions through which the Next key moves the figure within a phase.</summary>
    internal ImmutableArray<int> GetFigurePositions(SlidePhase phase) =>
        Step is LessonStep.Prediction { FigurePositions: [var before, var after] }
            ? [phase == SlidePhase.Revealed ? after : before]
            : Step.FigurePositions;

    /// <summary>Returns the progress at which the lesson player shows the picture of a phase.</summary>
    public LessonProgress GetProgress(SlidePhase phase)
    {
        var start = LessonProgress.Begin with { Step = Index, Reached = Index };
        var solved = new StepMark(IsShown: true);
        return phase < SlidePhase.Demonstrated ? start : start with { Marks = start.Marks.Add(Step.Id, solved) };
    }
}
