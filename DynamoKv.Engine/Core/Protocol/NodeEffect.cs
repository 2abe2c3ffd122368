namespace DynamoKv.Engine.Protocol;

/// <summary>The effect of an injected fault on one node.</summary>
internal closed record NodeEffect(NodeId Node)
{
    public sealed record FullDisk(NodeId Node) : NodeEffect(Node);

    /// <summary>Any delay of commits or of requests.</summary>
    public closed record Slow(NodeId Node, bool IsDisk) : NodeEffect(Node);

    /// <summary>A constant delay of every commit, or of every request.</summary>
    public sealed record Slowdown(NodeId Node, TimeSpan Delay, bool IsDisk) : Slow(Node, IsDisk);

    /// <summary>A delay that is random, or whose amount is unknown.</summary>
    public sealed record VariableSlowdown(NodeId Node, bool IsDisk) : Slow(Node, IsDisk);

    /// <param name="Amount">The new time as display text, such as "10 times the service time".</param>
    public sealed record MultipliedServiceTime(NodeId Node, string Amount) : Slow(Node, IsDisk: false);

    /// <param name="Offset">How far the clock is ahead. A negative value means behind.</param>
    public sealed record ClockSkew(NodeId Node, TimeSpan Offset, double DriftPpm) : NodeEffect(Node);
}
