namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>The fractions of the ring (0 to 1) that a node replicates now, and that a change adds to them.</summary>
/// <param name="Gained">Not reduced by the ranges that the node loses, which it keeps until the change ends.</param>
/// <param name="Stays">True if the node is a member after the change.</param>
internal sealed record ReplicaGain(NodeId Node, double Held, double Gained, bool Stays)
{
    /// <summary>Returns the gains of a plan together with those of any change in progress, sorted by node.</summary>
    public static ImmutableArray<ReplicaGain> Of(NodeSnapshot planner, MembershipPlan plan)
    {
        if (planner.Placement is not { } now)
        {
            return [];
        }

        var next = (planner.Membership with { Plan = plan }).StagedRing(RingFactory.With(now.Current.Options));
        return Of(now with { Next = next, NextQuorum = plan.Quorum ?? now.NextQuorum });
    }

    /// <summary>Returns the gains of every node in either ring, sorted by node.</summary>
    public static ImmutableArray<ReplicaGain> Of(Placement change)
    {
        var (current, next) = (change.Current, change.Next ?? change.Current);
        Dictionary<NodeId, double> held = [], gained = [];
        var ends = RangeMoves.GetRangeBoundaries(current, next);
        for (var i = 0; i < ends.Length; i++)
        {
            var share = (double)new RingRange(ends[i == 0 ? ^1 : i - 1], ends[i]).Length / RingPosition.Count;
            var before = current.PreferenceList(ends[i], change.Quorum.N);
            foreach (var node in before.Union(next.PreferenceList(ends[i], change.NextQuorum.N)))
            {
                var shares = before.Contains(node) ? held : gained;
                shares[node] = shares.GetValueOrDefault(node) + share;
            }
        }

        return
        [
            .. from node in current.Members.Concat(next.Members).Select(member => member.Id).Distinct().Order()
               select new ReplicaGain(
                   node, held.GetValueOrDefault(node), gained.GetValueOrDefault(node), next.HasMember(node)),
        ];
    }
}
