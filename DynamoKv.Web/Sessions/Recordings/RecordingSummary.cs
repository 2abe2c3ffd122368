using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Web.Sessions.Recordings;

/// <summary>The line of a recording file that holds the scenario and the results that a run record lacks.</summary>
/// <param name="Scenario">The text of the scenario.</param>
/// <param name="Operations">The number of rows in the whole history.</param>
internal sealed record RecordingSummary(
    string Scenario, AssertionVerdict[] Verdicts, FaultWindow[] Faults, TimeSpan Ran, int Operations,
    bool TellsCausality);
