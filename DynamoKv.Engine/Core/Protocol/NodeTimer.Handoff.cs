// Timers for hinted handoff (Dynamo paper, section 4.6).
namespace DynamoKv.Engine.Protocol;

internal closed partial record NodeTimer
{
    public closed record OfHandoff : NodeTimer;

    /// <summary>Triggers the periodic attempt to deliver all hints.</summary>
    public sealed record HandoffDue : OfHandoff;

    /// <summary>Resumes hint delivery to one target, for example after a delay imposed by admission control.</summary>
    public sealed record HintsMayFlow(NodeId Target) : OfHandoff;

    /// <summary>Sends hints again if their target has stopped responding. Only the latest timer applies.</summary>
    internal sealed record HintsUnanswered(NodeId Target, Instant DueAt) : OfHandoff;

    internal sealed record DropExpiredHints(NodeId Target) : OfHandoff;

    /// <summary>Ends a page of hints that were offered to the other replicas. Only the latest number applies.</summary>
    internal sealed record HintOffersDue(NodeId Target, long Number) : OfHandoff;
}
