using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.MembershipChanges;

/// <summary>Stages joins, leaves and quorum changes until an administrator commits them atomically.</summary>
/// <remarks>Each Validate method returns the reason to refuse a command, or null if there is none.</remarks>
internal sealed class MembershipPlanner(
    NodeScope scope, LocalReplica local, DepartureGate departures, Func<MembershipView> view,
    Action<MembershipView> commit)
{
    private readonly StagedChanges _staged = new(local.Store);
    private readonly PendingChangeRules _pendingChangeRules = new(scope, departures, view);

    private int PlannedReplicationFactor => (_staged.Quorum ?? scope.Quorum).N;

    /// <summary>True if this node knows of a cluster but is not a member, so it cannot make changes.</summary>
    private bool IsNonMember =>
        !view().Members.IsEmpty && FindRecord(scope.Self) is null or { Phase: MemberPhase.Removed };

    /// <summary>True if a commit would alter the change in progress, instead of starting or canceling one.</summary>
    private bool IsAmending => view().IsChanging && !_pendingChangeRules.CancelsPendingJoins(_staged);

    private List<MemberState> NextRingMembers => [.. view().Members.Where(member => member.Record.IsInNextRing)];

    public void OnStarted() => _staged.Load();

    public void Handle(NodeCommand.OfMembership command)
    {
        try
        {
            scope.Outbox.Answer(Execute(command));
        }
        catch (StoreFullException full)
        {
            scope.Outbox.Answer(Refuse(command, LoggedText.ForDisplay(full.Message)));
        }
    }

    /// <summary>Returns the staged changes and their effect, or null if nothing is staged.</summary>
    public MembershipPlan? BuildPlan()
    {
        if (_staged.IsEmpty || view().Place(scope.RingCatalog, scope.Quorum) is not { } now)
        {
            return null;
        }

        var time = GetPreviewTimestamp();
        var records = _staged.Records.Values.Select(record => record with { ChangedAt = time }).ToImmutableArray();
        var planned = ApplyStagedQuorum(view().With(records), time).Place(scope.RingCatalog, scope.Quorum);
        if (planned?.Next is not { } next)
        {
            return null;
        }

        var shares = PlannedShare.Of(now.Current, now.Quorum.N, next, planned.NextQuorum.N);
        var moves = RangeMoves.Of(planned with { Current = now.Current })
            .Select(move => new PlannedMove(move.Source, move.Target, (double)move.Length / RingPosition.Count));
        return new MembershipPlan(records, shares, [.. moves]) { Quorum = _staged.Quorum, ChecksConsent = true };
    }

    private CommandAnswer Execute(NodeCommand.OfMembership command) => command switch
    {
        NodeCommand.ShowPlan => Show(command),
        NodeCommand.ClearPlan => Clear(command),
        _ when IsNonMember => Refuse(command, PlannerMessages.NotAMember(scope.Self)),
        NodeCommand.StageJoin join => StageJoin(join),
        NodeCommand.StageLeave leave => StageLeave(leave),
        NodeCommand.StageQuorum quorum => StageQuorum(quorum),
        NodeCommand.CommitPlan plan => CommitPlan(plan),
        NodeCommand.ForgetMember lost => RemoveLostMember(lost),
        _ => throw new InvalidOperationException(
            $"Node {scope.Self} cannot handle the command type {command.GetType().Name}."),
    };

    private CommandAnswer.PlanShown Show(NodeCommand command) =>
        new(command.Number, _staged.IsEmpty ? PlannerMessages.NothingStaged(scope.Self) : FormatSummary(), BuildPlan());

    private CommandAnswer.Done Clear(NodeCommand command)
    {
        ResetPlan(isCommitted: false);
        return new(command.Number, PlannerMessages.Cleared(scope.Self));
    }

    private CommandAnswer StageJoin(NodeCommand.StageJoin join) =>
        ValidateJoin(join) is { } problem ? Refuse(join, problem) : Stage(join, CreateJoinRecord(join));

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
        _staged.Add(record);
        if (ValidateNextRing(PlannedReplicationFactor) is { } problem)
        {
            _staged.Records.Remove(record.Id);
            var advice = isJoin ? "" : _pendingChangeRules.FormatUnresponsiveAdvice([record.Id]);
            return Refuse(command, problem + advice);
        }

        _staged.Save();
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

        _staged.Quorum = command.Quorum;
        _staged.Save();
        var message = PlannerMessages.Staged(command.Quorum, scope.Self, NextRingMembers.Count);
        return new CommandAnswer.PlanShown(command.Number, message, BuildPlan());
    }

    private CommandAnswer CommitPlan(NodeCommand.CommitPlan command)
    {
        if (command.RefuseOtherPlan(scope.Self, BuildPlan()) is { } refusal)
        {
            return refusal;
        }

        if (_staged.IsEmpty)
        {
            return Refuse(command, PlannerMessages.NothingToCommit(scope.Self));
        }

        if (command.Consent?.Members.RemoveRange(_staged.Leaving) is [var staying, ..])
        {
            return Refuse(command, PlannerMessages.CannotGiveUp(staying));
        }

        if (ValidateCommit(isRemoval: false) is { } problem)
        {
            return Refuse(command, problem);
        }

        var givenUp = _staged.Leaving.RemoveAll(node => !GivesUp(node, command));
        var awaited = _staged.Leaving.RemoveRange(givenUp).RemoveAll(node => !scope.IsPresumedLost(node));
        var message = Commit(givenUp, GivenUpData.Hints);
        var waits = !awaited.IsEmpty && departures.AwaitsLeavingMembers;
        return new CommandAnswer.Done(command.Number, waits ? PlannerMessages.NotGivenUp(message, awaited) : message);
    }

    private bool GivesUp(NodeId leaving, NodeCommand.CommitPlan command) => GivenUpMembers.IsGivenUpByCommit(
        FindRecord(leaving), scope.IsPresumedLost(leaving), command.MayGiveUp(leaving));

    /// <summary>Removes a permanently lost member, even during another change, and may add a replacement.</summary>
    private CommandAnswer RemoveLostMember(NodeCommand.ForgetMember lost)
    {
        if (!_staged.IsEmpty)
        {
            return Refuse(lost, PlannerMessages.PlanBlocksRemoval(scope.Self));
        }

        if (_pendingChangeRules.ValidateLostMember(lost) is { } problem)
        {
            return Refuse(lost, problem);
        }

        if (lost.By is { } join && FindRecord(join.Node) is null or { Phase: MemberPhase.Removed })
        {
            if (ValidateJoin(join) is { } joinProblem)
            {
                return Refuse(lost, joinProblem);
            }

            _staged.Add(CreateJoinRecord(join));
        }

        var known = FindRecord(lost.Node)!;
        if (known.IsInNextRing)
        {
            _staged.Add(CreateLeaveRecord(known));
        }

        try
        {
            return _staged.IsEmpty ? StopWaitingFor(known, lost) : CommitRemoval(lost);
        }
        finally
        {
            _staged.Records.Clear();
        }
    }

    private CommandAnswer.Done StopWaitingFor(MemberRecord member, NodeCommand command)
    {
        departures.GiveUp([new(member.Id, member.Generation, GivenUpData.RowsAndHints)], view());
        var wasAwaited = departures.UsesDecisions && member.Phase == MemberPhase.Leaving;
        return new(
            command.Number,
            wasAwaited ? PlannerMessages.NoLongerAwaited(member.Id) : PlannerMessages.AlreadyRemoved(member.Id));
    }

    private CommandAnswer CommitRemoval(NodeCommand.ForgetMember lost)
    {
        if (ValidateCommit(isRemoval: true) is { } problem)
        {
            var isLastMember = lost.By is null && departures.UsesDecisions && NextRingMembers.Count == 1;
            return Refuse(lost, isLastMember ? PlannerMessages.SuggestReplacement(problem) : problem);
        }

        // A 'replace' of a member that is already leaving stages only the join, so the decision names the member.
        return new CommandAnswer.Done(lost.Number, Commit([lost.Node], GivenUpData.RowsAndHints));
    }

    /// <summary>Applies the staged changes, which must be valid, and returns the message for the operator.</summary>
    private string Commit(ImmutableArray<NodeId> givenUp, GivenUpData data)
    {
        var message = PlannerMessages.Committed(FormatSummary());
        var records = _staged.Records.Values.Select(record => record with { ChangedAt = GetNextTimestamp(record.Id) });
        var planned = view().With(IsAmending ? _pendingChangeRules.GetAmendedRecords(records) : records);
        planned = ApplyStagedQuorum(planned, GetTimeAfter(view().Numbers?.ChangedAt));
        departures.GiveUp(givenUp.Select(node => new GivenUpMember(node, GetGeneration(node), data)), planned);
        ResetPlan(isCommitted: true);
        commit(planned);
        return message;
    }

    private void ResetPlan(bool isCommitted)
    {
        scope.Outbox.Trace(new TraceEvent.PlanEmptied(isCommitted, _staged.Joining, _staged.Leaving));
        _staged.Records.Clear();
        _staged.Quorum = null;
        _staged.Save();
    }

    /// <param name="isRemoval">True for 'forget' and 'replace', after which fewer than N members may remain.</param>
    private string? ValidateCommit(bool isRemoval)
    {
        if (IsAmending && !_pendingChangeRules.CanAmendWith(_staged, isRemoval))
        {
            return _pendingChangeRules.FormatBlockedMessage(isRemoval);
        }

        return ValidateNextRing(isRemoval ? 1 : PlannedReplicationFactor) ?? ValidateQuorumChange();
    }

    private string? ValidateNextRing(int replicas) =>
        MembershipRules.Problem(view(), [.. _staged.Records.Values], scope.RingCatalog.Options, replicas);

    // A quorum change waits for every member, so it would never complete if any member lacks support for it.
    private string? ValidateQuorumChange()
    {
        if (_staged.Quorum is null)
        {
            return null;
        }

        if (FindMembers(member => !scope.IsReachable(member.Record.Id)) is [_, ..] unreachable)
        {
            return PlannerMessages.QuorumChangeNeeds(unreachable);
        }

        if (FindMembers(member => !member.Pulse.KnowsNumbers) is [_, ..] unsupported)
        {
            return PlannerMessages.QuorumChangeUnsupported(unsupported);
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

    private MembershipView ApplyStagedQuorum(MembershipView planned, Instant at) => _staged.Quorum is { } quorum
        ? planned.With((planned.Numbers ?? QuorumRecord.Founded(scope.Quorum)).Changing(quorum, at))
        : planned;

    private string FormatSummary() =>
        MembershipPlanFormatter.FormatSummary(_staged.Joining, _staged.Leaving, _staged.Quorum, NextRingMembers.Count);

    private MemberRecord? FindRecord(NodeId node) => view().Find(node)?.Record;

    private int GetGeneration(NodeId node) => (_staged.Records.GetValueOrDefault(node) ?? FindRecord(node)!).Generation;

    // Use a stable timestamp for previews, so that they all produce the same ring and it is built only once.
    private Instant GetPreviewTimestamp()
    {
        var records = _staged.Records.Values.Concat(view().Members.Select(member => member.Record));
        return new(1 + records.Max(record => record.ChangedAt.Microseconds));
    }

    private Instant GetNextTimestamp(NodeId node) => GetTimeAfter(FindRecord(node)?.ChangedAt);

    // Returns a time later than the last change, even if the local clock is behind.
    private Instant GetTimeAfter(Instant? lastChange) =>
        new(Math.Max(scope.WallTime.Microseconds, (lastChange?.Microseconds ?? 0) + 1));

    private static CommandAnswer.Refused Refuse(NodeCommand command, string reason) => new(command.Number, reason);
}
