using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.MembershipChanges;

/// <summary>Stages joins, leaves and quorum changes until an administrator commits them atomically.</summary>
/// <remarks>
/// A refused command changes nothing: each command changes a copy of the plan, validates it, stores it, and only then
/// uses it. Each Validate method returns the reason to refuse a command, or null if there is none.
/// </remarks>
internal sealed class MembershipPlanner(
    NodeScope scope, LocalReplica local, DepartureGate departures, Func<MembershipView> view,
    Action<MembershipView> commit)
{
    private readonly StagedChangeStore _store = new(scope, local.Store);
    private readonly PendingChangeRules _pendingChangeRules = new(scope, departures, view);

    private StagedChanges Staged => _store.Current;

    /// <summary>True if this node knows of a cluster but is not a member, so it cannot make changes.</summary>
    private bool IsNonMember =>
        !view().Members.IsEmpty && FindRecord(scope.Self) is null or { Phase: MemberPhase.Removed };

    private List<MemberState> NextRingMembers => [.. view().Members.Where(member => member.Record.IsInNextRing)];

    public void OnStarted() => _store.Load();

    public void Handle(NodeCommand.OfMembership command)
    {
        try
        {
            scope.Outbox.Answer(Execute(command));
        }
        catch (StoreFullException full)
        {
            scope.Outbox.Answer(Refuse(command, full.Message));
        }
    }

    /// <summary>Returns the staged changes and their effect, or null if nothing is staged.</summary>
    public MembershipPlan? BuildPlan() => BuildPlan(Staged, isRemoval: false);

    private MembershipPlan? BuildPlan(StagedChanges changes, bool isRemoval)
    {
        if (changes.IsEmpty || view().Place(scope.RingCatalog, scope.Quorum) is not { } now)
        {
            return null;
        }

        var time = GetPreviewTimestamp(changes);
        var planned = PreviewCommit(changes, isRemoval, time);
        if (planned.Place(scope.RingCatalog, scope.Quorum) is not { } placement
            || (planned.IsChanging && placement.Next is null))
        {
            return null;
        }

        var records = _pendingChangeRules.CorrectsAddresses(changes)
            ? changes.Records.Values
            : changes.Records.Values.Select(record => record with { ChangedAt = time });
        var next = placement.Next ?? placement.Current;
        var shares = PlannedShare.Of(now.Current, now.Quorum.N, next, placement.NextQuorum.N);
        var moves = RangeMoves.Of(placement)
            .Select(move => new PlannedMove(move.Source, move.Target, (double)move.Length / RingPosition.Count));
        return new MembershipPlan([.. records], shares, [.. moves]) { Quorum = changes.Quorum };
    }

    /// <summary>Returns the view from which the nodes will derive their transfers after the commit.</summary>
    /// <remarks>
    /// Its current ring can differ from today's. Canceling a join swaps the two rings, and a plan that the change in
    /// progress blocks starts from the result of that change.
    /// </remarks>
    private MembershipView PreviewCommit(StagedChanges changes, bool isRemoval, Instant time)
    {
        var before = IsBlocked(changes, isRemoval) ? view().Completed() : view();
        return before.Merge(Apply(changes, before, _ => time));
    }

    private CommandAnswer Execute(NodeCommand.OfMembership command) => command switch
    {
        NodeCommand.ShowPlan { Removal: null } => Show(command),
        NodeCommand.ClearPlan => Clear(command),
        _ when IsNonMember => Refuse(command, PlannerMessages.NotAMember(scope.Self)),
        NodeCommand.ShowPlan { Removal: { } lost } => PreviewRemoval(command, lost),
        NodeCommand.StageJoin join => StageJoin(join),
        NodeCommand.StageLeave leave => StageLeave(leave),
        NodeCommand.StageQuorum quorum => StageQuorum(quorum),
        NodeCommand.CommitPlan plan => CommitPlan(plan),
        NodeCommand.ForgetMember lost => RemoveLostMember(lost),
    };

    private CommandAnswer.PlanShown Show(NodeCommand command) =>
        new(command.Number, Staged.IsEmpty ? PlannerMessages.NothingStaged(scope.Self) : Format(Staged), BuildPlan());

    private CommandAnswer.Done Clear(NodeCommand command)
    {
        _store.Clear(new(IsCommitted: false, Staged.Joining, Staged.Leaving), followsOtherWrite: false);
        return new(command.Number, PlannerMessages.Cleared(scope.Self));
    }

    private CommandAnswer StageJoin(NodeCommand.StageJoin join)
    {
        if (_pendingChangeRules.FindMisaddressedJoin(join.Node, join.Address) is { } joining)
        {
            return (join.Tokens, join.Rack) == (joining.Tokens, joining.Rack)
                ? Stage(join, joining with { Address = join.Address })
                : Refuse(join, PlannerMessages.OnlyAddressCanChange(joining));
        }

        return ValidateJoin(join) is { } problem ? Refuse(join, problem) : Stage(join, CreateJoinRecord(join));
    }

    private CommandAnswer StageLeave(NodeCommand.StageLeave leave)
    {
        var known = FindRecord(leave.Node);
        if (known is not { IsInNextRing: true })
        {
            return Refuse(leave, PlannerMessages.CannotLeave(leave.Node, known?.Phase));
        }

        return Stage(leave, CreateLeaveRecord(known));
    }

    private CommandAnswer Stage(NodeCommand command, MemberRecord record)
    {
        var isJoin = record.Phase == MemberPhase.Joining;
        var changes = Staged.With(record);
        if (ValidateNextRing(changes, isRemoval: false) is { } problem)
        {
            var advice = isJoin ? "" : _pendingChangeRules.FormatUnresponsiveAdvice([record.Id]);
            return Refuse(command, problem + advice);
        }

        _store.Replace(changes);
        scope.Outbox.Trace(new TraceEvent.ChangeStaged(record.Id, isJoin));
        return new CommandAnswer.PlanShown(command.Number, PlannerMessages.Staged(record, scope.Self), BuildPlan());
    }

    private CommandAnswer StageQuorum(NodeCommand.StageQuorum command)
    {
        if (view().Members.IsEmpty)
        {
            return Refuse(command, PlannerMessages.NoCluster(scope.Self));
        }

        if (command.Quorum.Validate() is { } problem)
        {
            return Refuse(command, problem);
        }

        if (command.Quorum == scope.Quorum)
        {
            return Refuse(command, PlannerMessages.SameQuorum(command.Quorum));
        }

        _store.Replace(Staged with { Quorum = command.Quorum });
        var message = PlannerMessages.Staged(command.Quorum, scope.Self, NextRingMembers.Count);
        return new CommandAnswer.PlanShown(command.Number, message, BuildPlan());
    }

    private CommandAnswer CommitPlan(NodeCommand.CommitPlan command)
    {
        if (command.RefuseOtherPlan(scope.Self, BuildPlan()) is { } refusal)
        {
            return refusal;
        }

        _store.TraceRefusedCommit(changes => ValidateCommit(changes, isRemoval: false) is null);
        if (Staged.IsEmpty)
        {
            return Refuse(command, PlannerMessages.NothingToCommit(scope.Self));
        }

        if (command.Consent?.Members.RemoveRange(Staged.Leaving) is [var staying, ..])
        {
            return Refuse(command, PlannerMessages.CannotGiveUp(staying));
        }

        if (ValidateCommit(Staged, isRemoval: false) is { } problem)
        {
            return Refuse(command, problem);
        }

        var givenUp = Staged.Leaving.RemoveAll(node => !GivesUp(node, command));
        var awaited = Staged.Leaving.RemoveRange(givenUp).RemoveAll(node => !scope.IsPresumedLost(node));
        var message = Commit(Staged, givenUp, GivenUpData.Hints);
        var waits = !awaited.IsEmpty && departures.AwaitsLeavingMembers;
        return new CommandAnswer.Done(command.Number, waits ? PlannerMessages.NotGivenUp(message, awaited) : message);
    }

    private bool GivesUp(NodeId leaving, NodeCommand.CommitPlan command) => GivenUpMembers.IsGivenUpByCommit(
        FindRecord(leaving), scope.IsPresumedLost(leaving), command.MayGiveUp(leaving));

    /// <summary>Removes a permanently lost member, even during another change, and may add a replacement.</summary>
    private CommandAnswer RemoveLostMember(NodeCommand.ForgetMember lost)
    {
        if (ValidateRemoval(lost) is { } problem)
        {
            return Refuse(lost, problem);
        }

        // A 'replace' of a member that is already leaving stages only the join, so the decision names the member.
        var changes = GetRemovalChanges(lost);
        return changes.IsEmpty
            ? StopWaitingFor(FindRecord(lost.Node)!, lost)
            : new CommandAnswer.Done(lost.Number, Commit(changes, [lost.Node], GivenUpData.RowsAndHints));
    }

    private CommandAnswer PreviewRemoval(NodeCommand command, NodeCommand.ForgetMember lost)
    {
        if (ValidateRemoval(lost) is { } problem)
        {
            return Refuse(command, problem);
        }

        var changes = GetRemovalChanges(lost);
        var plan = BuildPlan(changes, isRemoval: true) ?? new([], [], []);
        return new CommandAnswer.PlanShown(command.Number, Format(changes), plan with { Forgotten = lost.Node });
    }

    private string? ValidateRemoval(NodeCommand.ForgetMember lost)
    {
        if (!Staged.IsEmpty)
        {
            return PlannerMessages.PlanBlocksRemoval(scope.Self);
        }

        var problem = _pendingChangeRules.ValidateLostMember(lost)
            ?? (FindNewReplacement(lost) is { } join ? ValidateJoin(join) : null);
        if (problem is not null || GetRemovalChanges(lost) is not { IsEmpty: false } changes)
        {
            return problem;
        }

        var isLastMember = lost.By is null && departures.UsesDecisions && NextRingMembers.Count == 1;
        problem = ValidateCommit(changes, isRemoval: true);
        return problem is not null && isLastMember ? PlannerMessages.SuggestReplacement(problem) : problem;
    }

    private StagedChanges GetRemovalChanges(NodeCommand.ForgetMember lost)
    {
        var changes = FindNewReplacement(lost) is { } join
            ? StagedChanges.None.With(CreateJoinRecord(join))
            : StagedChanges.None;
        return FindRecord(lost.Node) is { IsInNextRing: true } known ? changes.With(CreateLeaveRecord(known)) : changes;
    }

    private NodeCommand.StageJoin? FindNewReplacement(NodeCommand.ForgetMember lost) =>
        lost.By is { } join && FindRecord(join.Node) is null or { Phase: MemberPhase.Removed } ? join : null;

    private CommandAnswer.Done StopWaitingFor(MemberRecord member, NodeCommand command)
    {
        departures.GiveUp([new(member.Id, member.Generation, GivenUpData.RowsAndHints)], view());
        var wasAwaited = departures.UsesDecisions && member.Phase == MemberPhase.Leaving;
        return new(
            command.Number,
            wasAwaited ? PlannerMessages.NoLongerAwaited(member.Id) : PlannerMessages.AlreadyRemoved(member.Id));
    }

    /// <summary>Applies changes, which must be valid, and returns the message for the operator.</summary>
    private string Commit(StagedChanges changes, ImmutableArray<NodeId> givenUp, GivenUpData data)
    {
        var message = PlannerMessages.Committed(Format(changes));
        var planned = Apply(changes, view(), GetTimeAfter);
        var earlierDecisions = departures.GivenUp;
        departures.GiveUp(
            givenUp.Select(node => new GivenUpMember(node, GetGeneration(changes, node), data)), planned);
        _store.Clear(
            new(IsCommitted: true, changes.Joining, changes.Leaving),
            followsOtherWrite: departures.GivenUp != earlierDecisions);
        commit(planned);
        return message;
    }

    /// <summary>Returns the view that a commit spreads. Previews use it too, so they cannot disagree.</summary>
    /// <param name="getTime">Returns the timestamp of a record, given the time of its last change.</param>
    private MembershipView Apply(StagedChanges changes, MembershipView before, Func<Instant?, Instant> getTime)
    {
        if (_pendingChangeRules.CorrectsAddresses(changes))
        {
            return before.With(_pendingChangeRules.GetCorrectedRecords(changes));
        }

        var records = changes.Records.Values
            .Select(record => record with { ChangedAt = getTime(FindRecord(record.Id)?.ChangedAt) });
        var isAmendment = before.IsChanging && IsAmending(changes);
        var planned = before.With(isAmendment ? _pendingChangeRules.GetAmendedRecords(records) : records);
        var numbers = before.Numbers ?? QuorumRecord.Founded(scope.Quorum);
        return changes.Quorum is { } quorum
            ? planned.With(numbers.Changing(quorum, getTime(before.Numbers?.ChangedAt)))
            : planned;
    }

    /// <summary>Returns true if a commit would alter the change in progress, and not start or cancel one.</summary>
    private bool IsAmending(StagedChanges changes) =>
        view().IsChanging && !_pendingChangeRules.CancelsPendingJoins(changes);

    private bool IsBlocked(StagedChanges changes, bool isRemoval) =>
        IsAmending(changes) && !_pendingChangeRules.CanAmendWith(changes, isRemoval);

    private string? ValidateCommit(StagedChanges changes, bool isRemoval) => IsBlocked(changes, isRemoval)
        ? _pendingChangeRules.FormatBlockedMessage(isRemoval)
        : ValidateNextRing(changes, isRemoval) ?? ValidateQuorumChange(changes);

    /// <param name="isRemoval">True for 'forget' and 'replace', after which fewer than N members may remain.</param>
    private string? ValidateNextRing(StagedChanges changes, bool isRemoval)
    {
        var replicas = isRemoval ? 1 : (changes.Quorum ?? scope.Quorum).N;
        return MembershipRules.Problem(view(), [.. changes.Records.Values], scope.RingCatalog.Options, replicas);
    }

    // A quorum change waits for every member, so each one must be known to be running.
    private string? ValidateQuorumChange(StagedChanges changes)
    {
        if (changes.Quorum is null)
        {
            return null;
        }

        if (FindMembers(member => !scope.IsReachable(member.Record.Id)) is [_, ..] unreachable)
        {
            return PlannerMessages.QuorumChangeNeeds(unreachable);
        }

        if (FindMembers(member => member.Pulse.Life == 0) is [_, ..] unheard)
        {
            return PlannerMessages.QuorumChangeAwaitsHeartbeat(unheard);
        }

        return null;

        List<NodeId> FindMembers(Predicate<MemberState> matches) =>
            NextRingMembers.FindAll(matches).ConvertAll(member => member.Record.Id);
    }

    private string? ValidateJoin(NodeCommand.StageJoin join)
    {
        if (view().Members.IsEmpty)
        {
            return PlannerMessages.NoCluster(scope.Self);
        }

        if (join.Tokens is < 1 or > RingMember.MaxTokens)
        {
            return PlannerMessages.InvalidTokenCount(join);
        }

        if (FindRecord(join.Node) is not { } known)
        {
            return null;
        }

        if (known.Phase != MemberPhase.Removed)
        {
            return PlannerMessages.AlreadyAMember(known);
        }

        // This test only reports a mistake early. Peers reject a second process with the same ID.
        if (known.Address != join.Address && known.Address.Length > 0 && !scope.IsPresumedLost(join.Node))
        {
            return PlannerMessages.FormerMemberIsRunning(join, known);
        }

        return null;
    }

    private MemberRecord CreateJoinRecord(NodeCommand.StageJoin join)
    {
        var known = FindRecord(join.Node);
        return new MemberRecord(
            join.Node, join.Address, join.Tokens, join.Rack, known is null ? 0 : known.Generation + 1,
            MemberPhase.Joining, GetNextTimestamp(join.Node), known?.Stays ?? []);
    }

    // Treat a node that is still joining as already joined, so that it can leave.
    private MemberRecord CreateLeaveRecord(MemberRecord known) =>
        known.Completed() with { Phase = MemberPhase.Leaving, ChangedAt = GetNextTimestamp(known.Id) };

    private string Format(StagedChanges changes) =>
        MembershipPlanFormatter.FormatSummary(changes.Joining, changes.Leaving, changes.Quorum, NextRingMembers.Count);

    private MemberRecord? FindRecord(NodeId node) => view().Find(node)?.Record;

    private int GetGeneration(StagedChanges changes, NodeId node) =>
        (changes.Records.GetValueOrDefault(node) ?? FindRecord(node)!).Generation;

    // Use a stable timestamp for previews, so that they all produce the same ring and it is built only once.
    private Instant GetPreviewTimestamp(StagedChanges changes)
    {
        var records = changes.Records.Values.Concat(view().Members.Select(member => member.Record));
        return new(1 + records.Max(record => record.ChangedAt.Microseconds));
    }

    private Instant GetNextTimestamp(NodeId node) => GetTimeAfter(FindRecord(node)?.ChangedAt);

    // Returns a time later than the last change, even if the local clock is behind.
    private Instant GetTimeAfter(Instant? lastChange) =>
        new(Math.Max(scope.WallTime.Microseconds, (lastChange?.Microseconds ?? 0) + 1));

    private static CommandAnswer.Refused Refuse(NodeCommand command, string reason) => new(command.Number, reason);
}
