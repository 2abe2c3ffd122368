// Administrative commands for membership changes (Dynamo paper, section 4.8).
using System.Text.Json.Serialization;

namespace DynamoKv.Engine.Protocol;

public closed partial record NodeCommand
{
    /// <summary>A membership command. Staged changes are stored only on the node that received them.</summary>
    public closed record OfMembership(long Number) : NodeCommand(Number);

    /// <summary>Adds a join to the plan, or a new address for a joining node that does not respond.</summary>
    /// <param name="Address">The node's address, which is empty in a simulation.</param>
    /// <param name="Tokens">The number of tokens, which sets the node's weight.</param>
    /// <param name="Rack">The node's failure domain, or null if unknown.</param>
    public sealed record StageJoin(long Number, NodeId Node, string Address, int Tokens, string? Rack) : OfMembership(Number)
    {
        /// <summary>True if the user gave no token count, so a real node's own setting takes precedence.</summary>
        internal bool HasDefaultTokens { get; init; }

        /// <summary>True if the rack is inherited, so a real node's own setting takes precedence.</summary>
        internal bool HasInheritedRack { get; init; }
    }

    public sealed record StageLeave(long Number, NodeId Node) : OfMembership(Number);

    public sealed record StageQuorum(long Number, Quorum Quorum) : OfMembership(Number);

    /// <summary>Returns the staged membership changes and their effect.</summary>
    public sealed record ShowPlan(long Number) : OfMembership(Number)
    {
        /// <summary>A removal to validate and preview instead. It is not serialized, so ask the local node.</summary>
        internal ForgetMember? Removal { get; init; }
    }

    public sealed record CommitPlan(long Number) : OfMembership(Number)
    {
        /// <summary>The ID of the only plan that may be committed, or null to commit whatever is staged.</summary>
        [JsonInclude]
        internal string? PlanId { get; init; }

        /// <summary>The members whose data the operator has agreed to give up, or null if unspecified.</summary>
        [JsonInclude]
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        internal PlanConsent? Consent { get; init; }

        /// <summary>The only members whose data may be given up, or null to allow any member.</summary>
        /// <remarks>A commit by ID needs consent, because a member may have become silent since the review.</remarks>
        internal PlanConsent? ConsentLimit => Consent ?? (PlanId is null ? null : PlanConsent.None);

        internal bool MayGiveUp(NodeId member) => ConsentLimit?.Members.Contains(member) ?? true;

        /// <summary>Returns a refusal if the command names a plan other than the one that a node stores.</summary>
        internal CommandAnswer.Refused? RefuseOtherPlan(NodeId holder, MembershipPlan? stored)
        {
            if (PlanId is null || PlanId == stored?.Id)
            {
                return null;
            }

            var reason = stored is null
                ? $"Node {holder} no longer stores a plan. Plan {PlanId} may have been committed or cleared."
                : $"The plan on node {holder} has changed and is no longer plan {PlanId}. Review it again.";
            return new CommandAnswer.Refused(Number, $"Nothing was committed. {reason}");
        }
    }

    /// <summary>Removes a permanently lost member immediately, even while another change is waiting for it.</summary>
    /// <param name="Node">The lost member.</param>
    /// <param name="By">The join of a replacement node, if any.</param>
    public sealed record ForgetMember(long Number, NodeId Node, StageJoin? By) : OfMembership(Number);

    public sealed record ClearPlan(long Number) : OfMembership(Number);
}

public closed partial record CommandAnswer
{
    /// <summary>A response that contains the membership plan, or a null plan if no changes are staged.</summary>
    public sealed record PlanShown(long Number, string Message, MembershipPlan? Plan) : CommandAnswer(Number);
}
