using DynamoKv.Engine.Node.Availability;
using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Engine.Node.Transfers;

namespace DynamoKv.Engine.Node.MembershipChanges;

/// <summary>What a membership change means for data and requests while some members are down.</summary>
internal sealed record ChangeForecast
{
    /// <summary>The members of either ring that are down.</summary>
    public required ImmutableArray<NodeId> Down { get; init; }

    /// <summary>The members that are down, and without which the change cannot finish.</summary>
    public required ImmutableArray<AwaitedMember> Awaited { get; init; }

    /// <summary>The records of the awaited members, which have the addresses in use.</summary>
    public ImmutableArray<MemberRecord> AwaitedRecords { get; init; } = [];

    /// <summary>The member whose rows and hints the command gives up, if any.</summary>
    public required NodeId? Forgotten { get; init; }

    /// <summary>The silent members whose hints the commit of the plan gives up.</summary>
    public required ImmutableArray<NodeId> HintsGivenUp { get; init; }

    /// <summary>The number of running replicas of the worst-affected key.</summary>
    public required int MinReplicas { get; init; }

    /// <summary>The keys that can be read and written while the change is in progress.</summary>
    public required RingAvailability Keys { get; init; }

    /// <param name="known">The membership on the node that receives the command.</param>
    /// <param name="change">The records that the command writes, and its new quorum, if any.</param>
    /// <param name="limits">The limits of the running members, if any are known.</param>
    public static ChangeForecast Create(
        MembershipSnapshot known, MembershipPlan change, RingFactory rings, NodeOptions options,
        ProtocolProfile profile, IReadOnlySet<NodeId> down, IReadOnlyDictionary<NodeId, NodeLimits>? limits = null)
    {
        var view = Apply(change, known, options.Quorum);
        var placement = view.Place(rings, options.Quorum)!;
        var wait = PredictWait(known, change, down);
        var running = view.Members.Select(member => member.Record.Id).Where(IsUp)
            .ToDictionary(node => node, node => limits?.GetValueOrDefault(node) ?? NodeLimits.None);
        var requests = new RequestForecast(placement, options, profile, running);
        var awaited = wait.FindAwaited(view, TransferPlan.FromPlacement(default, placement))
            .RemoveAll(one => IsUp(one.Node));
        return new()
        {
            Down = [.. down.Where(placement.HasMember).Order()],
            Awaited = awaited,
            AwaitedRecords = [.. awaited.Select(one => view.Find(one.Node)?.Record).OfType<MemberRecord>()],
            Forgotten = change.Forgotten,
            HintsGivenUp = [.. change.Leaving.Where(node => !IsUp(node) && wait.HintsGivenUp.Contains(node))],
            MinReplicas = requests.CountMinReplicas(),
            Keys = requests.ForEveryKey(),
        };

        bool IsUp(NodeId node) => !down.Contains(node);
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

        return new([.. staged], [], []) { Forgotten = command.Node };
    }

    /// <summary>Returns lines about the members that are down, or none if every member is up.</summary>
    /// <remarks>If the operator has to act, the last line is the next step.</remarks>
    public IEnumerable<string> Describe()
    {
        if (Down.IsEmpty)
        {
            return [];
        }

        var requests = (Keys.Reads.HasFailures, Keys.Writes.HasFailures) switch
        {
            _ when Keys.ServesEveryKey => "Reads and writes will continue during the change.",
            (true, true) => "Reads and writes of some or all keys will fail during the change.",
            _ => $"{DescribeRequests("Reads", Keys.Reads)} {DescribeRequests("Writes", Keys.Writes)}",
        };
        var replicas = MinReplicas == 0
            ? "Some keys have no replica on a running member."
            : $"Every key still has at least {CountedNoun.Format(MinReplicas, "replica")} on running members.";
        return
        [
            $"{MembershipPlanFormatter.FormatNodesWithVerb(Down, "is", "are")} down. {requests} {replicas}",
            .. DescribeLoss(),
            .. Awaited.IsEmpty
                ? ["No member that is down is needed, so the change can finish."]
                : MembershipPlanFormatter.DescribeWait(this, "will wait"),
        ];
    }

    private string DescribeRequests(string kind, RingOutlook outlook) => outlook.Coverage switch
    {
        KeyCoverage.All => $"{kind} will continue during the change.",
        KeyCoverage.Unknown => $"{kind} may fail, because {AvailabilityText.DescribeCause(outlook.Cause, Keys)}.",
        _ => $"{kind} of some or all keys will fail during the change.",
    };

    private IEnumerable<string> DescribeLoss() => (Forgotten, HintsGivenUp) switch
    {
        ({ } lost, _) =>
        [
            $"Removing {lost} gives up the rows and hints that are stored there, and any write that has no other copy.",
        ],
        (_, [_, ..]) =>
        [
            $"Removing {string.Join(", ", HintsGivenUp)} gives up the hints that are stored there, and the rows that "
            + "no other replica has. These may be the only copies of acknowledged writes.",
        ],
        _ => [],
    };

    // Applies the decisions that MembershipPlanner would store. After any new record, no member is ready.
    private static ChangeWait PredictWait(MembershipSnapshot known, MembershipPlan change, IReadOnlySet<NodeId> down)
    {
        var present = known.Present.Select(member => member.Record).ToList();
        var wait = known.Wait ?? new()
        {
            Unready = known.WaitingFor,
            Silent = [.. down],
            Forgotten = [],
            HintsGivenUp = [],
            AwaitsLeavingMembers = true,
        };
        var isNewView = change.Quorum is not null || !change.Staged.All(present.Contains);
        NodeId[] forgotten = change.Forgotten is { } lost ? [lost] : [];
        var withoutHints = change.Leaving.Where(node => GivenUpMembers.IsGivenUpByCommit(
            present.Find(record => record.Id == node),
            isSilent: wait.Silent.Contains(node),
            hasConsent: !change.WithoutConsent.Contains(node)));
        return wait with
        {
            Unready = isNewView ? [.. present.Concat(change.Staged).Select(record => record.Id)] : wait.Unready,
            Silent = [.. down],
            Forgotten = [.. wait.Forgotten, .. forgotten],
            HintsGivenUp = [.. wait.HintsGivenUp, .. forgotten, .. withoutHints],
        };
    }

    private static MembershipView Apply(MembershipPlan change, MembershipSnapshot known, Quorum defaultQuorum)
    {
        var numbers = known.Numbers ?? QuorumRecord.Founded(defaultQuorum);
        return MembershipView.Of(known.Members.Select(member => member.Record)).With(change.Staged)
            .With(change.Quorum is { } quorum ? numbers.Changing(quorum, Instant.Zero) : numbers);
    }
}
