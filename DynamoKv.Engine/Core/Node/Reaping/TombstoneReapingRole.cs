using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Replicas;
using DynamoKv.Engine.Node.Rollback;

namespace DynamoKv.Engine.Node.Reaping;

/// <summary>Permanently removes tombstones past the grace period once all members agree (docs/adr/0014).</summary>
/// <remarks>
/// Each member must confirm that its rows and hints hold exactly the proposed versions, or nothing if it is not a
/// replica. The vote is held twice with a pause in between. The second vote catches a value that reached a member after
/// that member's first vote. Only one vote is open at a time, but with a backlog, further rounds vote during the pause.
/// </remarks>
internal sealed class TombstoneReapingRole(NodeScope scope, LocalReplica local, ReapHorizonTracker horizon)
{
    private const int MaxPausedRounds = 256;

    private readonly ReapParticipant _participant = new(scope, local, horizon);
    private readonly ReapVoteBarrier _barrier = new(scope);
    private readonly TombstoneRetention _retention = new(scope, local);
    private readonly Queue<ReapRound> _pausedRounds = []; // The rounds between their two votes, oldest first.
    private ReapRound? _round; // The round whose vote is open.
    private Instant _voteStartedAt;
    private long _lastSettledRound; // The latest round whose pause has ended.
    private long _lastRoundNumber;

    /// <summary>The members that did not vote on the last proposal, or null if all voted.</summary>
    public ReapBlockers? UnresponsiveVoters { get; private set; }

    /// <inheritdoc cref="ReapParticipant.ReapedUntil"/>
    public Instant? ReapedUntil => _participant.ReapedUntil;

    private TombstoneScanner Scanner => field ??= new(scope, local, _retention);

    private ImmutableArray<NodeId> Voters => scope.Placement is { } placement ? GetVoters(placement) : [];

    public RetentionStatus? GetRetentionStatus() => scope.Options.Reaping is null
        ? null
        : new(scope.Roles.ReapedUntil, _retention.Configured, _retention.Current, _retention.IsShortOfSpace);

    public void OnStarted()
    {
        _participant.OnStarted();
        if (scope.Options.Reaping is { } options)
        {
            scope.Outbox.Schedule(options.Every, new NodeTimer.ReapingDue());
            Scanner.OnStarted();
        }
    }

    public void Handle(Message.OfReaping message, NodeId sender)
    {
        // Every vote and every removal follows a message, so each one uses a current comparison of the clocks.
        scope.Clocks.RecordPeerTime(sender, message.SenderWallTime);
        switch (message)
        {
            case Message.ReapProposed proposed: HandleProposal(proposed, sender); break;
            case Message.ReapAnswered answered: HandleVote(answered, sender); break;
            case Message.ReapAgreed agreed: _participant.HandleDecision(agreed, sender); break;
            default: throw new InvalidOperationException($"Node {scope.Self} cannot handle the message type {message.GetType().Name}.");
        }
    }

    public void Handle(NodeTimer.OfReaping timer)
    {
        switch (timer)
        {
            case NodeTimer.ReapAgainDue secondPhase: _lastSettledRound = Math.Max(_lastSettledRound, secondPhase.Round); break;
            case NodeTimer.SearchTombstones search: Scanner.Handle(search); break;
            case NodeTimer.HeldVoteDue held: ReleaseIfLinksAreClear(held); break;
            default: HandleReapingDue(timer); break;
        }

        StartDueVotes();
    }

