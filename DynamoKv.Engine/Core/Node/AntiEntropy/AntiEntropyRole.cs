using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Exchanges;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Finds and repairs the differences between replicas in the background (Dynamo paper, section 4.7).</summary>
/// <remarks>
/// <para>
/// A node keeps a <see cref="MerkleTree"/> in memory for each ring range that it replicates, and updates the tree with
/// every write. At each interval, the node starts an exchange with one peer. The peers that share a range with the node
/// take turns. An exchange compares the trees of the shared ranges, and merges the versions of the keys that differ.
/// It therefore also repairs the keys that no client reads and for which no hint exists.
/// </para>
/// <para>This class starts and ends exchanges. <see cref="AntiEntropyExchange"/> has the steps of one exchange.</para>
/// </remarks>
internal sealed class AntiEntropyRole
{
    private const string DisabledMessage = "Anti-entropy is disabled in this cluster. Enable it in the scenario.";

    private readonly NodeScope _scope;
    private readonly LocalReplica _localReplica;
    private readonly AntiEntropyOptions _options;
    private readonly MerkleForestManager _trees;
    private readonly ExchangeSchedule _schedule;
    private readonly AntiEntropyResponder _responder;
    private readonly ReplicaRebuild _diskRebuild;
    private readonly StartupCatchUp _catchUp;
    private readonly ExchangeHistory _history = new();
    private readonly IncomingHintBacklog _hintBacklog;
    private readonly Dictionary<NodeId, RecoveryWindow> _windowsByPeer = []; // Never enumerated.
    private RecoveryProgressTracker? _progress; // Null until the node has started.
    private AntiEntropyExchange? _currentExchange;
    private long _exchangeCount;
    private bool _hasStarted;
    private bool _isPaused;

    public AntiEntropyRole(NodeScope scope, LocalReplica local, MerkleForestManager trees, ReplicaRebuild rebuild)
    {
        (_scope, _localReplica, _trees, _diskRebuild) = (scope, local, trees, rebuild);
        _options = scope.Options.AntiEntropy ?? new AntiEntropyOptions();
        _schedule = new ExchangeSchedule(scope, trees, rebuild, _options.Every);
        _responder = new AntiEntropyResponder(scope, local, trees, _options);
        _catchUp = new StartupCatchUp(scope, trees, isNewDisk: local.Store.Incarnation == 0);
        _hintBacklog = new IncomingHintBacklog(scope);
    }

    private bool IsEnabled => _scope.Options.AntiEntropy is not null;

    private bool HasUsableTrees => _trees.IsReady && _scope.Recovery.CanShareRanges;

    private bool CanStartExchange =>
        HasUsableTrees && !_isPaused && _currentExchange is null && !_hintBacklog.IsArriving;

    /// <summary>Starts building the Merkle trees from the stored rows, and schedules the first exchange.</summary>
    public void OnStarted()
    {
        if (!IsEnabled)
        {
            return;
        }

        _hasStarted = true;
        _progress = new RecoveryProgressTracker(_scope, _trees);
        _trees.OnStarted();
        _diskRebuild.OnStarted();
        _schedule.Start();
        _catchUp.OnStarted();
        ContinueCatchUp();
    }

    public void Handle(NodeTimer.OfAntiEntropy timer)
    {
        switch (timer)
        {
            case NodeTimer.ExchangeDue due: OnExchangeDue(due); break;
            case NodeTimer.ExchangeTimeout timeout: RetryOrAbandon(timeout); break;
            case NodeTimer.ExchangeRested rested: ResumeExchange(rested); break;
            case NodeTimer.ExchangeResponseDue due: _responder.Handle(due); break;
            case NodeTimer.BuildTrees build:
                _trees.Handle(build);
                _progress?.RecordProgress();
                break;
            case NodeTimer.ScrubRows scrub: _trees.Handle(scrub); break; // A periodic scan for corrupt rows.
            case NodeTimer.CatchUpDue:
                _catchUp.OnCheckDue();
                ContinueCatchUp();
                break;
            default: throw _scope.CreateUnsupportedInputException(timer);
        }
    }

    private void OnExchangeDue(NodeTimer.ExchangeDue timer)
    {
        CheckDiskRebuild();
        var isTimerActive = _schedule.TryRenew(timer);
        if (isTimerActive && CanStartExchange)
        {
            ExchangeWithNextPeer();
        }
    }

    private void ExchangeWithNextPeer()
    {
        if (_schedule.FindNextPeer() is not { } peer)
        {
            return;
        }

        var isAdmitted = _scope.TryAdmitBackgroundWork(BackgroundWorkKind.AntiEntropy);
        if (isAdmitted)
        {
            _schedule.RecordTurn(peer);
            StartExchange(new ExchangeParameters(peer, IsDryRun: false, SyncMode.Both, CommandNumber: null));
        }
    }

