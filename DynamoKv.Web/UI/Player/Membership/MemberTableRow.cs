using DynamoKv.Web.UI.Player.Health;

namespace DynamoKv.Web.UI.Player.Membership;

/// <summary>One node in the table of members.</summary>
/// <param name="Health">The node's state on the overview, or null if only the plan names the node.</param>
/// <param name="Committed">The node's membership record, or null if it has never been a member.</param>
/// <param name="Staged">The record that the plan would commit, or null if the plan does not name the node.</param>
internal sealed record MemberTableRow(NodeId Id, MemberHealth? Health, MemberRecord? Committed, MemberRecord? Staged)
{
    public bool IsChanging => Staged is not null || Committed?.Phase is MemberPhase.Joining or MemberPhase.Leaving;

    public bool CanLeave => Staged is null && Committed is { IsInNextRing: true };

    /// <summary>The overview's state, unless the node is outside the cluster and waits for its join.</summary>
    public MemberHealth State => Health is null || (IsOutside && Staged?.Phase == MemberPhase.Joining)
        ? new(HealthLevel.Warning, MembershipText.WillJoin)
        : Health;

    public bool WillLeave => Staged?.Phase == MemberPhase.Leaving;

    private bool IsOutside => Committed is null or { Phase: MemberPhase.Removed };
}