    public void Handle(NodeCommand.OfReaping command)
    {
        if (scope.Options.Reaping is null)
        {
            scope.Outbox.Answer(new CommandAnswer.Refused(command.Number, "Tombstone reaping is disabled in this cluster. Enable it first."));
            return;
        }

        if (scope.IsReapingSuspended)
        {
            scope.Outbox.Answer(new CommandAnswer.Refused(
                command.Number,
                $"Node {scope.Self} has suspended reaping because of clock skew or a recent clock jump. "
                    + "Run 'admin status' for details."));
            return;
        }

        if (scope.Recovery.IsAuditing)
        {
            scope.Outbox.Answer(new CommandAnswer.Refused(
                command.Number,
                $"Node {scope.Self} cannot reap while it checks its data after a disk rollback or a rejoin. "
                    + "Run 'admin status' for details."));
            return;
        }

        AbandonOverdueVote();
        if (_round is not null || _pausedRounds.Count > 0)
        {
            var keyCount = _pausedRounds.Sum(round => round.Keys.Length) + (_round?.Keys.Length ?? 0);
            scope.Outbox.Answer(new CommandAnswer.Done(
                command.Number,
                $"Node {scope.Self} is already checking with the other members whether it can reap {CountedNoun.Format(keyCount, "deleted key")}. "
                    + "A second check will follow shortly."));
            return;
        }

        var found = Propose(isManual: true);
        var age = _retention.Current > scope.Options.Reaping.Grace
            ? $"its retention of {DurationText.Exact(_retention.Current)}"
            : "the grace period";
        scope.Outbox.Answer(new CommandAnswer.Done(
            command.Number,
            found == 0
                ? $"Node {scope.Self} found no tombstones older than {age}."
                : $"Node {scope.Self} is checking with the other members whether it can reap {CountedNoun.Format(found, "deleted key")}."));
    }

    private void HandleReapingDue(NodeTimer timer)
    {
        AbandonOverdueVote();
        if (_round is null && _pausedRounds.Count == 0 && scope.TryAdmitBackgroundWork(BackgroundWorkKind.Reaping))
        {
            Propose(isManual: false);
        }

        scope.Outbox.Schedule(scope.Options.Reaping!.Every, timer);
    }

    private int Propose(bool isManual)
    {
        if (scope.Placement is not { } placement || scope.Recovery.IsAuditing)
        {
            return 0;
        }

        var due = Scanner.DrainCandidates(isManual);
        if (due.IsEmpty)
        {
            return 0;
        }

        StartVote(due, placement, isSecondPhase: false);
        return due.Length;
    }

    private void StartVote(ImmutableArray<ReapedKey> keys, Placement placement, bool isSecondPhase)
    {
        CoreInvariant.Assert(_round is null, "only one reaping vote may be open", _round?.Number);

        // Round numbers keep increasing across restarts, so an old vote cannot match this round.
        _lastRoundNumber = Math.Max(_lastRoundNumber + 1, scope.Now.Microseconds);
        _voteStartedAt = scope.Now;
        _round = new ReapRound(_lastRoundNumber, scope.RingEpoch, keys, GetVoters(placement), isSecondPhase);
        scope.Outbox.Trace(new TraceEvent.ReapingProposed(_lastRoundNumber, keys.Length, _round.PendingVoters.Length, isSecondPhase));
        foreach (var member in _round.PendingVoters)
        {
            scope.Outbox.Send(member, new Message.ReapProposed(_lastRoundNumber, scope.RingEpoch, keys) { Horizon = horizon.Current });
        }

        var vote = new Message.ReapAnswered(_round.Number, _participant.Vote(keys));
        _round.RecordVote(scope.Self, vote.Agreed);
        _round.IsOwnVoteHeld = _barrier.TryHold(scope.Self, vote, Voters);
        FinishVoteIfComplete();
    }

    private void HandleProposal(Message.ReapProposed proposed, NodeId proposer)
    {
        var vote = _participant.HandleProposal(proposed, proposer);
        if (!_barrier.TryHold(proposer, vote, Voters))
        {
            scope.Outbox.Send(proposer, vote);
        }
    }

    private void ReleaseIfLinksAreClear(NodeTimer.HeldVoteDue held)
    {
        if (!_barrier.TryRelease(held, Voters))
        {
            return;
        }

        if (held.Proposer != scope.Self)
        {
            scope.Outbox.Send(held.Proposer, held.Vote);
        }
        else if (_round is { } round && round.Number == held.Vote.Round)
        {
            round.IsOwnVoteHeld = false;
            FinishVoteIfComplete();
        }
    }

