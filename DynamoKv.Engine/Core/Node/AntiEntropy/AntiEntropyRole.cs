using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Exchanges;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Runs anti-entropy exchanges with one peer at a time, round-robin (Dynamo paper, section 4.7).</summary>
internal sealed class AntiEntropyRole
{
    private const string DisabledMessage = "Anti-entropy is disabled in this cluster. Enable it in the scenario.";

    private readonly NodeScope _scope;
    private readonly LocalReplica _localReplica;
    private readonly AntiEntropyOptions? _options;
    private readonly MerkleForestManager _forestManager;
    private readonly AntiEntropyResponder _responder;
    private readonly ReplicaRebuild _rebuild;
    private readonly StartupCatchUp _catchUp;
    private readonly ExchangeHistory _history = new();
    private AntiEntropyExchange? _currentExchange;
    private NodeId? _lastPeer;
    private Instant _nextRoutineExchangeAt;
    private long _exchangeCount;
    private int _extraTimerCount;
    private bool _isPaused;

    public AntiEntropyRole(NodeScope scope, LocalReplica local, MerkleForestManager trees, ReplicaRebuild rebuild)
    {
        (_scope, _localReplica, _options) = (scope, local, scope.Options.AntiEntropy);
        (_forestManager, _rebuild) = (trees, rebuild);
        _catchUp = new StartupCatchUp(scope, trees, isNewDisk: local.Store.Incarnation == 0);
        _responder = new AntiEntropyResponder(scope, local, trees, _options ?? new AntiEntropyOptions());
    }

    private TimeSpan CheckInterval => _rebuild.IsUrgent && ReplicaRebuild.CheckInterval < _options!.Every ? ReplicaRebuild.CheckInterval : _options!.Every;

    private bool CanStartExchange =>
        !_isPaused && _forestManager.IsReady && _scope.Recovery.CanShareRanges && _currentExchange is null;

    public void OnStarted()
    {
        if (_options is null)
        {
            return;
        }

        _lastPeer = _scope.Self; // Start with the next node in ID order, so that different nodes pick different peers.
        _forestManager.OnStarted();
        _rebuild.OnStarted();
        _scope.Outbox.Schedule(CheckInterval * _scope.Random.Stream("anti-entropy").NextDouble(), new NodeTimer.ExchangeDue());
        _catchUp.OnStarted();
        ContinueCatchUp();
    }

    public void Handle(Message.OfAntiEntropy message, NodeId sender)
    {
        if (_options is null)
        {
            return;
        }

        if (message is Message.OfExchange request)
        {
            _responder.Handle(request, sender, _isPaused);
        }
        else if (_currentExchange is { } exchange && exchange.Id == message.Exchange && exchange.Parameters.Peer == sender)
        {
            HandleResponse(exchange, message);
        }
    }

    public void Handle(NodeTimer.OfAntiEntropy timer)
    {
        switch (timer)
        {
            case NodeTimer.ExchangeDue due: HandleExchangeDue(due); break;
            case NodeTimer.CatchUpDue:
                _catchUp.OnCheckDue();
                ContinueCatchUp();
                break;
            case NodeTimer.ExchangeTimeout timeout when timeout.Exchange == _currentExchange?.Id: HandleTimeout(timeout, _currentExchange); break;
            case NodeTimer.ExchangeRested rested when rested.Exchange == _currentExchange?.Id: ResumeExchange(rested, _currentExchange); break;
            // The timer belongs to an exchange that has ended.
            case NodeTimer.ExchangeTimeout or NodeTimer.ExchangeRested: break;
            case NodeTimer.BuildTrees build: _forestManager.Handle(build); break;
            case NodeTimer.ScrubRows scrub: _forestManager.Handle(scrub); break;
            default: throw new InvalidOperationException($"Node {_scope.Self} cannot handle the timer type {timer.GetType().Name}.");
        }
    }

    public void Handle(NodeCommand.OfAntiEntropy command)
    {
        switch (command)
        {
            case var _ when _options is null: RespondToCommand(new CommandAnswer.Refused(command.Number, DisabledMessage)); break;
            case NodeCommand.ExchangeWith exchange:
                StartManualExchange(new ExchangeParameters(exchange.Target, exchange.IsDryRun, exchange.Mode, exchange.Number));
                break;
            case NodeCommand.Compare compare:
                StartManualExchange(new ExchangeParameters(compare.Target, IsDryRun: true, SyncMode.Both, compare.Number));
                break;
            case NodeCommand.PauseAntiEntropy: Pause(command.Number); break;
            case NodeCommand.ResumeAntiEntropy: Resume(command.Number); break;
            default: throw new InvalidOperationException($"Node {_scope.Self} cannot handle the command type {command.GetType().Name}.");
        }
    }

