using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.RunRecords.Comparing;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Web.Cli.Compare;

/// <summary>Simulates a scenario as real nodes run it, for the sweep cells and seeds of other runs.</summary>
internal static class MatchingSimulation
{
    /// <summary>Returns one set of runs for each of the other sets whose cell the scenario has.</summary>
    /// <param name="calibrated">The scenario with measured latencies, or null to use those of the file.</param>
    public static ImmutableArray<RunSet> Run(
        ScenarioFile file, ScenarioFile? calibrated, IEnumerable<RunSet> others, CancellationToken cancellationToken) =>
    [
        .. from cells in SweepCells.Of(file).Zip(SweepCells.Of(calibrated ?? file))
           join other in others
               on (file.Name, cells.First.Title) equals (other.Records[0].Scenario, other.Records[0].Cell)
           let simulated = Match(cells.Second.File, other)
           select new RunSet("simulated", Measure(simulated, other.Records, cancellationToken))
           {
               // The measured latencies stand for those of the file, so they do not make it a different scenario.
               Scenario = Match(cells.First.File, other),
               FindHistory = record => Replay(simulated, record.Seed),
           },
    ];

    private static ScenarioFile Match(ScenarioFile file, RunSet other) =>
        ExecutedScenario.From(file, keepsWorkload: !other.IsReal);

    private static RunRecord[] Measure(
        ScenarioFile file, IReadOnlyList<RunRecord> others, CancellationToken cancellationToken) =>
    [
        .. others.AsParallel().AsOrdered().WithCancellation(cancellationToken).Select(other =>
        {
            using var runner = ScenarioRunner.CreateMeasured(file, other.Seed);
            var (outcome, figures, metrics) = SweepCellRunner.Run(runner, null, cancellationToken);
            return RunRecord.FromOutcome(other.Scenario, other.Cell, outcome, figures).WithMetrics(metrics);
        }),
    ];

    // Few histories are needed, so they are reproduced instead of kept. They pass through the file format, because
    // they are compared with saved histories.
    private static History Replay(ScenarioFile file, ulong seed) =>
        SavedHistoryParser.Parse(HistoryText.ToCsv(ScenarioRunner.RunToEnd(file, seed).History));
}
