using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Engine.Assignments;

/// <summary>The result of parsing a submission file.</summary>
/// <param name="Submission">
/// The submission, or null if the file cannot be read. An error within one answer only makes that answer
/// <see cref="ItemAnswer.Unreadable"/>.
/// </param>
/// <param name="Problems">The reasons that the file cannot be read.</param>
internal sealed record SubmissionReading(Submission? Submission, ImmutableArray<ScenarioProblem> Problems);
