using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>Runs a scenario's parameter sweep as an experiment, using the same seeds in every cell.</summary>
internal sealed class SweepExperiment : IExperiment
{
    private readonly ScenarioFile _file;

    public SweepExperiment(ScenarioFile file)
    {
        ArgumentNullException.ThrowIfNull(file);
        _file = file;
        SweptCells = SweepCells.Of(file);
        Parts =
        [
            .. SweptCells.SelectMany((cell, number) => Enumerable.Range(0, file.Repeat).Select(repeat =>
                new ExperimentPart((number * file.Repeat) + repeat, cell.Title, unchecked(file.Seed + (ulong)repeat), 1))),
        ];
    }

    /// <summary>The identifiers of all metrics that can be plotted, such as "stale_reads".</summary>
    public static ImmutableArray<string> KnownFigures { get; } =
        [.. MetricCatalog.PerRun.Select(metric => metric.Word)];

    public static ImmutableArray<string> UsualFigures { get; } = ["stale_reads", "operations_done", "get_p99_ms", "put_p99_ms"];

    /// <summary>The metrics to plot, chosen from <see cref="KnownFigures"/>.</summary>
    public ImmutableArray<string> Drawn { get; init; } = UsualFigures;

    /// <summary>Further metrics to plot, because a results folder has their figures from fewer runs.</summary>
    internal ImmutableArray<string> Redrawn { get; init; } = [];

    public ImmutableArray<SweepCell> SweptCells { get; }

    /// <inheritdoc/>
    public string Name => _file.Name;

    /// <inheritdoc/>
    public string Title => _file.Title.Length > 0 ? _file.Title : _file.Name.Replace('-', ' ');

    /// <inheritdoc/>
    public string Claim => _file.Summary;

    /// <inheritdoc/>
    public string Source => "";

    /// <inheritdoc/>
    public string Setup => ScenarioWriter.Write(_file with { Title = "", Summary = "", Explanation = "" });

    /// <inheritdoc/>
    public ImmutableArray<ExperimentPart> Parts { get; }

    /// <summary>The N, R and W values that the sweep uses, separated by slashes, such as "3 / 1, 2 / 2".</summary>
    public string Quorums
    {
        get
        {
            var all = SweptCells.Select(cell => cell.File.Cluster.Node.Quorum).ToArray();
            return $"{FormatValues(all.Select(quorum => quorum.N))} / {FormatValues(all.Select(quorum => quorum.R))} / {FormatValues(all.Select(quorum => quorum.W))}";

            static string FormatValues(IEnumerable<int> values) => string.Join(", ", values.Distinct().Order().Select(value => value.ToString(CultureInfo.InvariantCulture)));
        }
    }

    /// <inheritdoc/>
    public string Run(ExperimentPart part, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(part);
        return SweepCellRunner.Run(GetCell(part).File, part.Seed, stop).ToLine();
    }

    /// <inheritdoc/>
    public ExperimentReport Conclude(IReadOnlyDictionary<int, string> results)
    {
        ArgumentNullException.ThrowIfNull(results);
        return SweepReportBuilder.Build(
            [.. ReadCells(results)], [.. Parts.Take(_file.Repeat).Select(part => part.Seed)], Drawn.Union(Redrawn));
    }

    /// <summary>Pools the stored results of the parts that have finished.</summary>
    internal SweepResults ReadResults(IReadOnlyDictionary<int, string> results) =>
        new(_file, [.. ReadCells(results).Select(one => new CellResults(one.Cell, one.Runs))]);

    /// <summary>Returns the cell that a part runs.</summary>
    internal SweepCell GetCell(ExperimentPart part) => SweptCells[part.Number / _file.Repeat];

    private IEnumerable<(SweepCell Cell, (ulong Seed, SweepRun Run)[] Runs)> ReadCells(
        IReadOnlyDictionary<int, string> results)
    {
        var runs = results.OrderBy(one => one.Key)
            .ToLookup(one => one.Key / _file.Repeat, one => (Parts[one.Key].Seed, SweepRun.FromLine(one.Value)));
        return SweptCells.Select((cell, number) => (cell, runs[number].ToArray()));
    }
}
