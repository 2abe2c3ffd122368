// Administrative commands for hinted handoff (Dynamo paper, section 4.6).
namespace DynamoKv.Engine.Protocol;

public closed partial record NodeCommand
{
    public closed record OfHandoff(long Number) : NodeCommand(Number);

    /// <summary>Attempts to deliver hints immediately, even to targets that appear down.</summary>
    /// <param name="Target">The target node, or null for all targets.</param>
    public sealed record DeliverHints(long Number, NodeId? Target) : OfHandoff(Number);
}
