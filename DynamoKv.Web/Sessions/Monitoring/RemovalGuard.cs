using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Finds the mistakes in a removal that the planner accepts, for the API and the Membership page.</summary>
internal static class RemovalGuard
{
    /// <summary>Returns the reason not to send a removal to a member, or null if there is none.</summary>
    public static string? FindProblem(IClusterMembers session, NodeId planner, NodeCommand.ForgetMember command)
    {
        var lost = command.Node;
        var members = session.GetNodeStatus(planner)?.Membership.Members ?? [];
        var known = members.FirstOrDefault(member => member.Record.Id == lost);
        var observer = session.Current.Head.Nodes.Keys.Where(node => node != lost).Select(session.GetNodeStatus)
            .FirstOrDefault(status => status?.Membership.Members.Any(member => IsAlive(member, lost, known)) == true);
        if (observer is not null)
        {
            return $"Node {observer.Self} is still receiving heartbeats from {lost}. Stop {lost} first, or "
                + "decommission it with a planned leave.";
        }

        return command.By is { } join && join.Node != lost
            && members.FirstOrDefault(member => member.Record.Id == join.Node) is { } existing
            ? ValidateExistingMember(existing, join.Address, lost, known?.Record)
            : null;
    }

    // Only a newer heartbeat proves that the member is alive, because a node that joined later may mistake an old
    // heartbeat for a recent one.
    private static bool IsAlive(MemberView member, NodeId lost, MemberView? known) =>
        member.Record.Id == lost && member.Status == PeerStatus.Up
        && (member.Life, member.Heartbeat).CompareTo((known?.Life ?? 0, known?.Heartbeat ?? 0)) > 0;

    // An existing member is not added again. That is correct only if it is joining, or if the request is a retry.
    private static string? ValidateExistingMember(MemberView existing, string address, NodeId lost, MemberRecord? known)
    {
        var record = existing.Record;
        if (record.Phase == MemberPhase.Leaving || (record.Phase == MemberPhase.Joined && known?.IsInNextRing == true))
        {
            return $"Node {record.Id} is already a member, so it cannot replace {lost}. Specify a new node, or remove "
                + $"{lost} without a replacement, as 'admin forget' does.";
        }

        var isUnreached = record is { Phase: MemberPhase.Joining, Address.Length: > 0 } && existing.Life == 0;
        return isUnreached && record.Address != address
            ? $"Node {record.Id} is already joining from {record.Address}, where it does not respond. Correct that "
                + $"address first, on the Membership page or with 'admin plan join {record.Id} {address}' and a commit."
            : null;
    }
}
