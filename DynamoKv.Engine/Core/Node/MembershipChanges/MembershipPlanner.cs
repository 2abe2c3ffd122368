using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.MembershipChanges;

/// <summary>Stages joins, leaves and quorum changes until an administrator commits them atomically.</summary>
/// <remarks>The plan is stored on this node's disk and is not gossiped.</remarks>
internal sealed class MembershipPlanner(
    NodeScope scope, LocalReplica local, DepartureGate departures, Func<MembershipView> view,
    Action<MembershipView> commit)
{
    private const string PlanStorageKey = "plan";
    private const string QuorumPlanStorageKey = "plan.quorum";

    private readonly SortedDictionary<NodeId, MemberRecord> _stagedRecords = [];
    private readonly PendingChangeRules _pendingChangeRules = new(scope, departures, view);
    private Quorum? _stagedQuorum;

    private bool IsEmpty => _stagedRecords.Count == 0 && _stagedQuorum is null;

    private int PlannedReplicationFactor => (_stagedQuorum ?? scope.Quorum).N;

    public void OnStarted()
    {
        foreach (var record in local.Store.ReadNote(PlanStorageKey) is { } stored ? MembershipFormat.Decode(stored) : [])
        {
            _stagedRecords[record.Id] = record;
        }

        _stagedQuorum = local.Store.ReadNote(QuorumPlanStorageKey) is { } quorumBytes ? QuorumFormat.Decode(quorumBytes).Current : null;
    }

    public void Handle(NodeCommand.OfMembership command)
    {
        try
        {
            scope.Outbox.Answer(Execute(command));
        }
        catch (StoreFullException full)
        {
            scope.Outbox.Answer(new CommandAnswer.Refused(command.Number, LoggedText.ForDisplay(full.Message)));
        }
    }

    /// <summary>Returns the staged changes and their effect, or null if nothing is staged.</summary>
    public MembershipPlan? BuildPlan()
    {
        if (IsEmpty)
        {
            return null;
        }

        var time = PreviewTimestamp;
        ImmutableArray<MemberRecord> staged = [.. _stagedRecords.Values.Select(record => record with { ChangedAt = time })];
        return view().Place(scope.RingCatalog, scope.Quorum) is { } now && ApplyStagedQuorum(view().With(staged), time).Place(scope.RingCatalog, scope.Quorum) is { Next: { } next } planned
            ? new MembershipPlan(
                staged,
                PlannedShare.Of(now.Current, now.Quorum.N, next, planned.NextQuorum.N),
                [.. RangeMoves.Of(planned with { Current = now.Current })
                    .Select(move => new PlannedMove(move.Source, move.Target, (double)move.Length / RingPosition.Count))])
            {
                Quorum = _stagedQuorum,
            }
            : null;
    }

    private CommandAnswer Execute(NodeCommand.OfMembership command) => command switch
    {
        NodeCommand.StageJoin or NodeCommand.StageLeave or NodeCommand.StageQuorum or NodeCommand.CommitPlan or NodeCommand.ForgetMember when IsNonMember =>
            new CommandAnswer.Refused(command.Number, $"Node {scope.Self} is not a member of the cluster. Send the command to a member."),
        NodeCommand.StageJoin join => Stage(join.Number, ValidateJoin(join), CreateJoinRecord(join), $"Node {join.Node} is staged to join"),
        NodeCommand.StageLeave leave => Stage(leave.Number, ValidateLeave(leave.Node), CreateLeaveRecord(leave.Node), $"Node {leave.Node} is staged to leave"),
        NodeCommand.StageQuorum quorum => Stage(quorum),
        NodeCommand.ShowPlan show => new CommandAnswer.PlanShown(
            show.Number, IsEmpty ? $"No changes are staged on node {scope.Self}." : FormatSummary(), BuildPlan()),
        NodeCommand.ClearPlan clear => Clear(clear),
        NodeCommand.CommitPlan commitCommand =>
            commitCommand.RefuseOtherPlan(scope.Self, BuildPlan()) ?? Commit(commitCommand.Number, lost: null),
        NodeCommand.ForgetMember lost => RemoveLostMember(lost),
        _ => throw new InvalidOperationException($"Node {scope.Self} cannot handle the command type {command.GetType().Name}."),
    };

    /// <summary>True if this node knows of a cluster but is not a member, so it cannot make changes.</summary>
    private bool IsNonMember => !view().Members.IsEmpty && view().Find(scope.Self) is null or { Record.Phase: MemberPhase.Removed };

    private CommandAnswer Stage(long number, string? problem, MemberRecord? record, string description)
    {
        if (problem is null && record is not null)
        {
            _stagedRecords[record.Id] = record;
            problem = MembershipRules.Problem(view(), [.. _stagedRecords.Values], scope.RingCatalog.Options, PlannedReplicationFactor);
            if (problem is not null)
            {
                _stagedRecords.Remove(record.Id);
                problem += record.Phase == MemberPhase.Leaving ? _pendingChangeRules.FormatUnresponsiveAdvice([record.Id]) : "";
            }
        }

        if (problem is not null || record is null)
        {
            return new CommandAnswer.Refused(number, problem ?? "There is nothing to change.");
        }

        SavePlan();
        scope.Outbox.Trace(new TraceEvent.ChangeStaged(record.Id, record.Phase == MemberPhase.Joining));
        return new CommandAnswer.PlanShown(number, $"{description}. Review the plan on node {scope.Self}, then commit or clear it.", BuildPlan());
    }

    private CommandAnswer Stage(NodeCommand.StageQuorum command)
    {
        var quorum = command.Quorum;
        var problem = view().Members.IsEmpty ? $"Node {scope.Self} does not belong to a cluster. Send the command to a cluster member."
            : quorum.Validate() ?? (quorum == scope.Quorum ? $"The cluster already uses {MembershipPlanFormatter.Format(quorum)}. There is nothing to change." : null);
        if (problem is not null)
        {
            return new CommandAnswer.Refused(command.Number, problem);
        }

        _stagedQuorum = quorum;
        SavePlan();
        return new CommandAnswer.PlanShown(
            command.Number,
            string.Join(
                ' ',
                [$"A change to {MembershipPlanFormatter.Format(quorum)} is staged. Review the plan on node {scope.Self}, then commit or clear it.",
                    .. MembershipPlanFormatter.GetQuorumWarnings(quorum, CountNextRingMembers())]),
            BuildPlan());
    }

    private CommandAnswer.Done Clear(NodeCommand.ClearPlan command)
    {
        ResetPlan(isCommitted: false);
        return new CommandAnswer.Done(command.Number, $"The plan on node {scope.Self} was cleared. No changes were applied.");
    }

    /// <summary>Removes a permanently lost member, even during another change, and may add a replacement.</summary>
    private CommandAnswer RemoveLostMember(NodeCommand.ForgetMember lost)
    {
        var replacement = lost.By is { } by && view().Find(by.Node)?.Record is not { Phase: not MemberPhase.Removed } ? by : null;
        var problem = IsEmpty ? _pendingChangeRules.ValidateLostMember(lost) ?? (replacement is null ? null : ValidateJoin(replacement))
            : $"Node {scope.Self} has staged changes. Commit or clear the plan first.";
        if (problem is not null)
        {
            return new CommandAnswer.Refused(lost.Number, problem);
        }

        MemberRecord?[] records = [CreateLeaveRecord(lost.Node), replacement is null ? null : CreateJoinRecord(replacement)];
        foreach (var record in records.OfType<MemberRecord>())
        {
            _stagedRecords[record.Id] = record;
        }

        if (IsEmpty)
        {
            var known = view().Find(lost.Node)!.Value.Record;
            departures.GiveUp([new(known.Id, known.Generation, GivenUpData.RowsAndHints)], view());
            return new CommandAnswer.Done(lost.Number, departures.UsesDecisions && known.Phase == MemberPhase.Leaving
                ? $"Node {lost.Node} was already leaving, and the change no longer waits for it."
                : $"Node {lost.Node} is no longer a member, and no membership change is waiting for it.");
        }

        try
        {
            return Commit(lost.Number, lost);
        }
        finally
        {
            _stagedRecords.Clear();
        }
    }

    /// <param name="lost">The command that staged the changes, or null if an operator has planned them.</param>
    private CommandAnswer Commit(long number, NodeCommand.ForgetMember? lost)
    {
        var isLost = lost is not null;
        var isAmending = view().IsChanging && !(_stagedQuorum is null && _pendingChangeRules.CancelsPendingJoins(_stagedRecords));
        var problem = IsEmpty ? $"No changes are staged on node {scope.Self}. Stage a join, a leave, or a change to N, R and W first."
            : isAmending && !(_stagedQuorum is null && _pendingChangeRules.CanAmendWith(_stagedRecords.Values, isLost)) ? _pendingChangeRules.FormatBlockedMessage(retryVerb: isLost ? "Try" : "Commit")
            : MembershipRules.Problem(view(), [.. _stagedRecords.Values], scope.RingCatalog.Options, isLost ? 1 : PlannedReplicationFactor) ?? ValidateQuorumChange();
        if (problem is not null)
        {
            var isLastMember = lost is { By: null } && departures.UsesDecisions && CountNextRingMembers() == 1;
            return new CommandAnswer.Refused(number, isLastMember ? $"{problem} Use 'replace' to name a new node." : problem);
        }

        var summary = FormatSummary();
        var records = _stagedRecords.Values.Select(record => record with { ChangedAt = GetNextTimestamp(record.Id) });
        var planned = ApplyStagedQuorum(
            view().With(isAmending ? _pendingChangeRules.GetAmendedRecords(records) : records),
            new Instant(Math.Max(scope.WallTime.Microseconds, (view().Numbers?.ChangedAt.Microseconds ?? 0) + 1)));
        departures.GiveUp(GetDecisions(lost), planned);
        ResetPlan(isCommitted: true);
        commit(planned);
        return new CommandAnswer.Done(
            number, $"{summary} Gossip will spread the change to all members, and key transfers will begin.");
    }

    // A 'replace' of a member that is already leaving stages only the join, so the decision names the member itself.
    private IEnumerable<GivenUpMember> GetDecisions(NodeCommand.ForgetMember? lost) => lost is not null
        ? [new(lost.Node, view().Find(lost.Node)!.Value.Record.Generation, GivenUpData.RowsAndHints)]
        : _stagedRecords.Values.Where(GivesUpHints).Select(record => new GivenUpMember(record.Id, record.Generation, GivenUpData.Hints));

    // The plan shows the operator which members are down. See "Removing an unreachable member" in guarantees.md.
    // A node that never finished joining was not a fallback node, so it has no hints that counted toward W.
    private bool GivesUpHints(MemberRecord staged) => staged.Phase == MemberPhase.Leaving
        && (scope.IsPresumedLost(staged.Id) || view().Find(staged.Id)?.Record.Phase == MemberPhase.Joining);

    private void ResetPlan(bool isCommitted)
    {
        scope.Outbox.Trace(new TraceEvent.PlanEmptied(isCommitted, GetStagedNodes(MemberPhase.Joining), GetStagedNodes(MemberPhase.Leaving)));
        _stagedRecords.Clear();
        _stagedQuorum = null;
        SavePlan();
    }

    private void SavePlan()
    {
        // Assigning a null array would store an empty record instead of deleting the plan.
        ReadOnlyMemory<byte>? stored = null;
        if (_stagedRecords.Count > 0)
        {
            stored = MembershipFormat.Encode(_stagedRecords.Values);
        }

        local.Store.WriteNote(PlanStorageKey, stored);
        ReadOnlyMemory<byte>? quorumBytes = null;
        if (_stagedQuorum is not null)
        {
            quorumBytes = QuorumFormat.Encode(QuorumRecord.Founded(_stagedQuorum));
        }

        local.Store.WriteNote(QuorumPlanStorageKey, quorumBytes);
    }

    private MembershipView ApplyStagedQuorum(MembershipView planned, Instant at) => _stagedQuorum is null
        ? planned
        : planned.With((planned.Numbers ?? QuorumRecord.Founded(scope.Quorum)).Changing(_stagedQuorum, at));

    // A quorum change waits for every member, so it would never complete if any member lacks support for it.
    private string? ValidateQuorumChange()
    {
        if (_stagedQuorum is null)
        {
            return null;
        }

        NodeId[] members = [.. view().Members.Where(member => member.Record.IsInNextRing).Select(member => member.Record.Id)];
        var unreachable = members.Where(member => !scope.IsReachable(member)).ToList();
        var unsupported = members.Where(member => view().Find(member) is { Pulse.KnowsNumbers: false }).ToList();
        return unreachable.Count > 0
            ? $"{MembershipPlanFormatter.FormatNodesWithVerb(unreachable, "is", "are")} unreachable, and changing N, R and W requires every member. "
                + $"Start {MembershipPlanFormatter.GetPronoun(unreachable.Count)} first, or stage {MembershipPlanFormatter.GetPronoun(unreachable.Count)} to leave."
            : unsupported.Count == 0 ? null
            : $"{MembershipPlanFormatter.FormatNodesWithVerb(unsupported, "has", "have")} not yet reported support for changing N, R and W. "
                + $"Try again in a moment, or upgrade {MembershipPlanFormatter.GetPronoun(unsupported.Count)} first.";
    }

    private string FormatSummary() => MembershipPlanFormatter.FormatSummary(GetStagedNodes(MemberPhase.Joining), GetStagedNodes(MemberPhase.Leaving), _stagedQuorum, CountNextRingMembers());

    private int CountNextRingMembers() => view().Members.Count(member => member.Record.IsInNextRing);

    private ImmutableArray<NodeId> GetStagedNodes(MemberPhase phase) => [.. _stagedRecords.Values.Where(record => record.Phase == phase).Select(record => record.Id)];

    // The test for a former member only reports a mistake early. Peers reject a second process with the same ID.
    private string? ValidateJoin(NodeCommand.StageJoin join) =>
        view().Members.IsEmpty ? $"Node {scope.Self} does not belong to a cluster. Send the command to a cluster member."
        : join.Tokens is < 1 or > RingMember.MaxTokens ? $"Node {join.Node} cannot join with {join.Tokens} tokens. Use 1 to {RingMember.MaxTokens}."
        : view().Find(join.Node) is not { Record: var known } ? null
        : known.Phase != MemberPhase.Removed
            ? $"Node {join.Node} is already a member (state: {MembershipPlanFormatter.Format(known.Phase)}). Choose a different node ID, or remove the existing member first."
        : known.Address != join.Address && known.Address.Length > 0 && !scope.IsPresumedLost(join.Node)
            ? $"Node {join.Node} cannot join from {join.Address} because a former member with that ID is still running at {known.Address}. "
                + "Stop the old node, or choose a different ID for the new one."
        : null;

    private MemberRecord CreateJoinRecord(NodeCommand.StageJoin join)
    {
        var known = view().Find(join.Node)?.Record;
        return new MemberRecord(
            join.Node, join.Address, join.Tokens, join.Rack, known is null ? 0 : known.Generation + 1, MemberPhase.Joining, GetNextTimestamp(join.Node),
            known?.Stays ?? []);
    }

    private string? ValidateLeave(NodeId node) => view().Find(node)?.Record.Phase switch
    {
        null => $"Node {node} cannot leave because it is not a member of the cluster.",
        MemberPhase.Joined or MemberPhase.Joining => null,
        MemberPhase.Leaving => $"Node {node} is already leaving the cluster.",
        _ => $"Node {node} has already been removed from the cluster.",
    };

    // Treat a node that is still joining as already joined, so that it can leave.
    private MemberRecord? CreateLeaveRecord(NodeId node) =>
        view().Find(node) is { Record: { Phase: MemberPhase.Joined or MemberPhase.Joining } known }
            ? known.Completed() with { Phase = MemberPhase.Leaving, ChangedAt = GetNextTimestamp(node) }
            : null;

    // Use a stable timestamp for previews, so that they all produce the same ring and it is built only once.
    private Instant PreviewTimestamp => new(1 + _stagedRecords.Values.Concat(view().Members.Select(member => member.Record)).Max(record => record.ChangedAt.Microseconds));

    // Returns a time later than the member's last change, even if the local clock is behind.
    private Instant GetNextTimestamp(NodeId node) => new(Math.Max(
        Math.Max(scope.WallTime.Microseconds, 1), (view().Find(node)?.Record.ChangedAt.Microseconds ?? 0) + 1));
}
