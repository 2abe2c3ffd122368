using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Course.Challenges;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Course.Practice;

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
    /// <summary>The results of practice questions, as <see cref="PracticeScore.Pack"/> returns them.</summary>
    public IReadOnlyDictionary<string, ulong[]>? Practice { get; init; }

    /// <summary>The handout of the open homework, or null.</summary>
    public string? Assignment { get; init; }

    /// <summary>The submission file for <see cref="Assignment"/>, or null until a student ID is entered.</summary>
    public string? Submission { get; init; }

    public bool IsEmpty =>
        Lessons.Count == 0 && Challenges.Count == 0 && Student is null && Practice is null && Assignment is null;

    /// <summary>Keeps every result, but drops the moves in tasks and challenges, which have no fixed size.</summary>
    public PortableProgress WithoutMoves() => this with
    {
        Lessons = Lessons.ToDictionary(lesson => lesson.Key, lesson => lesson.Value with { Moves = null }),
        Challenges = Challenges.ToDictionary(one => one.Key, one => one.Value with { Answer = "" }),
    };

    public PortableProgress WithoutHomework() => this with { Assignment = null, Submission = null };
}
