namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>Builds one SVG path per node that covers the ranges for which the node is the first replica.</summary>
public static class RingBands
{
    /// <summary>The number of equal segments drawn when the partitions are too small to see.</summary>
    public const int SegmentCount = 1_440;

    /// <summary>The radius of the inner band, which shows ownership after a pending membership change.</summary>
    public const double InnerRadius = 221;

    public static ImmutableDictionary<NodeId, string> BuildPaths(HashRing ring, RingDetail detail, double radius)
    {
        var paths = ring.Members.ToDictionary(member => member.Id, _ => new StringBuilder());
        if (detail == RingDetail.Parts)
        {
            AddSegments(ring, radius, paths);
        }
        else
        {
            foreach (var range in ring.Partitions())
            {
                paths[RingSteps.OwnerOf(ring, range.End)].Append(RingGeometry.BuildArcPath(RingGeometry.ToTurns(range.Start), range.Length / 4294967296.0, radius));
            }
        }

        return paths.ToImmutableDictionary(pair => pair.Key, pair => pair.Value.ToString());
    }

    // Adjacent segments with the same owner are merged into one arc.
    private static void AddSegments(HashRing ring, double radius, Dictionary<NodeId, StringBuilder> paths)
    {
        var owners = Enumerable.Range(0, SegmentCount)
            .Select(segment => RingSteps.OwnerOf(ring, new RingPosition((uint)((segment + 0.5) / SegmentCount * 4294967296.0)))).ToArray();
        for (var first = 0; first < SegmentCount;)
        {
            var end = first + 1;
            while (end < SegmentCount && owners[end] == owners[first])
            {
                end++;
            }

            paths[owners[first]].Append(RingGeometry.BuildArcPath((double)first / SegmentCount, (double)(end - first) / SegmentCount, radius));
            first = end;
        }
    }
}
