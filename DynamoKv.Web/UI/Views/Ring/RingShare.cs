namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>Neighboring ranges of the ring that have the same owner, and are therefore drawn as one arc.</summary>
/// <param name="Start">Where the share begins, as a fraction of the ring.</param>
/// <param name="Length">The share's length, as a fraction of the ring.</param>
internal readonly record struct RingShare(NodeId Owner, double Start, double Length)
{
    /// <summary>Returns the share that contains a position.</summary>
    public static RingShare Find(HashRing ring, RingPosition position)
    {
        var ranges = ring.Partitions();
        var first = ranges.IndexOf(ring.PartitionOf(position));
        RingRange At(int index) => ranges[(index + ranges.Length) % ranges.Length];
        var owner = RingSteps.OwnerOf(ring, At(first).End);
        int CountNeighbors(int step, int limit) => Enumerable.Range(1, limit)
            .TakeWhile(distance => RingSteps.OwnerOf(ring, At(first + (step * distance)).End) == owner).Count();
        var before = CountNeighbors(-1, ranges.Length - 1);
        var after = CountNeighbors(1, ranges.Length - 1 - before);
        var length = Enumerable.Range(first - before, before + 1 + after).Sum(index => (double)At(index).Length);
        return new(owner, RingGeometry.ToTurns(At(first - before).Start), length / RingPosition.Count);
    }
}
