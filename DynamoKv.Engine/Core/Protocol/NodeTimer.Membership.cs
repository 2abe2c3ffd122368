// Timers for membership and failure detection (Dynamo paper, section 4.8).
namespace DynamoKv.Engine.Protocol;

internal closed partial record NodeTimer
{
    public closed record OfMembership : NodeTimer;

    public sealed record GossipDue : OfMembership;
}
