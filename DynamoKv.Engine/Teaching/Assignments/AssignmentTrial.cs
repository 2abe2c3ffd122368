using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons;

namespace DynamoKv.Engine.Assignments;

/// <summary>Plays a teacher's own challenges and lessons to find the mistakes that parsing cannot find.</summary>
internal static class AssignmentTrial
{
    /// <param name="sources">The library that the assignment was read with. Its files are tested already.</param>
    public static async Task<ImmutableArray<string>> FindProblemsAsync(
        Assignment assignment, AssignmentSources sources, CancellationToken cancellation)
    {
        var problems = ImmutableArray.CreateBuilder<string>();
        foreach (var item in assignment.Items)
        {
            cancellation.ThrowIfCancellationRequested();
            var found = item switch
            {
                AssignmentItem.OfChallenge { Challenge: var own }
                    when !ReferenceEquals(own, sources.FindChallenge(own.Id)) =>
                    await ChallengeTrial.FindProblemsAsync(assignment.Widen(own), new ChallengeJudge(), cancellation),
                AssignmentItem.OfLesson { Lesson: var own } when !ReferenceEquals(own, sources.FindLesson(own.Id)) =>
                    LessonTrial.FindProblems(own, cancellation),
                _ => [],
            };
            problems.AddRange(found.Select(problem => $"{item.Id}: {problem}"));
        }

        return problems.ToImmutable();
    }
}
