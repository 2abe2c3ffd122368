// Expands scenarios into individual runs, one per sweep cell and seed.
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Web.Cli.Run;

/// <summary>A single run to execute: a scenario, a sweep cell and a seed.</summary>
internal sealed record RunJob(ScenarioFile File, SweepCell Cell, ulong Seed)
{
    /// <summary>Uniquely identifies the run within a results folder.</summary>
    public (string, string, ulong) Key => (File.Name, Cell.Title, Seed);

    /// <summary>Executes and measures the run, and saves it if there is a results folder.</summary>
    public RunRecord Execute(ResultsFolder? folder, Action<TimeSpan>? onAdvanced, CancellationToken cancellationToken)
    {
        using var runner = ScenarioRunner.CreateMeasured(Cell.File, Seed);
        var (outcome, figures, metrics) = SweepCellRunner.Run(runner, onAdvanced, cancellationToken);
        outcome = folder is { IsMetricsOnly: false } ? outcome : outcome with { Hash = "" };
        var record = RunRecord.FromOutcome(File.Name, Cell.Title, outcome, figures).WithMetrics(metrics);
        folder?.AddRun(record, runner, outcome, isFirst: Seed == File.Seed);
        return record;
    }
}

/// <summary>Lists the runs of a set of scenarios in the order used for sharding.</summary>
internal static class RunJobs
{
    /// <summary>Returns a job for each sweep cell and seed, optionally limited to one named cell.</summary>
    public static IEnumerable<RunJob> FromScenarios(IEnumerable<ScenarioFile> scenarios, string? cell) =>
        from file in scenarios
        from one in SweepCells.Of(file)
        where cell is null || CellOption.Matches(one, cell)
        from index in Enumerable.Range(0, file.Repeat)
        select new RunJob(file, one, unchecked(file.Seed + (ulong)index));
}
