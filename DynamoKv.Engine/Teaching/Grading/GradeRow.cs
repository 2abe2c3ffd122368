namespace DynamoKv.Engine.Grading;

/// <summary>One row of the grade sheet.</summary>
/// <param name="File">The path within the submissions folder, with forward slashes.</param>
/// <param name="ItemPoints">The points for each item. Empty if the file was not scored.</param>
/// <param name="Replay">The path of the replay page within the output folder, with forward slashes.</param>
internal sealed record GradeRow(
    string File, string Student, bool IsSolved, decimal Points, string Reason, ImmutableArray<decimal> ItemPoints,
    string Replay)
{
    /// <summary>The hash of the file's content, or null if the file was not read.</summary>
    public string? ContentHash { get; init; }

    /// <inheritdoc cref="SubmissionGrade.IsGraded"/>
    public bool IsGraded { get; init; } = true;

    /// <inheritdoc cref="SubmissionGrade.Evidence"/>
    public VariantEvidence? Evidence { get; init; }

    /// <inheritdoc cref="SubmissionGrade.UnknownItems"/>
    public ImmutableArray<string> UnknownItems { get; init; } = [];

    /// <inheritdoc cref="SubmissionGrade.Review"/>
    public OriginReview? Review { get; init; }
}