    private void StartExchange(ExchangeParameters parameters)
    {
        _exchangeCount++;
        var id = new ExchangeId(_scope.Self, _localReplica.DotGenerator.Incarnation, _exchangeCount);
        var sharedTrees = _trees.GetView(parameters.Peer)!;
        var filter = FutureReplicaFilter.Create(_scope, _diskRebuild, parameters);
        var window = GetWindow(parameters.Peer);
        _currentExchange = new AntiEntropyExchange(
            _scope, _localReplica, _responder, _options, sharedTrees, parameters, filter, id, window);
        _currentExchange.Start();
    }

    // Under a rate limit, a larger window would only make the exchange uneven.
    private RecoveryWindow GetWindow(NodeId peer) => _windowsByPeer.GetValueOrDefault(peer)
        ?? (_windowsByPeer[peer] = new RecoveryWindow(_scope, peer, _options.AnswerWithin)
        {
            MaxBytes = _scope.RecoveryPolicy.MaxBytesPerSecond / 4 ?? long.MaxValue,
        });

    /// <summary>Handles a request from a peer's exchange, or a response to this node's exchange.</summary>
    public void Handle(Message.OfAntiEntropy message, NodeId sender)
    {
        if (!IsEnabled)
        {
            return;
        }

        if (message is Message.OfExchange request)
        {
            _responder.Handle(request, sender, GetRoutineRefusal());
        }
        else if (FindExchange(message.Exchange) is { } exchange && exchange.Parameters.Peer == sender)
        {
            HandleResponse(exchange, message);
        }
    }

    // While a node receives a backlog as hints or from one peer, the other peers would push the same rows to it.
    private ExchangeRefusal? GetRoutineRefusal()
    {
        var isPullingBacklog =
            _scope.RecoveryPolicy.AdaptsToLinks && _currentExchange?.PulledBytes >= RecoveryWindow.MinBytes;
        return _isPaused ? ExchangeRefusal.Paused
            : isPullingBacklog || _hintBacklog.IsArriving ? ExchangeRefusal.Building
            : null;
    }

    /// <summary>Lets a backlog of hints go first, because they hold rows that an exchange would copy too.</summary>
    public void OnHintReceived(Message.HintDelivery delivery, NodeId holder)
    {
        _hintBacklog.Record(holder, delivery.Backlog);
        _progress?.RecordCopied(keys: 1, RowWeight.FromVersions(delivery.Key, delivery.Versions).Bytes);
        if (delivery.Backlog > 0 && _currentExchange?.Parameters.CommandNumber is null)
        {
            AbandonExchange(ExchangeRefusal.Interrupted);
        }
    }

