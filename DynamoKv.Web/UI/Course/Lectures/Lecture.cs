using DynamoKv.Engine.Lessons;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Links;

namespace DynamoKv.Web.UI.Course.Lectures;

/// <summary>A sequence of lesson steps to present.</summary>
/// <param name="Outline">The list of lessons and ranges from which <see cref="LectureReader"/> read the steps.</param>
public sealed record Lecture(string Outline, ImmutableArray<LectureStep> Steps)
{
    /// <summary>True if the lecture presents the lesson file that this browser played last.</summary>
    public bool IsFromFile { get; init; }

    internal SlideNumbers Numbers { get; } = new(Steps.Select(slide => slide.Step));

    /// <summary>Returns a lecture of one whole lesson.</summary>
    public static Lecture Of(Lesson lesson) =>
        new(lesson.Id, [.. lesson.Steps.Select((_, index) => new LectureStep(lesson, index))]);
}
