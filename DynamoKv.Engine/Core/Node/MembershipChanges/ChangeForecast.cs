using DynamoKv.Engine.Node.Coordination;
using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Engine.Node.MembershipChanges;

/// <summary>What a membership change means for data and requests while some members are down.</summary>
/// <remarks>The forecast applies the coordinator's own rules to every range, with the default quorums.</remarks>
internal sealed record ChangeForecast
{
    /// <summary>The members of either ring that are down.</summary>
    public required ImmutableArray<NodeId> Down { get; init; }

    /// <summary>The members that are down and stay in the cluster, so the change cannot finish without them.</summary>
    public required ImmutableArray<NodeId> Awaited { get; init; }

    /// <summary>The members that are down and that this change removes, together with their hints.</summary>
    public required ImmutableArray<NodeId> GivenUp { get; init; }

    /// <summary>The number of running replicas of the worst-affected key.</summary>
    public required int MinReplicas { get; init; }

    public required bool ReadsFail { get; init; }

    public required bool WritesFail { get; init; }

    /// <param name="known">The membership on the node that receives the command.</param>
    /// <param name="change">The records that the command writes, and its new quorum, if any.</param>
    public static ChangeForecast Create(
        MembershipSnapshot known, MembershipPlan change, RingCatalogue rings, NodeOptions options,
        ProtocolProfile profile, IReadOnlySet<NodeId> down)
    {
        var placement = Apply(change, known, options.Quorum).Place(rings, options.Quorum)!;
        var (current, next) = (placement.Current, placement.Next ?? placement.Current);
        var rules = options.IsSloppy(RequestOptions.None) ? new FallbackRules(current, profile, IsUp) : null;
        var (quorum, nextQuorum) = ReplicaSelector.GetQuorums(RequestOptions.None, placement);
        var ranges = RangeMoves.GetRangeBoundaries(current, next).Select(SelectReplicas).ToList();
        var minReplicas = ranges.Min(replicas => replicas.Primaries.Count(IsUp));
        return new()
        {
            Down = [.. down.Where(placement.HasMember).Order()],
            Awaited = [.. down.Where(next.HasMember).Order()],
            GivenUp = [.. change.Leaving.Where(down.Contains).Where(current.HasMember)],
            MinReplicas = minReplicas,
            ReadsFail = minReplicas == 0 || Fails(quorum.R, nextQuorum.R, quorum.PrimariesRead),
            WritesFail = Fails(quorum.W, nextQuorum.W, quorum.PrimariesWrite),
        };

        bool IsUp(NodeId node) => !down.Contains(node);

        AskedReplicas SelectReplicas(RingPosition position)
        {
            var primaries = ReplicaSelector.SelectCurrentAndNextReplicas(placement.GroupOf(position));
            return rules?.ReplaceUnreachable(primaries, position) ?? primaries;
        }

        bool Fails(int needed, int neededNext, int primariesNeeded) => ranges.Exists(replicas =>
            !new Tally(replicas, needed, neededNext, primariesNeeded)
                .CanBeReachedWith(NodeBitmask.GetMask(replicas.Nodes, replicas.Nodes.RemoveAll(down.Contains))));
    }

    /// <summary>Returns the change that 'forget' or 'replace' makes.</summary>
    public static MembershipPlan PlanRemoval(MembershipSnapshot known, NodeCommand.ForgetMember command)
    {
        var records = known.Members.Select(member => member.Record).ToList();
        var time = new Instant(records.Max(record => record.ChangedAt.Microseconds) + 1);
        List<MemberRecord> staged = [];
        if (records.Find(record => record.Id == command.Node) is { Phase: not MemberPhase.Removed } lost)
        {
            var phase = lost.Phase == MemberPhase.Joining ? MemberPhase.Removed : MemberPhase.Leaving;
            staged.Add(lost.Phase == phase ? lost : lost with { Phase = phase, ChangedAt = time });
        }

        if (command.By is { } join && !known.Present.Any(member => member.Record.Id == join.Node))
        {
            var stays = records.Find(record => record.Id == join.Node)?.Stays ?? [];
            staged.Add(new(join.Node, join.Address, join.Tokens, join.Rack, 0, MemberPhase.Joining, time, stays));
        }

        return new([.. staged], [], []);
    }

    /// <summary>Returns sentences about the members that are down, or none if every member is up.</summary>
    public IEnumerable<string> Describe()
    {
        if (Down.IsEmpty)
        {
            yield break;
        }

        yield return $"{MembershipPlanFormatter.FormatNodesWithVerb(Down, "is", "are")} down.";
        yield return (ReadsFail, WritesFail) switch
        {
            (false, false) => "Reads and writes will continue during the change.",
            (true, false) => "Reads of some or all keys will fail during the change.",
            (false, true) => "Writes of some or all keys will fail during the change.",
            (true, true) => "Reads and writes of some or all keys will fail during the change.",
        };
        if (!GivenUp.IsEmpty)
        {
            yield return $"Removing {string.Join(", ", GivenUp)} gives up the rows and hints that are stored there, "
                + "and any write that has no other copy.";
        }

        yield return MinReplicas == 0
            ? "Some keys have no replica on a running member."
            : $"Every key still has at least {CountedNoun.Format(MinReplicas, "replica")} on running members.";
        yield return Awaited.IsEmpty
            ? "Every member that stays is up, so the change can finish."
            : $"The change will wait for {string.Join(", ", Awaited)}. "
                + $"Start {MembershipPlanFormatter.GetPronoun(Awaited.Length)}, "
                + "or use 'replace' or 'forget' for a node that is permanently lost.";
    }

    private static MembershipView Apply(MembershipPlan change, MembershipSnapshot known, Quorum defaultQuorum)
    {
        var numbers = known.Numbers ?? QuorumRecord.Founded(defaultQuorum);
        return MembershipView.Of(known.Members.Select(member => member.Record)).With(change.Staged)
            .With(change.Quorum is { } quorum ? numbers.Changing(quorum, Instant.Zero) : numbers);
    }
}
