using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Web.UI.Views.State;

/// <summary>Formats a member's status and membership phase, such as "● up" or "? unknown, joining".</summary>
public static class MemberStatusFormatter
{
    public static string Format(MemberView member)
    {
        var status = member.Status switch
        {
            PeerStatus.Up => MemberStatusText.PeerUp,
            PeerStatus.Suspect => MemberStatusText.PeerSuspect,
            PeerStatus.Down => MemberStatusText.PeerDown,
            _ => MemberStatusText.PeerUnknown,
        };
        return member.Record.Phase switch
        {
            MemberPhase.Joining => status + ", " + MemberStatusText.Joining,
            MemberPhase.Leaving => status + ", " + MemberStatusText.Leaving,
            MemberPhase.Removed => MemberStatusText.HasLeft,
            _ => status,
        };
    }
}
