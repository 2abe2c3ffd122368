namespace DynamoKv.Engine.Practice;

/// <summary>Converts between the engine's types and the small clocks and rings that fit on an exam paper.</summary>
internal static class PaperNotation
{
    /// <summary>
    /// The number of ring positions. Questions use the lowest positions of a real ring, which wraps around in the same
    /// way because all of its other positions are empty.
    /// </summary>
    public const int RingSize = 100;

    public const string RingRule = "The ring has positions 0 to 99, which increase clockwise.";

    /// <summary>Returns the nodes A, B, C and so on.</summary>
    public static NodeId[] Nodes(int count) =>
        [.. Enumerable.Range(0, count).Select(index => new NodeId(((char)('A' + index)).ToString()))];

    /// <summary>Creates a clock from the counters of nodes A, B, C and so on.</summary>
    public static VectorClock Clock(int[] counters) => VectorClock.Of(Nodes(counters.Length)
        .Zip(counters, (node, counter) => new ClockEntry(new VersionActor(node, 0), counter))
        .Where(entry => entry.Counter > 0));

    public static long CounterOf(this VectorClock clock, NodeId node) => clock[new VersionActor(node, 0)];

    /// <summary>Gives each node two of the positions, in order.</summary>
    public static HashRing Ring(RingPosition[] positions)
    {
        var nodes = Nodes(positions.Length / 2);
        return HashRing.FromTokens([.. positions.Select((position, index) => new Token(position, nodes[index / 2]))]);
    }

    /// <summary>Formats a node's tokens as "Node A: 12, 57".</summary>
    public static string FormatTokens(HashRing ring, NodeId node) => $"Node {node}: "
        + string.Join(", ", ring.Tokens.Where(token => token.Node == node).Select(token => token.Position));

    /// <summary>Formats tokens as "12 (A), 20 (C)", with a no-break space inside each token.</summary>
    public static string FormatTokens(IEnumerable<Token> tokens) =>
        string.Join(", ", tokens.Select(token => $"{token.Position}\u00A0({token.Node})"));
}
