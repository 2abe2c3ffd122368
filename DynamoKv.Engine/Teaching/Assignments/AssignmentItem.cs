using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Practice;

namespace DynamoKv.Engine.Assignments;

/// <summary>One graded part of an assignment. <see cref="AssignmentVariant"/> adapts it to a student.</summary>
internal closed record AssignmentItem
{
    /// <summary>Identifies the item in submissions. It is unique within the assignment.</summary>
    public string Id { get; init; } = "";

    /// <summary>The points for solving the whole item.</summary>
    public decimal Points { get; init; } = 1;

    public abstract string Title { get; }

    /// <summary>A challenge, which earns all of its points or none.</summary>
    public sealed record OfChallenge(Challenge Challenge) : AssignmentItem
    {
        public override string Title => Challenge.Title;
    }

    /// <summary>A lesson, whose predictions, questions and tasks earn equal shares of the points.</summary>
    public sealed record OfLesson(Lesson Lesson) : AssignmentItem
    {
        public override string Title => Lesson.Title;
    }

    /// <summary>Practice questions on one topic, which earn equal shares of the points.</summary>
    public sealed record OfQuestions(PracticeTopic Topic, int Count) : AssignmentItem
    {
        public const int MaxCount = 20;

        public override string Title => Topic.Title();
    }
}
