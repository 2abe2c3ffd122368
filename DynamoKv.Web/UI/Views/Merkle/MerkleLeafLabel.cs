using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Merkle;

/// <summary>
/// The label below a difference between two Merkle trees. Shows the key and each replica's values, or, if several keys
/// differ, their count and the first keys.
/// </summary>
/// <param name="Key">The key that the label selects.</param>
internal sealed record MerkleLeafLabel(Key Key, string Title, ImmutableArray<(NodeId? Node, string Text)> Lines)
{
    /// <summary>Values that agree over this width may look the same once the label truncates them.</summary>
    private const double ComparedWidth = 130;

    /// <summary>The lines with numbered siblings, or null if the label shows no values.</summary>
    private ImmutableArray<(NodeId? Node, string Text)>? SpokenLines { get; init; }

    /// <summary>The accessible name.</summary>
    public string Description => string.Join(", ", (SpokenLines ?? Lines).Select(line => line.Text).Prepend(Title));

    /// <summary>Returns null if the snapshot has no row in the range that is known to differ.</summary>
    public static MerkleLeafLabel? Create(ClusterSnapshot snapshot, ReplicaPair pair, RingRange range, VersionMode mode)
    {
        if (!snapshot.Nodes.TryGetValue(pair.Left, out var left)
            || !snapshot.Nodes.TryGetValue(pair.Right, out var right))
        {
            return null;
        }

        static bool IsKnown(NodeView node, Key key) => node.IsWhole || node.Rows.ContainsKey(key);
        Key[] keys = [.. left.Rows.Keys.Union(right.Rows.Keys).Where(key =>
            left.Rows.GetValueOrDefault(key)?.Digest != right.Rows.GetValueOrDefault(key)?.Digest
            && IsKnown(left, key) && IsKnown(right, key) && range.Contains(RingPosition.OfKey(key)))];
        return keys switch
        {
            [] => null,
            [var key] => new(key, TextTemplate.FormatKey(key), Contrast(left, right, key, snapshot.Now, mode, Describe))
            {
                SpokenLines = Contrast(left, right, key, snapshot.Now, mode, DescribeInFull),
            },
            _ => new(
                keys[0], MerkleLabels.FormatKeyCount(keys.Length),
                [(null, TextTemplate.FormatKey(keys[0])),
                    (null, keys.Length == 2 ? TextTemplate.FormatKey(keys[1]) : "…")]),
        };
    }

    /// <summary>Describes both rows. If their values read the same, also says how their versions are related.</summary>
    private static ImmutableArray<(NodeId?, string)> Contrast(
        NodeView left, NodeView right, Key key, Instant now, VersionMode mode, Func<SiblingSet?, Instant, string> describe)
    {
        var (mine, theirs) = (left.Rows.GetValueOrDefault(key), right.Rows.GetValueOrDefault(key));
        var looksSame = PictureFont.Small.Fit(Describe(mine, now), ComparedWidth)
            == PictureFont.Small.Fit(Describe(theirs, now), ComparedWidth);
        var merged = looksSame && mine is not null && theirs is not null
            ? VersionRules.For(mode).Merge(mine, theirs)
            : null;
        return [CreateLine(left.Id, mine, theirs), CreateLine(right.Id, theirs, mine)];

        (NodeId?, string) CreateLine(NodeId node, SiblingSet? row, SiblingSet? other) => (node, TextTemplate.Format(
            merged is null ? MerkleText.ReplicaValue
            : merged.Digest == row?.Digest ? MerkleText.ReplicaNewer
            : merged.Digest == other?.Digest ? MerkleText.ReplicaOlder
            : node == left.Id ? MerkleText.ReplicaValue
            : MerkleText.ReplicaConcurrent,
            node, describe(row, now)));
    }

    private static string Describe(SiblingSet? row, Instant now) => row is null ? MerkleText.ReplicaMissing
        : row.Count > 2 ? TextTemplate.Format(RingText.ValueLabelVersions, row.Count)
        : string.Join(" | ", ListValues(row, now));

    private static string DescribeInFull(SiblingSet? row, Instant now) =>
        row is { Count: 2 } ? SiblingListFormatter.Format(ListValues(row, now)) : Describe(row, now);

    private static string[] ListValues(SiblingSet row, Instant now) =>
        [.. row.Siblings.Select(version => StoredValueLabel.FromVersion(version, now).Text)];
}
