using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Scenarios;

/// <summary>
/// The fields that change together with another one. The experiment form and a sweep with 'adapt_to_sweep' share these
/// rules, so that a compared value gives the same scenario as a value that is set by hand.
/// </summary>
internal static class DependentFields
{
    private const string Nodes = "cluster.nodes";
    private const string Replicas = "cluster.quorum.n";
    private const string ServiceTime = "cluster.service.time";

    /// <summary>Returns true if other fields can depend on a field.</summary>
    public static bool Exist(string path) =>
        new[] { Nodes, Replicas, ServiceTime }.Contains(path, StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns the number of nodes that a change asks for, or null if it is any other change.</summary>
    public static int? ReadNodeCount(string path, TextNode value) =>
        path.Equals(Nodes, StringComparison.OrdinalIgnoreCase)
        && ((value as TextNode.Mapping)?.Find("count") ?? value) is TextNode.Scalar scalar
        && ReadCount(scalar.Value) is { } count and <= ClusterPart.MaxNodes
            ? count
            : null;

    /// <summary>Lists the changes that accompany a change of N or of the service time. Values are YAML text.</summary>
    public static IEnumerable<(string Path, string Value)> List(ScenarioFile file, string path, string value)
    {
        if (path.Equals(Replicas, StringComparison.OrdinalIgnoreCase) && ReadCount(value) is { } n)
        {
            // A 'majority' already follows N, so it is never lowered.
            var quorum = file.Cluster.Majorities.Unresolve(file.Cluster.Node.Quorum);
            if (quorum.R > n)
            {
                yield return ("cluster.quorum.r", value);
            }

            if (quorum.W > n)
            {
                yield return ("cluster.quorum.w", value);
            }
        }

        // Limited capacity also applies to recovery, unless the scenario already says otherwise.
        if (path.Equals(ServiceTime, StringComparison.OrdinalIgnoreCase) && file.Cluster.Service is null
            && !HasProductionDefaults(file))
        {
            yield return ("cluster.service.background", value);
        }
    }

    private static bool HasProductionDefaults(ScenarioFile file) =>
        file.Version != ScenarioMigration.OldestFormat && file.Cluster.Profile == ProtocolProfile.Production
        && !file.Sweep.Any(axis => SweepPath.Overlaps(axis.Path, "cluster.profile"));

    private static int? ReadCount(string text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var count) && count > 0 ? count : null;
}
