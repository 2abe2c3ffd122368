using System.IO.Hashing;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Engine.Practice;

namespace DynamoKv.Engine.Assignments;

/// <summary>
/// An assignment as one student sees it. A variant depends only on the ids of the assignment, the item and the student,
/// so a teacher can reorder and reword items. Saved submissions depend on the derivation, so it must never change.
/// </summary>
internal sealed class AssignmentVariant(Assignment assignment, string student)
{
    private readonly string _student = StudentIds.Normalize(student);

    /// <summary>Returns the item's seed. It is never 0, which would select the original.</summary>
    public ulong SeedOf(AssignmentItem item) =>
        Math.Max(1, XxHash64.HashToUInt64(Encoding.UTF8.GetBytes($"{assignment.Id}\n{item.Id}\n{_student}")));

    public Challenge ChallengeOf(AssignmentItem.OfChallenge item) =>
        assignment.Widen(ChallengeVariant.Create(item.Challenge, SeedOf(item)));

    /// <summary>Varies the lesson's questions about a key's first replica. All other steps have no variants.</summary>
    public Lesson LessonOf(AssignmentItem.OfLesson item) =>
        StudentQuestions.Vary(item.Lesson, (int)(SeedOf(item) % int.MaxValue) + 1);

    /// <summary>Generates the questions. Changing their number does not change the earlier questions.</summary>
    public ImmutableArray<PracticeQuestion> QuestionsOf(AssignmentItem.OfQuestions item)
    {
        var seeds = new DeterministicRandom(SeedOf(item));
        return [.. Enumerable.Range(0, item.Count)
            .Select(_ => PracticeQuestion.Generate(item.Topic, seeds.NextUInt64()))];
    }
}
