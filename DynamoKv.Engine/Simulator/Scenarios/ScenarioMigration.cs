using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Scenarios;

/// <summary>Reads scenario format 1, by writing out the defaults in which it differs from the current format.</summary>
/// <remarks>
/// The defaults are added to the syntax tree, so errors keep their lines. A parsed file keeps its sweep as the user
/// wrote it, because the values name the cells of stored results. <see cref="CompleteAxes"/> adds their defaults
/// when the cells are built or the file is written.
/// </remarks>
internal static class ScenarioMigration
{
    public const int OldestFormat = 1;

    private const string Workload = "workload", Retry = "workload.retry";
    private const string FormatSuffix = ".2";

    private static readonly ChangedDefault Profile = new("cluster", "profile", "plain", "production");
    private static readonly ChangedDefault Policy = new(Retry, "policy", "timeouts", "dotnet_client");
    private static readonly ChangedDefault Adapts = new("", "adapt_to_sweep", "false", "true");
    private static readonly ChangedDefault Queues = new("cluster", "slow_nodes_queue", "true", "false");

    private static readonly ChangedDefault[] Defaults = [Profile, Policy, Adapts, Queues];

    /// <summary>Adds the defaults of format 1 to a file that declares it. Returns any other tree as it is.</summary>
    public static TextNode Apply(TextNode root) =>
        root is TextNode.Mapping file && file.Find("dynamokv") is TextNode.Scalar version
        && int.TryParse(version.Value, CultureInfo.InvariantCulture, out var format) && format == OldestFormat
            ? Complete("", WithSection(file, "cluster"))
            : root;

    /// <summary>Lists the ways in which a link or a lesson can name a built-in scenario, shortest first.</summary>
    public static string[] ListReferences(string name) => [name, name + FormatSuffix];

    /// <summary>
    /// Reads the built-in scenario that a link or a lesson names, or returns null. A name without a format's suffix
    /// selects the defaults and the text of format 1, so stored references keep their results and their meaning.
    /// </summary>
    /// <param name="findText">Returns the text of the built-in scenario with a name, or null.</param>
    public static ScenarioFile? ReadReference(string reference, Func<string, string?> findText)
    {
        var isCurrent = reference.EndsWith(FormatSuffix, StringComparison.Ordinal);
        return findText(isCurrent ? reference[..^FormatSuffix.Length] : reference) is { } text
            ? YamlFileReader.Read(
                FindOldestText(reference) ?? text, root => ScenarioReader.Read(Declare(root)).File, _ => null)
            : null;

        TextNode Declare(TextNode root) => !isCurrent && root is TextNode.Mapping file
            ? file.With("dynamokv", new TextNode.Scalar(file.At, $"{OldestFormat}"))
            : root;
    }

    /// <summary>Returns the axes that have the same effect on the file in the current format.</summary>
    /// <returns>The given axes in order, which may be followed by one that has a single value.</returns>
    public static ImmutableArray<SweepAxis> CompleteAxes(ScenarioFile file, ImmutableArray<SweepAxis> axes)
    {
        if (file.Version != OldestFormat)
        {
            return axes;
        }

        ImmutableArray<SweepAxis> completed = [.. axes.Select((axis, index) => axis with
        {
            Values = [.. axis.Values.Select(value => Complete(axis.Path, AddSweptRetry(index, value)))],
        })];

        // Setting a field of a missing 'retry' section creates the section.
        var createsRetry = file.Workload?.Retry is null && axes.Any(SetsRetryField)
            && !axes.Any(axis => Is(axis.Path, Workload) || Is(axis.Path, Retry) || Is(axis.Path, Policy.Path));
        return createsRetry
            ? completed.Add(new SweepAxis(Policy.Path, [new TextNode.Scalar(axes[0].Values[0].At, Policy.Old)]))
            : completed;

        TextNode AddSweptRetry(int index, TextNode value) =>
            Is(axes[index].Path, Workload) && value is TextNode.Mapping fields && axes.Skip(index).Any(SetsRetryField)
                ? WithSection(fields, "retry")
                : value;
    }

    /// <summary>
    /// Lists the texts that format 1 wrote for a file without a sweep, because their hashes identify stored baselines.
    /// The list is empty if format 1 would have given the file other results.
    /// </summary>
    public static IEnumerable<string> ListOldestTexts(ScenarioFile file)
    {
        if (!file.Cluster.SlowNodesQueue || file.Workload?.Retry?.FollowsDotNetClient == true)
        {
            yield break;
        }

        // The writer omits today's defaults, so each old default is swapped with today's.
        var isPlain = file.Cluster.Profile == ProtocolProfile.Plain;
        var profile = isPlain ? ProtocolProfile.Production : ProtocolProfile.Plain;
        var swapped = file with { Cluster = file.Cluster with { Profile = profile, SlowNodesQueue = false } };
        yield return Write(swapped);

        if (file.Workload is { Retry: { } retry } workload)
        {
            var unstated = retry with { Policy = RetryPolicyKind.DotNetClient };
            yield return Write(swapped with { Workload = workload with { Retry = unstated } });
        }

        static string Write(ScenarioFile swapped) => ScenarioWriter.WriteWithBasicDefaults(swapped)
            .Replace($"dynamokv: {ScenarioFile.Language}\n", $"dynamokv: {OldestFormat}\n", StringComparison.Ordinal)
            .Replace($"profile: {Profile.Old}", $"profile: {Profile.New}", StringComparison.Ordinal);
    }

