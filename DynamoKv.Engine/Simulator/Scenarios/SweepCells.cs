// Expands a scenario's parameter sweep into cells and validates them.
using System.Numerics;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;
using Changes = System.Collections.Immutable.ImmutableArray<(string Path, DynamoKv.Engine.Scenarios.Text.TextNode Value)>;

namespace DynamoKv.Engine.Scenarios;

/// <summary>One combination of swept parameter values, and the scenario that results from it.</summary>
/// <param name="Values">Pairs of field path and value, such as "cluster.quorum.r" and "2".</param>
internal sealed record SweepCell(ImmutableArray<(string Path, string Value)> Values, ScenarioFile File)
{
    /// <summary>A label such as "r = 1, w = 2", or empty if nothing is swept.</summary>
    public string Title => SweepNames.FormatKey(Values);

    /// <summary>The title for display, which also says what a field belongs to, as in "slow.by = 2ms".</summary>
    internal string Label => SweepNames.FormatLabel(Values);
}

/// <summary>Expands a sweep into cells, one for each combination of parameter values.</summary>
internal static class SweepCells
{
    public const int MaxCells = 10_000;

    private static readonly string[] NonSweepableFields =
    [
        "dynamokv", "name", "title", "summary", "explanation", "seed", "repeat", "sweep", "adapt_to_sweep", "charts",
    ];

    /// <summary>Returns all cells, with the last parameter varying fastest, or one cell without a sweep.</summary>
    public static ImmutableArray<SweepCell> Of(ScenarioFile file)
    {
        ArgumentNullException.ThrowIfNull(file);
        if (file.Sweep.IsEmpty)
        {
            return [new SweepCell([], file)];
        }

        return ProductionDefaults.AgreeOnPreload(
        [
            .. TryBuildCells(file).Select(cell =>
                cell.Value ?? throw new FormatException($"Cannot run one of the sweep's cells: {cell.Error}")),
        ]);
    }

    /// <summary>Validates each parameter's values separately, and then all combinations.</summary>
    internal static void Validate(TextNode root, ScenarioFile file, ScenarioParseContext scope)
    {
        var sweepNode = ((TextNode.Mapping)root).Find("sweep") ?? root;
        var count = file.Sweep.Aggregate(BigInteger.One, (product, axis) => product * axis.Values.Length);
        if (count > MaxCells)
        {
            scope.ReportError(sweepNode, string.Create(CultureInfo.InvariantCulture, $"The sweep has {count:N0} cells. The maximum is {MaxCells:N0}."));
            return;
        }

        var before = scope.ErrorCount;
        foreach (var axis in file.Sweep)
        {
            Validate((TextNode.Mapping)root, file, axis, scope);
        }

        if (file.Sweep.Length > 1 && scope.ErrorCount == before && TryBuildCells(file).FirstOrDefault(cell => cell.Error is not null).Error is { } problem)
        {
            scope.ReportError(sweepNode, $"sweep: {problem}");
        }
    }

    private static void Validate(TextNode.Mapping root, ScenarioFile file, SweepAxis axis, ScenarioParseContext scope)
    {
        if (NonSweepableFields.Contains(axis.Path, StringComparer.OrdinalIgnoreCase))
        {
            scope.ReportError(axis.Values[0], $"sweep: '{axis.Path}' cannot be varied in a sweep. All cells use the same seeds, and 'repeat' sets the number of seeds.");
            return;
        }

        if (file.AdaptsToSweep && DependentFields.Exist(axis.Path))
        {
            ValidateAdapted(file, axis, scope);
            return;
        }

        string? lastReportedError = null; // An error in the path would otherwise be repeated for every value.
        foreach (var value in axis.Values)
        {
            var (changed, pathError) = SweepPath.SetAll(root, ListChanges(file, [axis with { Values = [value] }]).Single());
            if (pathError is not null)
            {
                scope.ReportError(value, $"sweep: {pathError}");
                return;
            }

            var probe = new ScenarioParseContext();
            probe.Racks.UnionWith(file.Cluster.Racks.Select(rack => rack.Name));
            var cell = ScenarioReader.Parse(changed!.Without("sweep"), probe);
            var problem = (probe.Problems.FirstOrDefault() is { } error
                    ? error.At == value.At ? $"{FormatPathPrefix(error.Path)}{error.Reason}" : $"{error}"
                    : null)
                ?? ScenarioFileValidator.FindFirstError(cell);
            if (problem is not null && problem != lastReportedError)
            {
                scope.ReportError(value, $"sweep: with {axis.Path} = {YamlFlowFormatter.Format(value)}: {problem}");
                lastReportedError = problem;
            }
            else if (problem is null && !SurvivesRoundTrip(file, axis, value, cell))
            {
                var parentPath = axis.Path[..Math.Max(0, axis.Path.LastIndexOf('.'))];
                scope.ReportError(value, value == axis.Values[0]
                    ? $"sweep: '{axis.Path}' is an alternative to a field that is already set. Vary that field instead, or vary '{parentPath}' as a whole."
                    : $"sweep: with {axis.Path} = {YamlFlowFormatter.Format(value)}: This value needs fields that have no effect in the base scenario, so the sweep would drop them. "
                        + $"Vary '{parentPath}' as a whole, or remove those fields.");
                return;
            }
        }
    }