    /// <summary>Returns the anti-entropy state, or null if anti-entropy is disabled.</summary>
    public AntiEntropySnapshot? Snapshot() => _options is null ? null : new AntiEntropySnapshot(
        _forestManager.IsReady, _forestManager.RowsRead, _localReplica.Statistics.Keys, _isPaused, _currentExchange?.Parameters.Peer, _history.CompletedCount, _history.AbandonedCount,
        _history.Totals, _history.FullCopyBytes, _history.GetLatestResults(_forestManager.Peers),
        [.. _forestManager.Forest.Trees.Select(tree => new TreeSummary(tree.Range, tree.Walk(0).Hash, tree.KeyCount, tree.Depth))])
    {
        FilledFrom = [.. _rebuild.AwaitedPeers],
        CatchingUpWith = _catchUp.RemainingPeers,
    };

    /// <summary>Returns the tree that covers a position, or null if there is none or it is not built yet.</summary>
    public MerkleNode? GetTreeSnapshot(RingPosition position, int levels) =>
        _forestManager.IsReady && _forestManager.Forest.IndexOf(position) is >= 0 and var index ? _forestManager.Forest.Trees[index].Walk(levels) : null;

    // The regular timer cannot be canceled and may be hours away, so a second timer runs until the rebuild ends.
    public void RestartRebuild()
    {
        if (_options is null)
        {
            return;
        }

        AbandonExchange(ExchangeRefusal.Interrupted);
        _rebuild.Restart();
        _catchUp.RestartIfUnfinished();
        _extraTimerCount++;
        _scope.Outbox.Schedule(ReplicaRebuild.CheckInterval, new NodeTimer.ExchangeDue());
    }

    private void HandleExchangeDue(NodeTimer.ExchangeDue due)
    {
        _rebuild.FinishIfComplete();
        _rebuild.RequestDiskRegistry();
        if (_extraTimerCount > 0 && !_rebuild.IsUrgent)
        {
            _extraTimerCount--;
            return;
        }

        _scope.Outbox.Schedule(CheckInterval, due);
        if (CanStartExchange && SelectNextPeer() is { } peer
            && _scope.TryAdmitBackgroundWork(BackgroundWorkKind.AntiEntropy))
        {
            (_lastPeer, _nextRoutineExchangeAt) = (peer, _scope.Now + _options!.Every);
            StartExchange(new ExchangeParameters(peer, IsDryRun: false, SyncMode.Both, CommandNumber: null));
        }
    }

    private void ContinueCatchUp()
    {
        if (CanStartExchange && _catchUp.TakeNextPeer() is { } peer)
        {
            StartExchange(new ExchangeParameters(peer, IsDryRun: false, SyncMode.Both, CommandNumber: null));
        }
    }

    // During a rebuild, contact the source peers immediately. Otherwise, wait for the normal interval.
    private NodeId? SelectNextPeer() =>
        FindNextReachablePeer(_rebuild.RemainingSources) ?? (_rebuild.IsUrgent && _scope.Now < _nextRoutineExchangeAt ? null : FindNextReachablePeer(_forestManager.Peers));

    private NodeId? FindNextReachablePeer(IEnumerable<NodeId> peers)
    {
        NodeId? first = null;
        foreach (var peer in peers)
        {
            if (!_scope.IsReachable(peer))
            {
                continue;
            }

            if (peer > _lastPeer)
            {
                return peer;
            }

            first ??= peer;
        }

        return first;
    }

    private void StartManualExchange(ExchangeParameters parameters)
    {
        if (ValidatePeer(parameters.Peer) is { } problem)
        {
            RespondToCommand(new CommandAnswer.Refused(parameters.CommandNumber!.Value, problem));
            return;
        }

        AbandonExchange(ExchangeRefusal.Interrupted);
        StartExchange(parameters);
    }

    private string? ValidatePeer(NodeId peer) => !_scope.Recovery.CanShareRanges
        ? $"Node {_scope.Self} is still checking its data after a disk rollback. Try again when the check has finished."
        : ExchangeErrorMessages.ValidatePeer(_scope, peer, _forestManager, _currentExchange?.Parameters);

