using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Assignments;

/// <summary>Looks up the library files that an assignment names. Each lookup returns null for an unknown id.</summary>
/// <param name="FindScenario">Finds the scenario that an inline lesson names.</param>
internal sealed record AssignmentSources(
    Func<string, Challenge?> FindChallenge, Func<string, Lesson?> FindLesson, Func<string, ScenarioFile?> FindScenario);
