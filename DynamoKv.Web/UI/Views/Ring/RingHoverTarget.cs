using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>The hovered or focused element of the ring diagram: a node, a ring position, or a key.</summary>
public readonly record struct RingHoverTarget(NodeId? Node = null, RingPosition? Position = null, Key? Key = null)
{
    /// <summary>Describes the target's hash, owner and range, or returns null if it is no longer shown.</summary>
    public string? Describe(HashRing ring, RingLayout scene)
    {
        return (Node, Position, Key) switch
        {
            ({ } node, _, _) => DescribeNode(ring, scene, node),
            (_, { } position, _) => DescribePosition(ring, position),
            (_, _, { } key) => DescribeKey(ring, scene, key),
            _ => null,
        };
    }

    private static string? DescribeNode(HashRing ring, RingLayout scene, NodeId node)
    {
        if (scene.Nodes.FirstOrDefault(mark => mark.View.Id == node) is not { } mark)
        {
            return null;
        }

        var facts = RingDisplayData.GetOrCreate(ring);
        var owns = TextTemplate.Format(RingText.PointNode, node, facts.OwnershipShares.GetValueOrDefault(node) * 100, facts.TokenCounts.GetValueOrDefault(node));
        return mark.ValueLabels.IsEmpty ? owns : owns + " " + TextTemplate.Format(RingText.PointHolds, SiblingListFormatter.FormatStored(mark.ValueLabels));
    }

    private static string DescribePosition(HashRing ring, RingPosition position)
    {
        var (range, owner) = (ring.PartitionOf(position), RingSteps.OwnerOf(ring, position));
        return TextTemplate.Format(RingText.PointPosition, position.Value, owner, range.Start.Value, range.End.Value, range.Length * 100.0 / RingPosition.Count);
    }

    private static string DescribeKey(HashRing ring, RingLayout scene, Key key)
    {
        var position = RingPosition.OfKey(key);
        var range = ring.PartitionOf(position);
        var description = TextTemplate.Format(RingText.PointKey, FormatKeyName(key), position.Value, RingSteps.OwnerOf(ring, position), range.Start.Value, range.End.Value);
        var nearbyKeys = OverlappingKeyMarkers.GetOverlappingKeys(scene, key);
        return nearbyKeys.IsEmpty ? description : description + " " + TextTemplate.Format(RingText.PointOtherKeys, TextTemplate.FormatList(nearbyKeys.Select(FormatKeyName)));
    }

    private static string FormatKeyName(Key key) => StoredValueLabel.Truncate(TextTemplate.FormatKey(key), 40);
}
