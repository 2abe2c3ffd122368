using DynamoKv.Engine.Assignments;

namespace DynamoKv.Engine.Grading;

/// <summary>The result for one submitted file.</summary>
/// <param name="Reason">Why the file is or is not a solution, as plain text that may quote the student.</param>
internal sealed record SubmissionGrade(bool IsSolved, decimal Points, string Reason)
{
    /// <summary>False if the file was unreadable, rejected or too slow, so that its 0 does not measure the work.</summary>
    public bool IsGraded { get; init; } = true;

    /// <summary>The student ID in the file, or null if the file has none.</summary>
    public string? Student { get; init; }

    /// <summary>One score per item. Empty for a plain scenario, and for a file that was not scored.</summary>
    public ImmutableArray<ItemScore> Items { get; init; } = [];

    public ImmutableArray<GradedReplay> Replays { get; init; } = [];

    public ImmutableArray<QuestionFeedback> Feedback { get; init; } = [];

    /// <summary>What shows the variant of the work, or null unless the file answers the assignment.</summary>
    public VariantEvidence? Evidence { get; init; }

    /// <summary>The answered items that the assignment does not have.</summary>
    public ImmutableArray<string> UnknownItems { get; init; } = [];

    /// <summary>Where the work comes from, or null if the file holds no work for the assignment.</summary>
    public OriginReview? Review { get; init; }

    public static SubmissionGrade Fail(string reason) => new(IsSolved: false, 0, reason) { IsGraded = false };
}
