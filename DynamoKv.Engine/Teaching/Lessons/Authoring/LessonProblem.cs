// The findings about a lesson that has no syntax errors.
namespace DynamoKv.Engine.Lessons.Authoring;

/// <summary>A place in a lesson.</summary>
/// <param name="Step">The index of a step, or null for the lesson's own fields.</param>
/// <param name="Path">The field names and list indexes that lead from there, separated by dots. May be empty.</param>
internal readonly record struct LessonPlace(int? Step, string Path = "");

/// <summary>A step that does not behave as the lesson says.</summary>
/// <param name="Expected">A sentence with what should have happened, or null if that would not help.</param>
/// <param name="Happened">One or more sentences with what happened instead.</param>
/// <param name="IsAfterAnswer">True if the problem shows only after the step's answer or solution.</param>
internal sealed record LessonProblem(LessonPlace Place, string? Expected, string Happened, bool IsAfterAnswer = false)
{
    public override string ToString() => Expected is null ? Happened : $"Expected: {Expected} Happened: {Happened}";
}

/// <summary>A suggestion that does not make the lesson invalid.</summary>
internal sealed record LessonAdvice(LessonPlace Place, string Text);

/// <summary>The result of a lesson's test.</summary>
/// <param name="IsPlayable">False if the lesson cannot be played to its end, so later steps are untested.</param>
internal sealed record LessonTestResult(ImmutableArray<LessonProblem> Problems, bool IsPlayable);