    /// <summary>Lists the top-level fields whose text must be replaced to convert a file to the current format.</summary>
    public static string[] ListOutdatedSections(ScenarioFile file) => file.Version != OldestFormat
        ? []
        : ["dynamokv", "cluster", "sweep", .. HasChangedWorkload(file) ? new[] { Workload } : []];

    /// <summary>Says what the current format would change. Returns null if the file is already in that format.</summary>
    /// <param name="text">The text from which the file was read.</param>
    public static string? DescribeChanges(ScenarioFile file, ReadOnlySpan<byte> text)
    {
        if (file.Version != OldestFormat)
        {
            return null;
        }

        var root = YamlFileReader.Read<TextNode?>(text, tree => tree, _ => null);
        var cells = SweepCells.Of(file).Select(cell => cell.File).ToList();
        (ChangedDefault Default, bool Matters)[] candidates =
        [
            (Profile, true),
            (Policy, cells.Exists(cell => cell.Workload?.Retry is not null)),
            (Adapts, !file.AdaptsToSweep),
            (Queues, cells.Exists(cell => cell.Cluster.Service is null && cell.SlowsNode)),
        ];
        var changes = candidates.Where(one => one.Matters && !IsStated(one.Default))
            .Select(one => $"{one.Default.Path} from {one.Default.Old} to {one.Default.New}")
            .Concat(DescribeProductionDefaults(root)).ToList();
        return $"The file is in format {OldestFormat}. 'dynamokv: {ScenarioFile.Language}' would change "
            + $"{(changes.Count == 0 ? "nothing" : Projections.CaptionFormat.JoinWithAnd(changes))}.";

        bool IsStated(ChangedDefault one) =>
            file.Sweep.LastOrDefault(axis => Is(axis.Path, one.Path) || IsBelow(one.Path, axis.Path)) is { } swept
                ? swept.Values.All(value => SweepPath.Find(value, one.Path[swept.Path.Length..]) is not null)
                : SweepPath.Find(root, one.Path) is not null;
    }

    // The folder Format1 has the files of which more than the defaults have changed.
    private static string? FindOldestText(string name)
    {
        if (typeof(ScenarioMigration).Assembly.GetManifestResourceStream($"format-1/{name}") is not { } stream)
        {
            return null;
        }

        using var reader = new StreamReader(stream);
        return reader.ReadToEnd();
    }

    private static bool HasChangedWorkload(ScenarioFile file) =>
        file.Workload?.Retry is not null || DefaultedField.Placement.HasProductionDefault(file);

    private static IEnumerable<string> DescribeProductionDefaults(TextNode? root) =>
        root is TextNode.Mapping map
        && ScenarioReader.Read(map.With("dynamokv", new TextNode.Scalar(map.At, $"{ScenarioFile.Language}"))).File
            is { } current
            ? ProductionDefaults.DescribeEffects(SweepCells.Of(current))
            : [];

    // Adds the defaults to the value of a field, and to the sections that it contains.
    private static TextNode Complete(string path, TextNode node)
    {
        if (node is not TextNode.Mapping map)
        {
            return node;
        }

        foreach (var one in Defaults.Where(one => Is(one.Section, path) && map.Find(one.Name) is null))
        {
            map = map.With(one.Name, new TextNode.Scalar(map.At, one.Old));
        }

        return map with { Entries = [.. map.Entries.Select(CompleteEntry)] };

        TextEntry CompleteEntry(TextEntry entry) =>
            Combine(path, entry.Name.Value) is var inner && Defaults.Any(one => IsBelow(one.Path, inner))
                ? entry with { Value = Complete(inner, entry.Value) }
                : entry;
    }

    private static TextNode.Mapping WithSection(TextNode.Mapping parent, string name) =>
        parent.Find(name) is null ? parent.With(name, new TextNode.Mapping(parent.At, [])) : parent;

    private static bool SetsRetryField(SweepAxis axis) => IsBelow(axis.Path, Retry);

    private static bool Is(string path, string other) => path.Equals(other, StringComparison.OrdinalIgnoreCase);

    private static bool IsBelow(string path, string section) =>
        path.StartsWith($"{section}.", StringComparison.OrdinalIgnoreCase);

    private static string Combine(string section, string name) => section.Length == 0 ? name : $"{section}.{name}";

    private sealed record ChangedDefault(string Section, string Name, string Old, string New)
    {
        public string Path { get; } = Combine(Section, Name);
    }
}