    // Admission control admits a round as a whole. If this phase needed its own slice, a busy node could spend every
    // slice on a first phase and never reap.
    private void StartDueVotes()
    {
        while (_round is null && _pausedRounds.TryPeek(out var round) && round.Number <= _lastSettledRound)
        {
            _pausedRounds.Dequeue();
            if (scope.Placement is { } placement && round.Epoch == scope.RingEpoch)
            {
                StartVote(round.AgreedKeys, placement, isSecondPhase: true);
            }
        }

        if (_round is null && Scanner.HasBacklog && _pausedRounds.Count < MaxPausedRounds && UnresponsiveVoters is null
            && scope.TryAdmitBackgroundWork(BackgroundWorkKind.Reaping))
        {
            Propose(isManual: false);
        }
    }

    private void HandleVote(Message.ReapAnswered answered, NodeId sender)
    {
        if (_round is { } round && round.Number == answered.Round)
        {
            round.RecordVote(sender, answered.Agreed);
            FinishVoteIfComplete();
            StartDueVotes();
        }
    }

    private void FinishVoteIfComplete()
    {
        if (_round is not { IsComplete: true, IsOwnVoteHeld: false } round)
        {
            return;
        }

        (_round, UnresponsiveVoters) = (null, null);
        var agreed = round.Epoch == scope.RingEpoch ? round.AgreedKeys : [];
        scope.Outbox.Trace(new TraceEvent.ReapingEnded(round.Number, agreed.Length, round.Keys.Length, [], round.IsSecondPhase));
        if (!agreed.IsEmpty && round.IsSecondPhase)
        {
            Reap(round.Number, agreed);
        }
        else if (!agreed.IsEmpty)
        {
            _pausedRounds.Enqueue(round);
            CoreInvariant.Assert(
                _pausedRounds.Count <= MaxPausedRounds, "the paused rounds must be bounded", _pausedRounds.Count);
            scope.Outbox.Schedule(scope.Options.Reaping!.Settle, new NodeTimer.ReapAgainDue(round.Number));
        }
    }

    private void Reap(long number, ImmutableArray<ReapedKey> keys)
    {
        _participant.Remove(keys);
        foreach (var member in Voters)
        {
            scope.Outbox.Send(member, new Message.ReapAgreed(number, keys));
        }
    }

    private void AbandonOverdueVote()
    {
        // With a backlog, a vote can be open at any moment.
        var isOverdue = !scope.ScanThrottle.IsThrottled || scope.Now - _voteStartedAt >= scope.Options.RequestTimeout;
        if (isOverdue && _round is { } round)
        {
            _round = null;
            _pausedRounds.Clear(); // Their second votes would wait for the same members. A later scan finds their keys.
            var behind = _barrier.FindPeersBehind(Voters, scope.Options.RequestTimeout);
            ImmutableArray<NodeId> blockers = [.. round.PendingVoters.Union(behind).Order()];
            UnresponsiveVoters = blockers.IsEmpty ? null : new(blockers, UnresponsiveVoters?.Since ?? scope.WallTime);
            scope.Outbox.Trace(
                new TraceEvent.ReapingEnded(round.Number, 0, round.Keys.Length, blockers, round.IsSecondPhase));
        }
    }

    // Former members vote because they may still hold hints or rows. A silent one must not block reaping. A wrong
    // presumption is harmless, because the members reject a former member's old data (ResurrectionGuard).
    private ImmutableArray<NodeId> GetVoters(Placement placement) =>
        [.. placement.Current.Members.Concat(placement.Next?.Members ?? []).Select(member => member.Id)
            .Concat(placement.Former.Where(node => !scope.IsPresumedLost(node)))
            .Where(node => node != scope.Self).Distinct().Order()];
}
