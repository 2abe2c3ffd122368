// The ring membership status of a node, and helpers to compute and format that status.

namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>Whether a node is a ring member, is joining, is leaving, or is outside the ring.</summary>
public enum RingMemberStatus
{
    Member,

    /// <summary>The node will own tokens when the current membership change completes.</summary>
    Joining,

    /// <summary>The node will own no tokens when the current membership change completes.</summary>
    Leaving,

    /// <summary>The node has not joined yet or has already left.</summary>
    Outside,
}

/// <summary>Computes and formats the ring membership status of a node.</summary>
public static class RingMemberStatuses
{
    public static RingMemberStatus FromPlacement(Placement placement, NodeId node) =>
        (placement.Current.HasMember(node), (placement.Next ?? placement.Current).HasMember(node)) switch
        {
            (true, true) => RingMemberStatus.Member,
            (true, false) => RingMemberStatus.Leaving,
            (false, true) => RingMemberStatus.Joining,
            _ => RingMemberStatus.Outside,
        };

    /// <summary>Returns the display text for a status, or null for a regular member.</summary>
    public static string? Format(RingMemberStatus status) => status switch
    {
        RingMemberStatus.Joining => MemberStatusText.Joining,
        RingMemberStatus.Leaving => MemberStatusText.Leaving,
        RingMemberStatus.Outside => MemberStatusText.NotInRing,
        _ => null,
    };
}