    private static void ValidateAdapted(ScenarioFile file, SweepAxis axis, ScenarioParseContext scope)
    {
        foreach (var (value, cell) in axis.Values.Zip(TryBuildCells(file with { Sweep = [axis] })))
        {
            if (cell.Error is not null)
            {
                scope.ReportError(value, $"sweep: {cell.Error}");
            }
        }
    }

    private static string FormatPathPrefix(string path) => path.Length == 0 ? "" : $"{path}: ";

    // Sweep cells are built from the serialized file, where equivalent fields are normalized ('rate' becomes 'mean').
    private static bool SurvivesRoundTrip(ScenarioFile file, SweepAxis axis, TextNode value, ScenarioFile cell) =>
        TryBuildCells(file with { Sweep = [axis with { Values = [value] }] }).Single().Value is { } stored
        && ScenarioWriter.Write(stored.File) == ScenarioWriter.Write(cell);

    private static IEnumerable<ConversionResult<SweepCell>> TryBuildCells(ScenarioFile file)
    {
        var root = ToTree(file);
        return EnumerateCombinations(file.Sweep).Zip(ListChanges(file, file.Sweep), (named, swept) =>
        {
            var (start, changes) = file.AdaptsToSweep ? Adapt(file, root, swept) : (root, swept);
            var built = TryBuildCell(
                start, changes, [.. named.Select(one => (one.Path, YamlFlowFormatter.Format(one.Value)))]);
            return file.Version == ScenarioMigration.OldestFormat && built.Value is { } cell
                ? new ConversionResult<SweepCell>(cell with { File = ProductionDefaults.Remove(cell.File) })
                : built;
        });
    }

    private static IEnumerable<Changes> ListChanges(ScenarioFile file, ImmutableArray<SweepAxis> axes) =>
        EnumerateCombinations(ScenarioMigration.CompleteAxes(file, axes));

    private static TextNode.Mapping ToTree(ScenarioFile file) => ScenarioWriter.WriteTree(file with { Sweep = [] });

    // The dependent fields come first, so that a field that is also swept keeps its swept value.
    private static (TextNode.Mapping Root, Changes Changes) Adapt(
        ScenarioFile file, TextNode.Mapping root, Changes swept)
    {
        var count = swept.Max(one => DependentFields.ReadNodeCount(one.Path, one.Value));
        var others = swept.RemoveAll(one => DependentFields.ReadNodeCount(one.Path, one.Value) is not null);
        var dependents = others.SelectMany(one => DependentFields.List(file, one.Path, YamlFlowFormatter.Format(one.Value)))
            .Select(one => (one.Path, YamlText.ParseValue(one.Value)));
        return (count is null ? root : ToTree(ClusterResizer.Resize(file, count.Value)), [.. dependents, .. others]);
    }

    private static ConversionResult<SweepCell> TryBuildCell(
        TextNode.Mapping root, Changes changes, ImmutableArray<(string Path, string Value)> values)
    {
        var (changed, pathError) = SweepPath.SetAll(root, changes);
        if (changed is null)
        {
            return ConversionResult<SweepCell>.Failure(pathError!);
        }

        var (file, problems) = ScenarioReader.Read(changed);
        return file is not null ? new SweepCell(values, file)
            : ConversionResult<SweepCell>.Failure($"with {string.Join(", ", values.Select(one => $"{one.Path} = {one.Value}"))}: {string.Join(' ', problems.Select(problem => problem.Reason))}");
    }

    private static IEnumerable<Changes> EnumerateCombinations(ImmutableArray<SweepAxis> axes) => axes.Aggregate(
        Enumerable.Repeat(Changes.Empty, 1),
        (before, axis) => before.SelectMany(changes => axis.Values.Select(value => changes.Add((axis.Path, value)))));
}
