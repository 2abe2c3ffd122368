using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Engine.Assignments;

/// <summary>The result of parsing an assignment file.</summary>
/// <param name="Assignment">The assignment, or null if the file has errors.</param>
/// <param name="Problems">The errors, in source order.</param>
internal sealed record AssignmentReading(Assignment? Assignment, ImmutableArray<ScenarioProblem> Problems);
