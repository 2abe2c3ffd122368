using DynamoKv.Engine.Node.FailureDetection;

namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>An unfinished cluster task and the nodes that it is waiting for.</summary>
/// <param name="What">A description of the task, such as "hints" or "reaping".</param>
public sealed record PendingClusterTask(string What, ImmutableArray<NodeId> WaitingFor, Instant Since)
{
    /// <summary>The task name for a pending membership or quorum change.</summary>
    public const string MembershipChange = "a change of the members";

    public const string HintDelivery = "hints";

    public const string TombstoneReaping = "reaping";

    public static IReadOnlyList<PendingClusterTask> FromSnapshot(NodeSnapshot snapshot)
    {
        var all = new List<PendingClusterTask>();
        var membership = snapshot.Membership;
        if (!membership.WaitingFor.IsDefaultOrEmpty)
        {
            var startedAt = membership.Members.Where(member => member.Record.Phase is MemberPhase.Joining or MemberPhase.Leaving)
                .Select(member => member.Record.ChangedAt).Append(membership.Numbers is { IsChanging: true } numbers ? numbers.ChangedAt : Instant.Zero).Max();
            all.Add(new PendingClusterTask(MembershipChange, GetBlockingNodes(snapshot, membership.WaitingFor), startedAt));
        }

        all.AddRange(GetRecoveryTasks(snapshot));
        all.AddRange(snapshot.Handoff.Targets.Where(hints => !hints.IsReachable).Select(hints => new PendingClusterTask(HintDelivery, [hints.Target], hints.Oldest)));
        if (snapshot.Reaping is { } reaping)
        {
            all.Add(new PendingClusterTask(TombstoneReaping, reaping.Nodes, reaping.Since));
        }

        return all;
    }

    /// <summary>Returns the member's unfinished audit, replica rebuild and catch-up.</summary>
    public static IEnumerable<PendingClusterTask> GetRecoveryTasks(NodeSnapshot snapshot)
    {
        if (snapshot.Audit is { } audit)
        {
            yield return CreateTask("audit", audit.WaitingFor);
        }

        if (snapshot.AntiEntropy is { FilledFrom: [_, ..] sources })
        {
            yield return CreateTask("filling", sources);
        }

        if (StopBlocker.FromCatchUp(snapshot) is { } catchUp)
        {
            yield return CreateTask("catch-up", catchUp.WaitingFor);
        }

        PendingClusterTask CreateTask(string name, ImmutableArray<NodeId> peers) =>
            new($"the {name} of {snapshot.Self}", GetBlockingNodes(snapshot, peers), snapshot.StartedAt);
    }

    // If some nodes are unresponsive, report only those, because the other nodes are waiting for them too.
    private static ImmutableArray<NodeId> GetBlockingNodes(NodeSnapshot snapshot, ImmutableArray<NodeId> nodes) =>
        UnresponsivePeers.Find(snapshot).Intersect(nodes) is { IsEmpty: false } unresponsive
            ? [.. unresponsive]
            : nodes;
}
