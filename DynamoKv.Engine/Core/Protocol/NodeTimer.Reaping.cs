// Timers for tombstone reaping.
namespace DynamoKv.Engine.Protocol;

internal closed partial record NodeTimer
{
    public closed record OfReaping : NodeTimer;

    public sealed record ReapingDue : OfReaping;

    /// <summary>Continues the scan for tombstones between reaping rounds.</summary>
    internal sealed record SearchTombstones : OfReaping;

    /// <summary>Checks whether the messages that were sent before a vote have arrived.</summary>
    /// <param name="SentBefore">The time of the first check, or null if this is the first.</param>
    internal sealed record HeldVoteDue(NodeId Proposer, Message.ReapAnswered Vote, Instant? SentBefore) : OfReaping;

    /// <summary>Triggers the second vote of a reaping round.</summary>
    public sealed record ReapAgainDue(long Round) : OfReaping;
}
