// Events that report the outcome of scheduled faults.
namespace DynamoKv.Engine.Protocol;

public closed partial record WorldEvent
{
    /// <summary>
    /// A fault was scheduled to start at a later time or on a trigger. <c>Plan</c> is the full fault definition in
    /// scenario syntax.
    /// </summary>
    public sealed record FaultPlanned(string Fault, string Plan) : WorldEvent;

    /// <summary>A scheduled fault's selector, such as "primary(cart)", was resolved to a list of nodes.</summary>
    public sealed record SelectorResolved(string Fault, string Selector, ImmutableArray<NodeId> Nodes) : WorldEvent;

    /// <summary>
    /// A scheduled fault injection or heal was skipped because it no longer applied. <c>What</c> is the skipped action
    /// in scenario syntax.
    /// </summary>
    public sealed record FaultPassedOver(string Fault, string What, string Reason) : WorldEvent;
}
