using static DynamoKv.Engine.Node.MembershipChanges.MembershipPlanFormatter;

namespace DynamoKv.Engine.Node.MembershipChanges;

/// <summary>The wording of a node's responses to membership commands.</summary>
internal static class PlannerMessages
{
    public static string NotAMember(NodeId self) =>
        $"Node {self} is not a member of the cluster. Send the command to a member.";

    public static string NoCluster(NodeId self) =>
        $"Node {self} does not belong to a cluster. Send the command to a cluster member.";

    public static string NothingStaged(NodeId self) => $"No changes are staged on node {self}.";

    public static string NothingToCommit(NodeId self) =>
        $"{NothingStaged(self)} Stage a join, a leave, or a change to N, R and W first.";

    public static string Staged(MemberRecord record, NodeId self) =>
        $"Node {record.Id} is staged to {(record.Phase == MemberPhase.Joining ? "join" : "leave")}. {Review(self)}";

    public static string Staged(Quorum quorum, NodeId self, int members) => string.Join(
        ' ', [$"A change to {Format(quorum)} is staged. {Review(self)}", .. GetQuorumWarnings(quorum, members)]);

    public static string Cleared(NodeId self) => $"The plan on node {self} was cleared. No changes were applied.";

    public static string Committed(string summary) =>
        $"{summary} Gossip will spread the change to all members, and key transfers will begin.";

    public static string NotGivenUp(string committed, ImmutableArray<NodeId> silent) =>
        $"{committed} {FormatNodesWithVerb(silent, "is", "are")} not responding, and this commit did not give up "
        + $"{(silent.Length == 1 ? "its" : "their")} data, so the change waits. Start {GetPronoun(silent.Length)}, "
        + "or run 'admin forget' for a node that is permanently lost.";

    public static string CannotGiveUp(NodeId node) =>
        $"Nothing was committed. The data of {node} cannot be given up, because {node} is not planned to leave.";

    public static string InvalidTokenCount(NodeCommand.StageJoin join) =>
        $"Node {join.Node} cannot join with {join.Tokens} tokens. Use 1 to {RingMember.MaxTokens}.";

    public static string AlreadyAMember(MemberRecord known) =>
        $"Node {known.Id} is already a member (state: {Format(known.Phase)}). "
        + "Choose a different node ID, or remove the existing member first.";

    public static string OnlyAddressCanChange(MemberRecord joining) =>
        $"Node {joining.Id} is already joining with {CountedNoun.Format(joining.Tokens, "token")} and "
        + $"{(joining.Rack is null ? "no rack" : $"rack '{joining.Rack}'")}, and only its address can be corrected. "
        + $"To change the others, cancel the join with 'admin forget {joining.Id}', and add the node again.";

    public static string FormerMemberIsRunning(NodeCommand.StageJoin join, MemberRecord known) =>
        $"Node {join.Node} cannot join from {join.Address} because a former member with that ID is still running at "
        + $"{known.Address}. Stop the old node, or choose a different ID for the new one.";

    public static string CannotLeave(NodeId node, MemberPhase? phase) => phase switch
    {
        null => $"Node {node} cannot leave because it is not a member of the cluster.",
        MemberPhase.Leaving => $"Node {node} is already leaving the cluster.",
        _ => $"Node {node} has already been removed from the cluster.",
    };

    public static string SameQuorum(Quorum quorum) =>
        $"The cluster already uses {Format(quorum)}. There is nothing to change.";

    public static string QuorumChangeNeeds(IReadOnlyCollection<NodeId> unreachable) =>
        $"{FormatNodesWithVerb(unreachable, "is", "are")} unreachable, and changing N, R and W requires every member. "
        + $"Start {GetPronoun(unreachable.Count)} first, or stage {GetPronoun(unreachable.Count)} to leave.";

    public static string QuorumChangeAwaitsHeartbeat(IReadOnlyCollection<NodeId> members) =>
        $"{FormatNodesWithVerb(members, "has", "have")} not sent a heartbeat yet, and changing N, R and W requires "
        + "every member. Try again in a moment.";

    public static string ChangeInProgress(ImmutableArray<NodeId> awaited, bool isRemoval) =>
        $"Another cluster change is in progress and is waiting for {string.Join(", ", awaited)}. "
        + $"{(isRemoval ? "Try" : "Commit")} again when it has finished.";

    public static string NotResponding(ImmutableArray<NodeId> nodes) =>
        $"{FormatNodesWithVerb(nodes, "is", "are")} not responding. Start {GetPronoun(nodes.Length)}, "
        + "or use 'replace' or 'forget' for a node that is permanently lost.";

    public static string PlanBlocksRemoval(NodeId self) =>
        $"Node {self} has staged changes. Commit or clear the plan first.";

    public static string CannotRemoveUnknown(NodeId node) =>
        $"Cannot remove node {node} because it is not a member of the cluster.";

    public static string CannotRemoveSelf(NodeId node) =>
        $"Node {node} cannot remove itself as a lost node because it is still running.";

    public static string CannotReplaceItself(NodeId node) =>
        $"Node {node} cannot replace itself. To keep the same ID, start it with an empty data folder and a seed node. "
        + "The other members will then rebuild its data.";

    public static string RespondedRecently(NodeId node) =>
        $"Node {node} responded recently, so it cannot be treated as lost. If it has just failed, wait 10 gossip "
        + "rounds (10 seconds by default) and try again. Otherwise, stop it first or stage it to leave.";

    public static string SuggestReplacement(string problem) => $"{problem} Use 'replace' to name a new node.";

    public static string NoLongerAwaited(NodeId node) =>
        $"Node {node} was already leaving, and the change no longer waits for it.";

    public static string AlreadyRemoved(NodeId node) =>
        $"Node {node} is no longer a member, and no membership change is waiting for it.";

    private static string Review(NodeId self) => $"Review the plan on node {self}, then commit or clear it.";
}
