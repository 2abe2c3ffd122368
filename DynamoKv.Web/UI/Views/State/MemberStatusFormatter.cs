using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Web.UI.Views.State;

/// <summary>Formats a member's status and membership phase, such as "● up" or "? unknown, joining".</summary>
public static class MemberStatusFormatter
{
    public static string Format(MemberView member)
    {
        var status = member.Status switch
        {
            PeerStatus.Up => MembershipText.PeerUp,
            PeerStatus.Suspect => MembershipText.PeerSuspect,
            PeerStatus.Down => MembershipText.PeerDown,
            _ => MembershipText.PeerUnknown,
        };
        return member.Record.Phase switch
        {
            MemberPhase.Joining => status + ", " + MembershipText.Joining,
            MemberPhase.Leaving => status + ", " + MembershipText.Leaving,
            MemberPhase.Removed => MembershipText.HasLeft,
            _ => status,
        };
    }
}
