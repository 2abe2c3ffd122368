using DynamoKv.Engine.Challenges;

namespace DynamoKv.Engine.Assignments;

/// <summary>A student's answer to one item of an assignment.</summary>
internal closed record ItemAnswer
{
    /// <summary>The moves or settings for a challenge.</summary>
    public sealed record ToChallenge(ChallengeAnswer Answer) : ItemAnswer;

    /// <summary>The typed answers to practice questions, in order. An unanswered question has empty text.</summary>
    public sealed record ToQuestions(ImmutableArray<string> Typed) : ItemAnswer;

    /// <summary>The answers to a lesson's predictions, questions and tasks, by step id.</summary>
    public sealed record ToLesson(ImmutableSortedDictionary<string, LessonStepAnswer> Steps) : ItemAnswer
    {
        public static ToLesson Empty { get; } =
            new(ImmutableSortedDictionary.Create<string, LessonStepAnswer>(StringComparer.Ordinal));

        public ToLesson With(string stepId, LessonStepAnswer answer) => new(Steps.SetItem(stepId, answer));
    }

    /// <summary>An answer with errors. It earns no points, and does not affect the other items.</summary>
    public sealed record Unreadable(string Reason) : ItemAnswer;
}
