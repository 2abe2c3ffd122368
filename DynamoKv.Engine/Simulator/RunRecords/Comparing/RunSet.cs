using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.RunRecords.Comparing;

/// <summary>One side of a comparison: the runs of one scenario or sweep cell, with one record per seed.</summary>
/// <param name="Name">A short lowercase label for columns, legends and warnings, such as "simulated" or "real".</param>
internal sealed record RunSet(string Name, IReadOnlyList<RunRecord> Records)
{
    /// <summary>The scenario that ran, with the values of its sweep cell applied, or null if it is unknown.</summary>
    public ScenarioFile? Scenario { get; init; }

    /// <summary>Returns a run's history, or null if it was not kept. Called for one run at a time.</summary>
    public Func<RunRecord, History?> FindHistory { get; init; } = _ => null;

    public bool IsReal => Records.Any(record => record.Real is not null);
}
