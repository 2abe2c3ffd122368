using DynamoKv.Engine.Lessons;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Lessons.Figures;
using DynamoKv.Web.UI.Course.Links;

namespace DynamoKv.Web.UI.Course.Lectures;

/// <summary>
/// Reads a lecture's outline, such as "the-ring,n-r-w:watch..overlap,gossip:5". Each item is a lesson, one step or a
/// range of steps. A step is given by its ID or its number. The range "short" omits the optional steps.
/// </summary>
internal static class LectureReader
{
    public const int MaxSteps = 500;

    private const string RangeSeparator = "..";

    /// <summary>Returns the lecture, or a message that says how to correct the outline.</summary>
    public static (Lecture? Lecture, string? Problem) Read(string? outline, IReadOnlyList<Lesson> lessons)
    {
        var items = (outline ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var steps = ImmutableArray.CreateBuilder<LectureStep>();
        foreach (var item in items)
        {
            if (AddItem(item, lessons, steps) is { } problem)
            {
                return (null, problem);
            }

            if (steps.Count > MaxSteps)
            {
                return (null, TextTemplate.Format(LectureText.TooLong, MaxSteps));
            }
        }

        return steps.Count == 0
            ? (null, LectureText.NoOutline)
            : (new Lecture(string.Join(',', items), steps.ToImmutable()), null);
    }

    private static string? AddItem(string item, IReadOnlyList<Lesson> lessons, ImmutableArray<LectureStep>.Builder steps)
    {
        var parts = item.Split(':', 2, StringSplitOptions.TrimEntries);
        if (lessons.FirstOrDefault(candidate => candidate.Id == parts[0]) is not { } lesson)
        {
            var known = string.Join(", ", lessons.Select(candidate => candidate.Id));
            return TextTemplate.Format(LectureText.UnknownLesson, parts[0], known);
        }

        if (DescribeUnknownPosition(lesson) is { } problem)
        {
            return problem;
        }

        if (parts is not [_, var range])
        {
            steps.AddRange(Lecture.Of(lesson).Steps);
            return null;
        }

        if (range == LectureUrl.ShortVersion && FindStep(lesson, range) is null)
        {
            steps.AddRange(Lecture.Of(lesson).Steps.Where(slide => !slide.Step.IsOptional));
            return null;
        }

        var ends = range.Split(RangeSeparator, 2, StringSplitOptions.TrimEntries);
        if (FindStep(lesson, ends[0]) is not { } first)
        {
            return DescribeUnknownStep(lesson, ends[0]);
        }

        if (FindStep(lesson, ends[^1]) is not { } last)
        {
            return DescribeUnknownStep(lesson, ends[^1]);
        }

        if (last < first)
        {
            return TextTemplate.Format(LectureText.ReversedRange, item);
        }

        steps.AddRange(Lecture.Of(lesson).Steps[first..(last + 1)]);
        return null;
    }

    private static int? FindStep(Lesson lesson, string name)
    {
        if (lesson.Steps.FirstOrDefault(step => step.Id == name) is { } named)
        {
            return lesson.Steps.IndexOf(named);
        }

        return new SlideNumbers(lesson.Steps).Find(name);
    }

    private static string? DescribeUnknownPosition(Lesson lesson) => (
        from step in lesson.Steps
        from position in step.FigurePositions
        let last = IdeaFigure.Of(step.Figure!.Value).LastPosition
        where position > last
        select TextTemplate.Format(LectureText.UnknownPosition, step.Id, position, last)).FirstOrDefault();

    private static string DescribeUnknownStep(Lesson lesson, string name) => TextTemplate.Format(
        LectureText.UnknownStep, lesson.Id, name, new SlideNumbers(lesson.Steps).Last,
        string.Join(", ", lesson.Steps.Select(step => step.Id)));
}
