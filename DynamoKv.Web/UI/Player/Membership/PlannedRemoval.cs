namespace DynamoKv.Web.UI.Player.Membership;

/// <summary>The removal of a lost member, which only this page keeps until the user commits or discards it.</summary>
/// <param name="Plan">The preview of the command.</param>
/// <param name="Epoch">The epoch of the membership that the preview applies to.</param>
internal sealed record PlannedRemoval(NodeCommand.ForgetMember Command, MembershipPlan Plan, long? Epoch);
