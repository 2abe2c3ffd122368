// The runs of a sweep that have finished so far, with their pooled metrics.
using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>One cell's finished runs, in seed order.</summary>
internal sealed record CellResults(SweepCell Cell, (ulong Seed, SweepRun Run)[] Runs)
{
    public SweepCellReport Report { get; init; } = SweepReportBuilder.BuildCell(Cell, Runs);
}

/// <summary>The results of every cell of a scenario, in sweep order. A cell may have no runs yet.</summary>
internal sealed record SweepResults(ScenarioFile File, ImmutableArray<CellResults> Cells)
{
    /// <summary>The number of seeds that every cell has finished.</summary>
    public int Seeds => Cells.Min(cell => cell.Runs.Length);

    public ImmutableArray<SweepCellReport> Reports => [.. Cells.Select(cell => cell.Report)];

    public Conclusion Conclude() => new(Reports, isComplete: Seeds >= File.Repeat);

    /// <summary>Runs every cell with every seed, on the calling thread.</summary>
    public static SweepResults Run(ScenarioFile file, CancellationToken cancellationToken) => new(file,
    [
        .. SweepCells.Of(file).Select(cell => new CellResults(cell,
        [
            .. Enumerable.Range(0, file.Repeat).Select(index => unchecked(file.Seed + (ulong)index))
                .Select(seed => (seed, SweepCellRunner.Run(cell.File, seed, cancellationToken))),
        ])),
    ]);
}
