namespace DynamoKv.Engine.Node.Gossiping;

/// <summary>
/// The plan of one node: joins, leaves and other numbers for N, R and W that an administrator has staged and not
/// carried out yet. It is kept on disk and told to nobody; a commit makes all of it part of the membership at once, or
/// nothing.
/// </summary>
internal sealed class MembershipPlanner(NodeScope scope, LocalReplica local, Func<MembershipView> view, Action<MembershipView> commit)
{
    private const string Note = "plan";
    private const string QuorumNote = "plan.quorum";

    private readonly SortedDictionary<NodeId, MemberRecord> _staged = [];
    private readonly RunningChange _change = new(scope, view);
    private Quorum? _quorum;

    private bool IsEmpty => _staged.Count == 0 && _quorum is null;

    /// <summary>Replicas of a key if the plan is carried out.</summary>
    private int Replicas => (_quorum ?? scope.Quorum).N;

    public void OnStarted()
    {
        foreach (var record in local.Store.ReadNote(Note) is { } kept ? MembershipFormat.Decode(kept) : [])
        {
            _staged[record.Id] = record;
        }

        _quorum = local.Store.ReadNote(QuorumNote) is { } numbers ? QuorumFormat.Decode(numbers).Current : null;
    }

    public void On(NodeCommand.OfMembership command)
    {
        try
        {
            scope.Outbox.Answer(Answer(command));
        }
        catch (StoreFullException full)
        {
            scope.Outbox.Answer(new CommandAnswer.Refused(command.Number, full.Message));
        }
    }

    /// <summary>What is staged and what it would do; null: nothing is.</summary>
    public MembershipPlan? Plan()
    {
        if (IsEmpty)
        {
            return null;
        }

        var time = PlanTime;
        ImmutableArray<MemberRecord> staged = [.. _staged.Values.Select(record => record with { ChangedAt = time })];
        return view().Place(scope.Rings, scope.Quorum) is { } now && WithNumbers(view().With(staged), time).Place(scope.Rings, scope.Quorum) is { Next: { } next } planned
            ? new MembershipPlan(
                staged,
                PlannedShare.Of(now.Current, now.Quorum.N, next, planned.NextQuorum.N),
                [.. RangeMoves.Of(planned with { Current = now.Current })
                    .Select(move => new PlannedMove(move.Source, move.Target, (double)move.Length / RingPosition.Count))])
            {
                Quorum = _quorum,
            }
            : null;
    }

    private CommandAnswer Answer(NodeCommand.OfMembership command) => command switch
    {
        NodeCommand.StageJoin or NodeCommand.StageLeave or NodeCommand.StageQuorum or NodeCommand.CommitPlan or NodeCommand.ForgetMember when IsStranger =>
            new CommandAnswer.Refused(command.Number, $"{scope.Self} is no member itself: ask a member."),
        NodeCommand.StageJoin join => Stage(join.Number, JoinProblem(join), Joining(join), $"{join.Node} would join"),
        NodeCommand.StageLeave leave => Stage(leave.Number, LeaveProblem(leave.Node), Leaving(leave.Node), $"{leave.Node} would leave"),
        NodeCommand.StageQuorum quorum => Stage(quorum),
        NodeCommand.ShowPlan show => new CommandAnswer.PlanShown(
            show.Number, IsEmpty ? $"Nothing is planned at {scope.Self}." : Summary(), Plan()),
        NodeCommand.ClearPlan clear => Clear(clear),
        NodeCommand.CommitPlan order => Commit(order.Number, isLost: false),
        NodeCommand.ForgetMember lost => Forget(lost),
        _ => throw new InvalidOperationException($"{scope.Self} does not know the command {command.GetType().Name}."),
    };

    /// <summary>A node that has heard of a cluster without belonging to it changes nothing there.</summary>
    private bool IsStranger => !view().Members.IsEmpty && view().Find(scope.Self) is null or { Record.Phase: MemberPhase.Removed };

