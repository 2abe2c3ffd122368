using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Assignments;

/// <summary>A scenario that reproduces a student's run.</summary>
/// <param name="Name">
/// The item id, or "item.step" for a lesson task. It is unique within the assignment, comes from the teacher's file,
/// and is safe in a file name.
/// </param>
internal sealed record ItemReplay(string Name, ScenarioFile Scenario);
