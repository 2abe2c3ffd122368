// Trace events for tombstone reaping.
namespace DynamoKv.Engine.Protocol;

public closed partial record TraceEvent
{
    public closed record OfReaping : TraceEvent;

    /// <summary>The node asked all members to vote on reaping tombstones.</summary>
    /// <param name="IsSecond">True for the second vote, which catches data that was in flight during the first.</param>
    public sealed record ReapingProposed(long Round, int Keys, int Members, bool IsSecond) : OfReaping;

    /// <summary>A reaping vote completed or timed out.</summary>
    /// <param name="Agreed">The number of keys that all members approved.</param>
    /// <param name="Silent">The members that did not respond. If there are any, nothing is reaped.</param>
    /// <param name="IsSecond">True for the second vote, after which the approved keys are removed.</param>
    public sealed record ReapingEnded(long Round, int Agreed, int Keys, ImmutableArray<NodeId> Silent, bool IsSecond) : OfReaping;
}
