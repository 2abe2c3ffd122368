using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Hunting;

/// <summary>A scenario that violates an assertion when it runs with its own seed.</summary>
/// <param name="Scenario">A single run without a sweep, in which the violated assertion is expected to pass.</param>
/// <param name="Verdict">The verdict of the violated assertion in that run.</param>
internal sealed record HuntFailure(ScenarioFile Scenario, AssertionVerdict Verdict);