    private CommandAnswer Stage(long number, string? problem, MemberRecord? record, string what)
    {
        if (problem is null && record is not null)
        {
            _staged[record.Id] = record;
            problem = MembershipRules.Problem(view(), [.. _staged.Values], scope.Rings.Options, Replicas);
            if (problem is not null)
            {
                _staged.Remove(record.Id);
                problem += record.Phase == MemberPhase.Leaving ? _change.AdviceOn([record.Id]) : "";
            }
        }

        if (problem is not null || record is null)
        {
            return new CommandAnswer.Refused(number, problem ?? "There is nothing to change.");
        }

        Keep();
        scope.Outbox.Trace(new TraceEvent.ChangeStaged(record.Id, record.Phase == MemberPhase.Joining));
        return new CommandAnswer.PlanShown(number, $"{what}: look at the plan at {scope.Self}, then commit or clear it.", Plan());
    }

    private CommandAnswer Stage(NodeCommand.StageQuorum command)
    {
        var quorum = command.Quorum;
        var problem = view().Members.IsEmpty ? $"{scope.Self} belongs to no cluster itself: ask a member."
            : quorum.Problem() ?? (quorum == scope.Quorum ? $"{PlanWords.Of(quorum)} already: there is nothing to change." : null);
        if (problem is not null)
        {
            return new CommandAnswer.Refused(command.Number, problem);
        }

        _quorum = quorum;
        Keep();
        return new CommandAnswer.PlanShown(
            command.Number,
            string.Join(' ', [$"{PlanWords.Of(quorum)} would hold: look at the plan at {scope.Self}, then commit or clear it.", .. PlanWords.Risks(quorum, CountNext())]),
            Plan());
    }

    private CommandAnswer.Done Clear(NodeCommand.ClearPlan command)
    {
        Empty(isCommitted: false);
        return new CommandAnswer.Done(command.Number, $"The plan at {scope.Self} is empty now: nothing of it was done.");
    }

    /// <summary>
    /// Who never returns leaves at once, whatever else is under way, and its place may be taken by another one.
    /// </summary>
    private CommandAnswer Forget(NodeCommand.ForgetMember lost)
    {
        var newcomer = lost.By is { } by && view().Find(by.Node)?.Record is not { Phase: not MemberPhase.Removed } ? by : null;
        var problem = IsEmpty ? _change.LossProblem(lost) ?? (newcomer is null ? null : JoinProblem(newcomer)) : $"A plan is open at {scope.Self}: commit or clear it first.";
        if (problem is not null)
        {
            return new CommandAnswer.Refused(lost.Number, problem);
        }

        MemberRecord?[] records = [Leaving(lost.Node), newcomer is null ? null : Joining(newcomer)];
        foreach (var record in records.OfType<MemberRecord>())
        {
            _staged[record.Id] = record;
        }

        if (IsEmpty)
        {
            return new CommandAnswer.Done(lost.Number, $"{lost.Node} is no member any more, and nobody waits for it.");
        }

        var answer = Commit(lost.Number, isLost: true);
        _staged.Clear();
        return answer;
    }

    private CommandAnswer Commit(long number, bool isLost)
    {
        var isAmending = view().IsChanging && !(_quorum is null && _change.CallsOffJoins(_staged));
        var problem = IsEmpty ? $"Nothing is planned at {scope.Self}: stage a join, a leave or other numbers first."
            : isAmending && !(_quorum is null && _change.IsAmendedBy(_staged.Values)) ? _change.Waiting(again: isLost ? "ask" : "commit")
            : MembershipRules.Problem(view(), [.. _staged.Values], scope.Rings.Options, isLost ? 1 : Replicas) ?? QuorumProblem();
        if (problem is not null)
        {
            return new CommandAnswer.Refused(number, problem);
        }

        var summary = Summary();
        var records = _staged.Values.Select(record => record with { ChangedAt = NextTime(record.Id) });
        var planned = WithNumbers(
            view().With(isAmending ? _change.Amended(records) : records),
            new Instant(Math.Max(scope.Now.Microseconds, (view().Numbers?.ChangedAt.Microseconds ?? 0) + 1)));
        Empty(isCommitted: true);
        commit(planned);
        return new CommandAnswer.Done(number, $"{summary} Everybody hears of it by gossip, and the keys begin to move.");
    }

    private void Empty(bool isCommitted)
    {
        scope.Outbox.Trace(new TraceEvent.PlanEmptied(isCommitted, Staged(MemberPhase.Joining), Staged(MemberPhase.Leaving)));
        _staged.Clear();
        _quorum = null;
        Keep();
    }

