// Decides whom a pending membership change waits for, and why.
using DynamoKv.Engine.Node.Transfers;

namespace DynamoKv.Engine.Node.MembershipChanges;

/// <summary>Why a change waits for a member. If several reasons apply, the first one is reported.</summary>
internal enum WaitReason
{
    /// <summary>The member is silent, and the other replicas cannot supply some of its keys.</summary>
    HasUnsuppliedKeys,

    /// <summary>The member stays or joins, and has not confirmed the change.</summary>
    HasNotConfirmed,

    /// <summary>The member leaves, and has not handed off its keys and hints.</summary>
    HasNotHandedOff,
}

internal readonly record struct AwaitedMember(NodeId Node, WaitReason Reason);

/// <summary>The facts that decide whom a pending membership change waits for (docs/adr/0011).</summary>
/// <remarks>Silence alone never ends a wait. It only lets an operator's decision take effect.</remarks>
internal sealed record ChangeWait
{
    /// <summary>The members that have not reported that they are ready for the change.</summary>
    public required ImmutableArray<NodeId> Unready { get; init; }

    /// <summary>The members that do not respond.</summary>
    public required ImmutableArray<NodeId> Silent { get; init; }

    /// <summary>The members that an operator has removed with 'forget' or 'replace'.</summary>
    public required ImmutableArray<NodeId> Forgotten { get; init; }

    /// <summary>The leaving members whose hints are given up, which includes the forgotten ones.</summary>
    public required ImmutableArray<NodeId> HintsGivenUp { get; init; }

    /// <summary>The members that a rebuild or an audit waits for, if known. Both delay the transfers.</summary>
    public ImmutableArray<NodeId> NeededForRecovery { get; init; } = [];

    /// <summary>The owners that have not confirmed a leaving member's orphaned rows, if known.</summary>
    public ImmutableArray<NodeId> NeededForOrphans { get; init; } = [];

    /// <summary>False in the plain profile, in which a leaving member does not report that it is ready.</summary>
    public required bool AwaitsLeavingMembers { get; init; }

    /// <summary>Returns the awaited members, sorted by node ID. If there are none, the change may complete.</summary>
    /// <param name="plan">The transfers, or null to omit the members that only an awaited member waits for.</param>
    public ImmutableArray<AwaitedMember> FindAwaited(MembershipView view, TransferPlan? plan)
    {
        var records = view.Members.Select(member => member.Record).ToList();
        var staying = records.Where(record => record.IsInNextRing).Select(record => record.Id).ToList();
        var unconfirmed = staying.FindAll(Unready.Contains);
        var leaving = records.Where(IsAwaitedLeave).Select(record => record.Id).ToList();
        if (AwaitsLeavingMembers && staying.TrueForAll(Silent.Contains))
        {
            unconfirmed = staying; // Only a member that stays can complete the change.
        }

        // A leaving member that responds is itself waiting for its targets, so it is listed only after them.
        IEnumerable<AwaitedMember> awaited =
        [
            .. unconfirmed.Select(node => new AwaitedMember(node, WaitReason.HasNotConfirmed)),
            .. from node in NeededForOrphans.Intersect(staying).Intersect(Silent)
               select new AwaitedMember(node, WaitReason.HasNotConfirmed),
            .. from node in leaving
               where unconfirmed.Count == 0 || Silent.Contains(node)
               select new AwaitedMember(node, WaitReason.HasNotHandedOff),
            .. from node in NeededForRecovery.Intersect(Silent).Except(Forgotten)
               where unconfirmed.Count > 0
               select new AwaitedMember(node, WaitReason.HasUnsuppliedKeys),
            .. plan?.Moves.SelectMany(move => FindAwaitedBy(move, plan, leaving)) ?? [],
        ];
        return [.. awaited.OrderBy(one => one.Node).ThenBy(one => one.Reason).DistinctBy(one => one.Node)];
    }

    public bool Equals(ChangeWait? other) => other is not null && AwaitsLeavingMembers == other.AwaitsLeavingMembers
        && Unready.SequenceEqual(other.Unready) && Silent.SequenceEqual(other.Silent)
        && Forgotten.SequenceEqual(other.Forgotten) && HintsGivenUp.SequenceEqual(other.HintsGivenUp)
        && NeededForOrphans.SequenceEqual(other.NeededForOrphans)
        && NeededForRecovery.SequenceEqual(other.NeededForRecovery);

    public override int GetHashCode() => Unready.Length;

    private bool IsAwaitedLeave(MemberRecord record) =>
        AwaitsLeavingMembers && record.Phase == MemberPhase.Leaving && Unready.Contains(record.Id)
        && !(Silent.Contains(record.Id) && HintsGivenUp.Contains(record.Id));

    // Returns the silent members that one end of a transfer is waiting for.
    private IEnumerable<AwaitedMember> FindAwaitedBy(RangeMove move, TransferPlan plan, List<NodeId> leaving)
    {
        var (isSourceSilent, isTargetSilent) = (Silent.Contains(move.Source), Silent.Contains(move.Target));
        if (isSourceSilent && !isTargetSilent && Unready.Contains(move.Target))
        {
            // A member that responds will supply its rows.
            var missing = TransferSuppliers.FindMissing(plan, move, member => !Silent.Contains(member), MaySkip);
            return missing.Select(node => new AwaitedMember(node, WaitReason.HasUnsuppliedKeys));
        }

        var awaitsConfirmation = isTargetSilent && !isSourceSilent && leaving.Contains(move.Source);
        return awaitsConfirmation ? [new(move.Target, WaitReason.HasNotConfirmed)] : [];
    }

    private bool MaySkip(NodeId member) => Forgotten.Contains(member) && Silent.Contains(member);
}
