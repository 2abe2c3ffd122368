// The values that two replicas store for the keys that a comparison found to differ.
using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Cluster.Repairs;

/// <summary>One replica's first values of a key. A value is outdated if the other replica supersedes it.</summary>
/// <param name="Note">Says why there is no value, or how many are left out.</param>
internal sealed record ReplicaValueList(NodeId Node, ImmutableArray<StoredValueLabel> Values, string? Note)
{
    /// <summary>The number of siblings, including those that <see cref="Values"/> omits.</summary>
    public int Count { get; init; }
}

/// <summary>A key that differed, with the values that the two replicas stored just after the comparison.</summary>
internal sealed record DifferingKeyRow(Key Key, ImmutableArray<ReplicaValueList> Replicas)
{
    public const int MaxRows = 20;
    private const int MaxValues = 3;

    public static async Task<IReadOnlyList<DifferingKeyRow>> ReadAsync(
        IClusterStorage cluster, Comparison comparison, CancellationToken cancellation)
    {
        var (reader, rules) = (cluster.Rows, VersionRules.For(cluster.Options.VersionMode));
        List<DifferingKeyRow> rows = [];
        foreach (var key in comparison.Keys.Select(differing => differing.Key).Order().Take(MaxRows))
        {
            var left = await reader.GetKeyStateAsync(comparison.Source, key, cancellation);
            var right = await reader.GetKeyStateAsync(comparison.Target, key, cancellation);
            var merged = rules.Merge(left?.Versions ?? SiblingSet.Empty, right?.Versions ?? SiblingSet.Empty);
            var leftValues = ListValues(comparison.Source, left, merged, cluster.Now);
            var rightValues = ListValues(comparison.Target, right, merged, cluster.Now);
            rows.Add(new(key, [leftValues, rightValues]));
            if (left is null || right is null)
            {
                break; // Every further read would wait for its own timeout.
            }
        }

        return rows;
    }

    private static ReplicaValueList ListValues(NodeId node, NodeKeyState? state, SiblingSet merged, Instant now)
    {
        var versions = state?.Versions ?? SiblingSet.Empty;
        var note = state switch
        {
            null => RepairText.NoResponse,
            { IsCorrupt: true } => RepairText.Corrupt,
            { Versions.Count: 0 } => RepairText.NoValue,
            { Versions.Count: > MaxValues } => TextTemplate.Format(RepairText.MoreVersions, versions.Count - MaxValues),
            _ => null,
        };
        var values = versions.Siblings.Take(MaxValues).Select(version => StoredValueLabel.FromVersion(version, now) with
        {
            IsOutdated = !merged.Siblings.Any(survivor => survivor.Dot == version.Dot),
        });
        return new(node, [.. values], note) { Count = versions.Count };
    }
}
