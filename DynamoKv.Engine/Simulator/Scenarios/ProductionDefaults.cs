using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Runtime.DotNetClients;

namespace DynamoKv.Engine.Scenarios;

/// <summary>
/// The defaults that follow real nodes and the real client, which apply to format 2 with the production profile.
/// Everything else has the basic defaults, which are those of the grammar.
/// </summary>
/// <remarks>
/// A parsed file has the resulting values, and remembers the fields that it omitted. Each cell of a sweep can
/// therefore get its own defaults, and graded work and real runs can return to the basic ones.
/// </remarks>
internal static class ProductionDefaults
{
    private const string Profile = "cluster.profile";

    /// <summary>Sets the fields that a file omits.</summary>
    /// <param name="root">The tree from which the file was parsed without errors.</param>
    public static ScenarioFile Apply(ScenarioFile file, TextNode root)
    {
        if (file.Version == ScenarioMigration.OldestFormat)
        {
            return file;
        }

        var omitted = DefaultedField.All.Where(one => SweepPath.Find(root, one.Path) is null).ToList();
        return SetDefaults(file with { OmittedFields = [.. omitted.Select(one => one.Path)] }, omitted);
    }

    /// <summary>Returns the scenario as if it stated the basic default of each field that it omits.</summary>
    public static ScenarioFile Remove(ScenarioFile file) =>
        SetBasic(file, ListImplied(file)) with { OmittedFields = [] };

    /// <summary>Returns the scenario as 0.13.0 ran it, to describe or find the runs that that release stored.</summary>
    public static ScenarioFile AsInRelease13(ScenarioFile file)
    {
        var old = SetBasic(file, [.. ListImplied(file).Intersect([DefaultedField.Preload, DefaultedField.Bandwidth])]);
        return DefaultedField.RecoveryCost.IsImplied(file) && old.Cluster.Service is { Background: not null } service
            ? old with { Cluster = old.Cluster with { Service = service with { Background = service.Time } } }
            : old;
    }

    /// <summary>Preloads by default only if every cell does, so that the rows of a sweep start alike.</summary>
    public static ImmutableArray<SweepCell> AgreeOnPreload(ImmutableArray<SweepCell> cells) =>
        cells.Any(cell => DefaultedField.Preload.IsImplied(cell.File) && !cell.File.PreloadsKeys)
            ? [.. cells.Select(cell => DefaultedField.Preload.IsImplied(cell.File)
                ? cell with { File = DefaultedField.Preload.Reset(cell.File, false) }
                : cell)]
            : cells;

    /// <summary>Returns the scenario that the file would be with another profile.</summary>
    public static ScenarioFile SetProfile(ScenarioFile file, ProtocolProfile profile) =>
        SetDefaults(file with { Cluster = file.Cluster with { Profile = profile } }, ListImplied(file));

    /// <summary>Returns the settings that an empty "workload.retry" would have in a scenario.</summary>
    public static ClientRetry GetRetry(ScenarioFile file) =>
        file.Version != ScenarioMigration.OldestFormat && file.Cluster.Profile == ProtocolProfile.Production
            ? DotNetClientInstance.Defaults
            : DefaultedField.BasicRetry;

    /// <summary>Lists the differences from the basic defaults, such as "workload.retry.max from 1 to 5".</summary>
    public static IEnumerable<string> DescribeEffects(IReadOnlyCollection<SweepCell> cells) =>
        from one in DefaultedField.All
        let values = cells.Where(cell => one.IsImplied(cell.File)).Select(cell => one.Format(cell.File))
            .OfType<string>().Except([one.Basic]).ToList()
        where values.Count > 0
        select $"{one.Path} from {one.Basic} to {string.Join(" or ", values)}";

    /// <summary>
    /// Marks the fields for the writer to state. It omits only a field that the file omitted, and whose default can
    /// still change, because stating that would give every cell of a sweep the same value.
    /// </summary>
    /// <param name="isEdited">True if any field of the written tree may be changed before it is read.</param>
    public static ScenarioFile PrepareToWrite(ScenarioFile file, bool isEdited)
    {
        var isProduction = file.Cluster.Profile == ProtocolProfile.Production;
        if (file.Version == ScenarioMigration.OldestFormat && (isProduction || IsSwept(Profile)))
        {
            file = StateBasicInSweep(file);
        }

        var open = ListImplied(file).FindAll(MayChange);
        ImmutableArray<string> stated =
        [
            .. DefaultedField.All.Except(open).Where(one => MayChange(one) || one.HasProductionDefault(file))
                .Select(one => one.Path),
        ];
        var basic = SetBasic(file, open);
        return basic with
        {
            Cluster = basic.Cluster with { StatedFields = stated },
            Network = basic.Network with { StatedFields = stated },
            Workload = basic.Workload is { } workload ? workload with { StatedFields = stated } : null,
        };

        bool MayChange(DefaultedField one) => isEdited || IsSwept(Profile) || (isProduction && one.Causes.Any(IsSwept));

        bool IsSwept(string path) => file.Sweep.Any(axis => SweepPath.Overlaps(axis.Path, path));
    }

    private static List<DefaultedField> ListImplied(ScenarioFile file) =>
        [.. DefaultedField.All.Where(one => one.IsImplied(file))];

    private static ScenarioFile SetDefaults(ScenarioFile file, List<DefaultedField> fields) =>
        fields.Aggregate(file, (changed, one) => one.SetDefault(changed));

    private static ScenarioFile SetBasic(ScenarioFile file, List<DefaultedField> fields) =>
        fields.Aggregate(file, (changed, one) => one.Reset(changed, false));

    // A section that a sweep creates would get the production defaults, so the written file must already have it.
    private static ScenarioFile StateBasicInSweep(ScenarioFile file)
    {
        var createsService = file is { Cluster.Service: null, AdaptsToSweep: false } && Has(DefaultedField.ServiceTime);
        return file with
        {
            Cluster = createsService
                ? file.Cluster with { Service = new ServiceOptions(Latency.Constant(TimeSpan.Zero)) }
                : file.Cluster,
            Workload = file.Workload is { Retry: null } workload && Has(DefaultedField.RetryPolicy)
                ? workload with { Retry = DefaultedField.BasicRetry }
                : file.Workload,
            Sweep = [.. file.Sweep.Select(axis => axis with
            {
                Values = [.. axis.Values.Select(value =>
                    DefaultedField.All.Aggregate(value, (stated, one) => StateBasic(axis.Path, stated, one)))],
            })],
        };

        bool Has(string path) => file.Sweep.Any(axis => axis.Path.Equals(path, StringComparison.OrdinalIgnoreCase));
    }

    // Every workload has keys, but adding any other section would turn its feature on.
    private static TextNode StateBasic(string path, TextNode value, DefaultedField one)
    {
        if (value is not TextNode.Mapping map || !one.Path.StartsWith($"{path}.", StringComparison.OrdinalIgnoreCase))
        {
            return value;
        }

        var inner = one.Path[(path.Length + 1)..];
        var hasSection = one == DefaultedField.Placement || one == DefaultedField.Preload
            || SweepPath.Find(map, inner[..Math.Max(0, inner.LastIndexOf('.'))]) is not null;
        return hasSection && SweepPath.Find(map, inner) is null
            ? SweepPath.Set(map, inner, new TextNode.Scalar(map.At, one.Basic)).Value ?? value
            : value;
    }
}
