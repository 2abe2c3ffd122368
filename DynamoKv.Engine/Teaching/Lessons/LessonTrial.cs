using DynamoKv.Engine.Lessons.Authoring;

namespace DynamoKv.Engine.Lessons;

/// <summary>Tests a lesson: solutions must pass, and known mistakes must fail with the expected feedback.</summary>
internal static class LessonTrial
{
    /// <summary>Describes each problem after the ID of its step, or returns an empty array if all steps pass.</summary>
    public static ImmutableArray<string> FindProblems(Lesson lesson, CancellationToken cancellation) =>
        [.. LessonTester.Run(lesson, cancellation).Problems.Select(problem => $"{lesson.Steps[problem.Place.Step!.Value].Id}: {problem}")];
}
