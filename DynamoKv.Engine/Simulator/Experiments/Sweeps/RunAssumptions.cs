using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>Describes the settings with which a report's runs were made, which can differ from its file's.</summary>
internal static class RunAssumptions
{
    public static ImmutableArray<string> Describe(ExperimentReport report, bool isReal) =>
        ScenarioAssumptions.Describe([.. report.Cells.Select(cell => FindExecuted(cell, isReal))]);

    // The versions that counted no copied keys had only the basic defaults. 0.13.0 recorded no effects of faults.
    private static ScenarioFile FindExecuted(SweepCellReport cell, bool isReal) =>
        isReal ? ExecutedScenario.From(cell.Impact!.Cell.File)
        : cell.Runs > 0 && cell.Impact!.Impact?.CopiedKeys is null ? ProductionDefaults.Remove(cell.Impact.Cell.File)
        : cell.Impact!.Impact is { FaultEffects: null } ? ProductionDefaults.AsInRelease13(cell.Impact.Cell.File)
        : cell.Impact.Cell.File;
}