    private void StartExchange(ExchangeParameters parameters)
    {
        var id = new ExchangeId(_scope.Self, _localReplica.DotGenerator.Incarnation, ++_exchangeCount);
        _currentExchange = new AntiEntropyExchange(_scope, _localReplica, _responder, _options!, _forestManager.GetView(parameters.Peer)!, parameters, id);
        _currentExchange.Start();
    }

    private void HandleResponse(AntiEntropyExchange exchange, Message.OfAntiEntropy response)
    {
        if (response is Message.ExchangeRefused refused)
        {
            AbandonExchange(refused.Reason);
            return;
        }

        exchange.Handle(response);
        FinishIfComplete(exchange);
    }

    private void ResumeExchange(NodeTimer.ExchangeRested rested, AntiEntropyExchange exchange)
    {
        exchange.Handle(rested);
        FinishIfComplete(exchange);
    }

    private void HandleTimeout(NodeTimer.ExchangeTimeout timeout, AntiEntropyExchange exchange)
    {
        if (!exchange.Handle(timeout))
        {
            AbandonExchange(ExchangeRefusal.Silent);
        }
    }

    private void FinishIfComplete(AntiEntropyExchange exchange)
    {
        if (!exchange.IsComplete)
        {
            return;
        }

        _currentExchange = null;
        var result = exchange.BuildResult();
        _history.Add(result, _scope.WallTime);
        if (exchange.HasPulledAllPeerData)
        {
            _rebuild.MarkSynchronized(result.Target);
            _catchUp.MarkSynchronized(result.Target);
        }

        UpdateCounters(result.Counts);
        _scope.Outbox.Trace(new TraceEvent.ExchangeEnded(
            exchange.Id, result.Target, result.IsDryRun, result.Counts, result.FullCopyKeys, result.FullCopyBytes));
        if (exchange.Parameters.CommandNumber is { } number)
        {
            RespondToCommand(new CommandAnswer.Compared(number, result));
        }

        ContinueCatchUp();
    }

    private void UpdateCounters(in ComparisonCounts counts)
    {
        var counters = _scope.Counters;
        counters.ExchangesEnded++;
        counters.HashesCompared += counts.Hashes;
        counters.KeysExchanged += counts.Pulled + counts.Pushed;
    }

    private void AbandonExchange(ExchangeRefusal reason)
    {
        if (_currentExchange is not { } exchange)
        {
            return;
        }

        _currentExchange = null;
        _scope.Counters.ExchangesAbandoned++;
        _history.AddAbandoned(exchange.Parameters.Peer, exchange.Counts, reason, _scope.WallTime);
        _scope.Outbox.Trace(new TraceEvent.ExchangeAbandoned(exchange.Id, exchange.Parameters.Peer, reason, exchange.Counts));
        if (exchange.Parameters.CommandNumber is { } number)
        {
            RespondToCommand(new CommandAnswer.Refused(number, ExchangeErrorMessages.FormatFailure(reason, _scope.Self, exchange.Parameters.Peer)));
        }
    }

    public void OnPlacementChanged()
    {
        if (_lastPeer is null)
        {
            return; // Anti-entropy is disabled, or has not started.
        }

        AbandonExchange(ExchangeRefusal.Interrupted); // Abandon the exchange before its trees are replaced.
        _forestManager.OnPlacementChanged();
        _rebuild.OnPlacementChanged();
        _catchUp.RestartIfUnfinished();
    }

    private void Pause(long number)
    {
        if (!_isPaused)
        {
            _isPaused = true;
            _scope.Outbox.Trace(new TraceEvent.AntiEntropyPaused());
            if (_currentExchange?.Parameters.CommandNumber is null)
            {
                AbandonExchange(ExchangeRefusal.Interrupted);
            }
        }

        RespondToCommand(new CommandAnswer.Done(number, $"Anti-entropy is paused on node {_scope.Self}. Merkle tree comparisons now run only on request."));
    }

    private void Resume(long number)
    {
        if (_isPaused)
        {
            _isPaused = false;
            _scope.Outbox.Trace(new TraceEvent.AntiEntropyResumed());
        }

        RespondToCommand(new CommandAnswer.Done(number, $"Anti-entropy is active on node {_scope.Self}."));
    }

    private void RespondToCommand(CommandAnswer answer) => _scope.Outbox.Answer(answer);
}
