using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Engine.Challenges;

/// <summary>The result of parsing a challenge file.</summary>
/// <param name="Challenge">The challenge, or null if the file has errors.</param>
/// <param name="Problems">The errors, in source order.</param>
internal sealed record ChallengeReading(Challenge? Challenge, ImmutableArray<ScenarioProblem> Problems);
