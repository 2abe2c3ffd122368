namespace DynamoKv.Engine.Assignments;

/// <summary>A student's moves and answers. It has no goals or scores, which come from the teacher's file.</summary>
/// <param name="Student">The student ID as typed. Compare IDs with <see cref="StudentIds.Normalize"/>.</param>
internal sealed record Submission(string AssignmentId, string Student)
{
    /// <summary>The current version of the submission file format.</summary>
    public const int Format = 1;

    public SubmissionOrigin Origin { get; init; } = SubmissionOrigin.Unknown;

    /// <summary>The answers, by item id. An item that the student has not started is absent.</summary>
    public ImmutableSortedDictionary<string, ItemAnswer> Answers { get; init; } =
        ImmutableSortedDictionary.Create<string, ItemAnswer>(StringComparer.Ordinal);

    public Submission With(string itemId, ItemAnswer answer) => this with { Answers = Answers.SetItem(itemId, answer) };
}
