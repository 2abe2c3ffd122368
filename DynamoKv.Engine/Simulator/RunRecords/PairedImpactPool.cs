using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.RunRecords;

/// <summary>
/// Pools the impact of a cell's real runs and of their simulations. A run that did not complete on schedule is left out
/// of both, so that they have the same seeds. Not thread-safe.
/// </summary>
internal sealed class PairedImpactPool
{
    private readonly CellPool _simulated = new();
    private readonly CellPool _real = new();
    private readonly SortedSet<Harm> _unobserved = [];
    private LeftOutRuns _leftOut;

    public void Add(RunRecord record)
    {
        if (record is not
            { Real.IsValid: true, Simulation: { } simulation, Metrics: { Impact: { } impact, Timeline: { } timeline } })
        {
            _leftOut = record.Real switch
            {
                { Interrupted: true } => _leftOut with { Interrupted = _leftOut.Interrupted + 1 },
                { Overloaded: true } => _leftOut with { Overloaded = _leftOut.Overloaded + 1 },
                _ => _leftOut with { Unmeasured = _leftOut.Unmeasured + 1 },
            };
            return;
        }

        // A real run takes its restarts and draws from the simulation's plan. Its nodes have no modeled capacity.
        var real = impact with
        {
            RestartedNodes = simulation.Impact.RestartedNodes,
            DrawnNodes = simulation.Impact.DrawnNodes,
            Overloads = simulation.Impact.Overloads is null ? null : [],
        };
        _real.Add(CreateRun(real, timeline));
        _simulated.Add(CreateRun(simulation.Impact, simulation.Timeline));
        if (impact.AreStaleReadsUnknown)
        {
            _unobserved.Add(Harm.StaleReads);
        }

        if (impact.IsRecoveryUnknown)
        {
            _unobserved.Add(Harm.Recovery);
        }
    }

    /// <summary>Returns the simulated row and then the real row, as reports without the other metrics.</summary>
    public SweepCellReport[] Estimate(SweepCell cell)
    {
        var executed = cell with { File = ExecutedScenario.From(cell.File) };
        var real = _real.EstimateImpact() is { } pooled ? pooled with { Unobserved = [.. _unobserved] } : null;
        return
        [
            CreateReport(new ImpactRow(executed, _simulated.EstimateImpact()), _simulated),
            CreateReport(new ImpactRow(executed, real) { IsReal = true, LeftOut = _leftOut }, _real),
        ];
    }

    private static SweepRun CreateRun(RunImpact impact, RunTimeline timeline) =>
        new(AsExpected: null, [], [], [], [], [])
        {
            Impact = SweepRunUpgrade.Apply(impact, timeline),
            Timeline = timeline with { Intervals = [], ByNode = null },
        };

    private static SweepCellReport CreateReport(ImpactRow row, CellPool pool) =>
        new(row.Cell.Values, row.Impact?.Runs ?? 0, AsExpected: 0, []) { Impact = row, Timeline = pool.Timeline };
}
