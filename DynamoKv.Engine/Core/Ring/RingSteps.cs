namespace DynamoKv.Engine.Ring;

/// <summary>
/// Lists each step of the clockwise ring walk that selects a key's replicas. The result must match the faster
/// <see cref="HashRing.PreferenceList"/>.
/// </summary>
internal static class RingSteps
{
    /// <summary>Walks from a position until enough replicas are found or every token has been visited.</summary>
    public static ImmutableArray<WalkStep> Of(HashRing ring, RingPosition position, int count)
    {
        ArgumentNullException.ThrowIfNull(ring);
        var tokens = ring.Tokens;
        var start = FirstAtOrAfter(tokens, GetWalkStart(ring, position));
        var list = ring.PreferenceList(position, count);
        var steps = ImmutableArray.CreateBuilder<WalkStep>();
        var visited = new HashSet<NodeId>();
        for (var index = 0; index < tokens.Length && !list.All(visited.Contains); index++)
        {
            var token = tokens[(start + index) % tokens.Length];
            var rank = list.IndexOf(token.Node);
            var verdict = visited.Contains(token.Node) ? WalkVerdict.SameNode : rank < 0 ? WalkVerdict.SameRack : WalkVerdict.Taken;
            visited.Add(token.Node);
            steps.Add(new WalkStep(token, verdict, verdict == WalkVerdict.Taken ? rank + 1 : null));
        }

        return steps.ToImmutable();
    }

    /// <summary>Returns the first node on the walk, which is the first replica unless racks affect the order.</summary>
    public static NodeId OwnerOf(HashRing ring, RingPosition position)
    {
        ArgumentNullException.ThrowIfNull(ring);
        return ring.Tokens[FirstAtOrAfter(ring.Tokens, GetWalkStart(ring, position))].Node;
    }

    // In strategy 2, the walk starts at the end of the key's partition (Dynamo paper, section 6.2).
    private static RingPosition GetWalkStart(HashRing ring, RingPosition position) =>
        ring.Options.Strategy == PartitionStrategy.RandomTokensEqualPartitions ? ring.PartitionOf(position).End : position;

    private static int FirstAtOrAfter(ImmutableArray<Token> tokens, RingPosition position)
    {
        var (low, high) = (0, tokens.Length);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = tokens[middle].Position.Value >= position.Value ? (low, middle) : (middle + 1, high);
        }

        return low == tokens.Length ? 0 : low;
    }
}
