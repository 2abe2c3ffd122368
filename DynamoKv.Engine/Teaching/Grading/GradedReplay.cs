using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Grading;

/// <summary>A run that a grade is based on.</summary>
/// <param name="Name">A file name without an extension, or empty for the only run of a plain scenario.</param>
/// <param name="GetRun">Returns the run, simulating it again if it was not kept.</param>
internal sealed record GradedReplay(string Name, ScenarioFile Scenario, Func<CancellationToken, GradedRun> GetRun);
