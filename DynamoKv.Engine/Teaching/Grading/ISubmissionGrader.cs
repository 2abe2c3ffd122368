namespace DynamoKv.Engine.Grading;

/// <summary>Grades the submissions for one assignment. Implementations are thread-safe.</summary>
internal interface ISubmissionGrader
{
    decimal MaxPoints { get; }

    /// <summary>The IDs of the items that earn points. Empty if the assignment is a plain scenario.</summary>
    ImmutableArray<string> ItemIds { get; }

    /// <summary>What the teacher should know about the way that the assignment is graded.</summary>
    ImmutableArray<string> Notes { get; }

    /// <summary>Grades the content of one file. This may block the thread. An invalid file is not solved.</summary>
    Task<SubmissionGrade> GradeAsync(byte[] content, CancellationToken cancellationToken);
}