    private void HandleResponse(AntiEntropyExchange exchange, Message.OfAntiEntropy response)
    {
        if (response is Message.ExchangeRefused || exchange.IsTooLate(response))
        {
            AbandonExchange((response as Message.ExchangeRefused)?.Reason ?? ExchangeRefusal.Silent);
            return;
        }

        var (before, bytesBefore) = (exchange.Counts, exchange.PulledBytes);
        exchange.Handle(response);
        if (exchange.Counts.Pulled > before.Pulled || exchange.Counts.Pushed > before.Pushed)
        {
            _progress?.RecordCopied(exchange.Counts.Pulled - before.Pulled, exchange.PulledBytes - bytesBefore);
        }

        FinishIfComplete(exchange);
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
        if (exchange.PullsAllPeerData)
        {
            if (GetRemainingPeers().Contains(result.Target))
            {
                _progress?.RecordProgress();
            }

            _diskRebuild.MarkSynchronized(result.Target);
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
        if (exchange.PullsAllPeerData)
        {
            ContinueRebuild();
        }
    }

    // A long exchange pauses between batches, so that it does not delay client requests.
    private void ResumeExchange(NodeTimer.ExchangeRested rested)
    {
        if (FindExchange(rested.Exchange) is { } exchange)
        {
            exchange.Handle(rested);
            FinishIfComplete(exchange);
        }
    }

    private void RetryOrAbandon(NodeTimer.ExchangeTimeout timeout)
    {
        if (FindExchange(timeout.Exchange) is not { } exchange)
        {
            return;
        }

        var canContinue = exchange.Handle(timeout);
        if (!canContinue)
        {
            AbandonExchange(ExchangeRefusal.Silent);
        }
    }

    // The keys that were already merged stay repaired, and a later exchange finds the remaining differences.
    private void AbandonExchange(ExchangeRefusal reason)
    {
        if (_currentExchange is not { } exchange)
        {
            return;
        }

        _currentExchange = null;
        _scope.Counters.ExchangesAbandoned++;
        var peer = exchange.Parameters.Peer;
        _history.AddAbandoned(peer, exchange.Counts, reason, _scope.WallTime);
        _scope.Outbox.Trace(new TraceEvent.ExchangeAbandoned(exchange.Id, peer, reason, exchange.Counts));
        if (exchange.Parameters.CommandNumber is { } number)
        {
            var failure = ExchangeErrorMessages.FormatFailure(reason, _scope.Self, peer);
            RespondToCommand(new CommandAnswer.Refused(number, failure));
        }
    }

    // Timers and responses can arrive after their exchange has ended.
    private AntiEntropyExchange? FindExchange(ExchangeId id) => _currentExchange?.Id == id ? _currentExchange : null;

    /// <summary>Replaces the trees if a join or leave has changed this node's ranges.</summary>
    public void OnPlacementChanged()
    {
        if (!_hasStarted)
        {
            return;
        }

        AbandonExchange(ExchangeRefusal.Interrupted); // Abandon the exchange before its trees are replaced.
        _trees.OnPlacementChanged();
        _diskRebuild.OnPlacementChanged();
        _catchUp.RestartIfUnfinished();
    }

    // After a restart, a real node exchanges with each peer once without waiting for the interval.
    private void ContinueCatchUp()
    {
        if (!CanStartExchange)
        {
            return;
        }

        var next = _catchUp.TakeNextPeer();
        if (next is { } peer)
        {
            StartExchange(new ExchangeParameters(peer, IsDryRun: false, SyncMode.Both, CommandNumber: null));
        }
    }

    // After an exchange has advanced a rebuild, a real node turns to the next peer without waiting for a timer.
    private void ContinueRebuild()
    {
        if (_scope.RecoveryPolicy.ContinuesAtOnce && CanStartExchange
            && _diskRebuild.RemainingSources.Any(_scope.IsReachable))
        {
            ExchangeWithNextPeer();
        }
    }

    // A node that lost its disk rebuilds it by completing an exchange with every peer (docs/adr/0052).
    private void CheckDiskRebuild()
    {
        _diskRebuild.FinishIfComplete();
        _diskRebuild.RequestDiskRegistry();
    }

    /// <summary>Copies from every peer again, because this node's disk has turned out to be an old copy.</summary>
    public void RestartRebuild()
    {
        if (!IsEnabled)
        {
            return;
        }

        AbandonExchange(ExchangeRefusal.Interrupted);
        _diskRebuild.Restart();
        _progress = new RecoveryProgressTracker(_scope, _trees);
        _catchUp.RestartIfUnfinished();
        _schedule.AddRebuildTimer();
    }

    /// <summary>Handles an operator's command.</summary>
    public void Handle(NodeCommand.OfAntiEntropy command)
    {
        if (!IsEnabled)
        {
            RespondToCommand(new CommandAnswer.Refused(command.Number, DisabledMessage));
            return;
        }

        switch (command)
        {
            case NodeCommand.ExchangeWith exchange:
                StartManualExchange(new(exchange.Target, exchange.IsDryRun, exchange.Mode, exchange.Number));
                break;
            case NodeCommand.Compare compare:
                StartManualExchange(new(compare.Target, IsDryRun: true, SyncMode.Both, compare.Number));
                break;
            case NodeCommand.PauseAntiEntropy: Pause(command.Number); break;
            case NodeCommand.ResumeAntiEntropy: Resume(command.Number); break;
            default: throw _scope.CreateUnsupportedInputException(command);
        }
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
        ? $"Node {_scope.Self} is still checking its data after a disk rollback or a rejoin. "
            + "Try again when the check has finished."
        : ExchangeErrorMessages.ValidatePeer(_scope, peer, _trees, _currentExchange?.Parameters);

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

        RespondToCommand(new CommandAnswer.Done(
            number, $"Anti-entropy is paused on node {_scope.Self}. Merkle tree comparisons now run only on request."));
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

    /// <summary>Returns the anti-entropy state, or null if anti-entropy is disabled.</summary>
    public AntiEntropySnapshot? Snapshot()
    {
        if (!IsEnabled)
        {
            return null;
        }

        var summaries = _trees.Forest.Trees.Select(
            tree => new TreeSummary(tree.Range, tree.Walk(0).Hash, tree.KeyCount, tree.Depth));
        return new AntiEntropySnapshot(
            _trees.IsReady, _trees.RowsRead, _localReplica.Statistics.Keys, _isPaused,
            _currentExchange?.Parameters.Peer, _history.CompletedCount, _history.AbandonedCount, _history.Totals,
            _history.FullCopyBytes, _history.GetLatestResults(_trees.Peers), [.. summaries])
        {
            FilledFrom = [.. _diskRebuild.AwaitedPeers],
            CatchingUpWith = _catchUp.RemainingPeers,
            Recovery = GetRemainingPeers() is [_, ..] remaining
                ? _progress?.Describe(remaining, _currentExchange, _hintBacklog.Count)
                : null,
        };
    }

    // The peers with which a rebuild or a catch-up has yet to complete an exchange.
    private ImmutableArray<NodeId> GetRemainingPeers() =>
        [.. _diskRebuild.RemainingSources.Union(_catchUp.RemainingPeers ?? [])];

    /// <summary>Returns the tree that covers a position, or null if there is none or it is not built yet.</summary>
    public MerkleNode? GetTreeSnapshot(RingPosition position, int levels)
    {
        if (!_trees.IsReady)
        {
            return null;
        }

        var index = _trees.Forest.IndexOf(position);
        return index < 0 ? null : _trees.Forest.Trees[index].Walk(levels);
    }

    private void UpdateCounters(in ComparisonCounts counts)
    {
        var counters = _scope.Counters;
        counters.ExchangesEnded++;
        counters.HashesCompared += counts.Hashes;
        counters.KeysExchanged += counts.Pulled + counts.Pushed;
    }
}
