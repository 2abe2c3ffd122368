namespace DynamoKv.Engine.Testing;

/// <summary>The reason that the world ended a run before the test finished.</summary>
/// <param name="Message">What happened and what to change.</param>
internal sealed record WorldProblem(WorldProblemKind Kind, string Message);
