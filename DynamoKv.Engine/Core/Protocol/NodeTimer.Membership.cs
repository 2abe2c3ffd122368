// Timers for membership and failure detection (Dynamo paper, section 4.8).
namespace DynamoKv.Engine.Protocol;

internal abstract partial record NodeTimer
{
    public abstract record OfMembership : NodeTimer;

    public sealed record GossipDue : OfMembership;
}
