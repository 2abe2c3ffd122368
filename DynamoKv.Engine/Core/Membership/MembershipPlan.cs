// Types that preview a membership change, including ring ownership and data movement.
namespace DynamoKv.Engine.Membership;

/// <summary>Describes the effect that committing the staged membership changes would have.</summary>
/// <param name="Staged">
/// The member records that a commit would write, sorted by node. Together with the current membership, they determine
/// the next ring.
/// </param>
/// <param name="Shares">Each node's share of the ring before and after the change, sorted by node.</param>
/// <param name="Moves">The data transfers that the change requires.</param>
public sealed record MembershipPlan(
    ImmutableArray<MemberRecord> Staged, ImmutableArray<PlannedShare> Shares, ImmutableArray<PlannedMove> Moves)
{
    /// <summary>The cluster's N, R and W after the change, or null if they are unchanged.</summary>
    public Quorum? Quorum { get; init; }

    public ImmutableArray<NodeId> Joining => GetNodesInPhase(MemberPhase.Joining);

    public ImmutableArray<NodeId> Leaving => GetNodesInPhase(MemberPhase.Leaving);

    /// <summary>The member whose data 'forget' or 'replace' gives up, if the plan previews such a command.</summary>
    internal NodeId? Forgotten { get; init; }

    /// <summary>The leaving members whose data the commit may not give up, if the plan previews a commit.</summary>
    internal ImmutableArray<NodeId> WithoutConsent { get; init; } = [];

    /// <inheritdoc cref="MembershipPlanId"/>
    internal string Id => MembershipPlanId.Compute(this);

    internal int ChangeCount => Staged.Length + (Quorum is null ? 0 : 1);

    private ImmutableArray<NodeId> GetNodesInPhase(MemberPhase phase) => [.. Staged.Where(record => record.Phase == phase).Select(record => record.Id)];
}

/// <summary>The ring share (0 to 1) for which a node is the first replica, before and after a change.</summary>
public readonly record struct PlannedShare(NodeId Node, double Before, double After)
{
    /// <summary>The fraction of the ring (0 to 1) that the node replicates before the change.</summary>
    public double CopiesBefore { get; init; }

    /// <summary>The fraction of the ring (0 to 1) that the node replicates after the change.</summary>
    public double CopiesAfter { get; init; }

    /// <summary>Computes the owned and replicated shares of every node in either ring, sorted by node.</summary>
    /// <param name="count">The current replication factor.</param>
    /// <param name="nextCount">The replication factor of the next ring.</param>
    public static ImmutableArray<PlannedShare> Of(HashRing before, int count, HashRing after, int nextCount)
    {
        var (now, then) = (before.ReplicaShares(count), after.ReplicaShares(nextCount));
        return [.. Of(before, after).Select(share => share with
        {
            CopiesBefore = now.GetValueOrDefault(share.Node),
            CopiesAfter = then.GetValueOrDefault(share.Node),
        })];
    }

    /// <summary>Computes the fraction of the ring that each node owns before and after a change.</summary>
    public static ImmutableArray<PlannedShare> Of(HashRing before, HashRing after)
    {
        var shares = new SortedDictionary<NodeId, PlannedShare>();
        foreach (var (node, share) in before.Shares())
        {
            shares[node] = new PlannedShare(node, share, 0);
        }

        foreach (var (node, share) in after.Shares())
        {
            shares[node] = new PlannedShare(node, shares.TryGetValue(node, out var known) ? known.Before : 0, share);
        }

        return [.. shares.Values];
    }
}

/// <summary>A transfer that a membership plan requires, and the fraction of the ring (0 to 1) it moves.</summary>
public readonly record struct PlannedMove(NodeId From, NodeId To, double RingShare);
