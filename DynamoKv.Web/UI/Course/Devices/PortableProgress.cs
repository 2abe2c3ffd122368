using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Course.Challenges;
using DynamoKv.Web.UI.Course.Lessons;

namespace DynamoKv.Web.UI.Course.Devices;

/// <summary>Everything that a student takes to another device.</summary>
/// <param name="Lessons">The lessons that the student has started, by ID.</param>
/// <param name="Challenges">The challenges that the student has started, by ID.</param>
/// <param name="Student">The student's credential for a class, or null. Never the teacher's credential.</param>
internal sealed record PortableProgress(
    IReadOnlyDictionary<string, SavedLessonState> Lessons,
    IReadOnlyDictionary<string, SavedChallengeState> Challenges,
    ClassMembership? Student)
{
    public bool IsEmpty => Lessons.Count == 0 && Challenges.Count == 0 && Student is null;

    /// <summary>Keeps every result, but drops the moves in tasks and challenges, which have no fixed size.</summary>
    public PortableProgress WithoutMoves() => new(
        Lessons.ToDictionary(lesson => lesson.Key, lesson => lesson.Value with { Moves = null }),
        Challenges.ToDictionary(challenge => challenge.Key, challenge => challenge.Value with { Answer = "" }),
        Student);
}