    private void Keep()
    {
        ReadOnlyMemory<byte>? kept = null; // an array of null would turn into an empty note
        if (_staged.Count > 0)
        {
            kept = MembershipFormat.Encode(_staged.Values);
        }

        local.Store.WriteNote(Note, kept);
        ReadOnlyMemory<byte>? numbers = null;
        if (_quorum is not null)
        {
            numbers = QuorumFormat.Encode(QuorumRecord.Founded(_quorum));
        }

        local.Store.WriteNote(QuorumNote, numbers);
    }

    private MembershipView WithNumbers(MembershipView planned, Instant at) => _quorum is null
        ? planned
        : planned.With((planned.Numbers ?? QuorumRecord.Founded(scope.Quorum)).Changing(_quorum, at));

    // Such a change waits for every member, and one that knows nothing of it would never be ready.
    private string? QuorumProblem()
    {
        if (_quorum is null)
        {
            return null;
        }

        NodeId[] members = [.. view().Members.Where(member => member.Record.IsInNextRing).Select(member => member.Record.Id)];
        var silent = members.Where(member => !scope.IsReachable(member)).ToList();
        var old = members.Where(member => view().Find(member) is { Pulse.KnowsNumbers: false }).ToList();
        return silent.Count > 0
            ? $"A change of N, R and W needs every member, and {string.Join(", ", silent)} can't be reached: start {PlanWords.Them(silent.Count)} first, or plan the leave."
            : old.Count == 0 ? null
            : $"{PlanWords.Do(old, "was", "were")} not heard yet, or can't change N, R and W in that version: try again in a moment, or upgrade first.";
    }

    private string Summary() => PlanWords.Summary(Staged(MemberPhase.Joining), Staged(MemberPhase.Leaving), _quorum, CountNext());

    private int CountNext() => view().Members.Count(member => member.Record.IsInNextRing);

    private ImmutableArray<NodeId> Staged(MemberPhase phase) => [.. _staged.Values.Where(record => record.Phase == phase).Select(record => record.Id)];

    private string? JoinProblem(NodeCommand.StageJoin join) =>
        view().Members.IsEmpty ? $"{scope.Self} belongs to no cluster itself: ask a member."
        : join.Tokens is < 1 or > RingMember.MaxTokens ? $"{join.Node} would have {join.Tokens} tokens: use 1 to {RingMember.MaxTokens}."
        : view().Find(join.Node) is not { Record: var known } ? null
        : known.Phase != MemberPhase.Removed ? $"{join.Node} is a member already ({PlanWords.Of(known.Phase)}): choose another id, or let it leave first."
        : known.Address != join.Address && known.Address.Length > 0 && !scope.IsSilent(join.Node)
            ? $"{join.Node} was a member at {known.Address} and still runs there, not at {join.Address}: stop it, or choose another id for another machine."
        : null;

    private MemberRecord Joining(NodeCommand.StageJoin join)
    {
        var known = view().Find(join.Node)?.Record;
        return new MemberRecord(
            join.Node, join.Address, join.Tokens, join.Rack, known is null ? 0 : known.Generation + 1, MemberPhase.Joining, NextTime(join.Node),
            known?.Stays ?? []);
    }

    private string? LeaveProblem(NodeId node) => view().Find(node)?.Record.Phase switch
    {
        null => $"{node} is no member: it can't leave.",
        MemberPhase.Joined or MemberPhase.Joining => null,
        { } phase => $"{node} is {PlanWords.Of(phase)} already.",
    };

    // Who is still joining leaves as if its join had ended.
    private MemberRecord? Leaving(NodeId node) =>
        view().Find(node) is { Record: { Phase: MemberPhase.Joined or MemberPhase.Joining } known }
            ? known.Completed() with { Phase = MemberPhase.Leaving, ChangedAt = NextTime(node) }
            : null;

    // One time for all that is staged, as a commit gives them, and the same whenever the plan is asked for: the ring to
    // come is then the same one too, and is made once.
    private Instant PlanTime => new(1 + _staged.Values.Concat(view().Members.Select(member => member.Record)).Max(record => record.ChangedAt.Microseconds));

    // Never before what happened to the member last, whatever the clock says: histories are ordered by it.
    private Instant NextTime(NodeId node) => new(Math.Max(
        Math.Max(scope.Now.Microseconds, 1), (view().Find(node)?.Record.ChangedAt.Microseconds ?? 0) + 1));
}
