using DynamoKv.Engine.Node.AntiEntropy;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Transfers key ranges to their new replicas during a join or leave (Dynamo paper, section 4.9).</summary>
/// <remarks>
/// The target requests one batch at a time and checkpoints its progress. The source needs no durable state, and either
/// node may crash between steps. Only existing data is transferred, because new writes reach the target directly.
/// </remarks>
internal sealed class TransferRole
{
    private readonly NodeScope _scope;
    private readonly TransferThrottle _throttle;
    private readonly TransferSender _sender;
    private readonly TransferReceiver _receiver;
    private readonly OrphanedRowCleanup _orphanCleanup;
    private readonly OrphanedRowReceiver _orphanReceiver;
    private Placement? _plannedPlacement;
    private TransferPlan? _plan;
    private bool _isRetryScheduled;

    public TransferRole(NodeScope scope, LocalReplica local, ReplicaRebuild rebuild)
    {
        _scope = scope;
        var stateStore = new TransferStateStore(local.Store);
        _throttle = new TransferThrottle(scope, stateStore);
        _sender = new TransferSender(scope, local, _throttle, rebuild);
        _receiver = new TransferReceiver(scope, local, stateStore, _throttle);
        _orphanCleanup = new OrphanedRowCleanup(scope, local, stateStore, _throttle);
        _orphanReceiver = new OrphanedRowReceiver(scope, local);
    }

    /// <summary>False until the transfer plan has been updated for the current placement.</summary>
    public bool HasReceivedAllRanges =>
        _scope.Placement?.Next is null || (ReferenceEquals(_plannedPlacement, _scope.Placement) && _receiver.HasReceivedAllRanges);

    public void OnStarted()
    {
        if (_scope.Options.Gossip is not null && !ReferenceEquals(_plannedPlacement, _scope.Placement))
        {
            UpdatePlan();
        }
    }

    public void Handle(Message.OfTransfer message, NodeId sender)
    {
        switch (message)
        {
            case Message.TransferOffer offer: _receiver.Handle(offer, sender); break;
            case Message.TransferRequest request: _sender.Handle(request, sender); break;
            case Message.TransferBatch batch: _receiver.Handle(batch, sender); break;
            case Message.TransferPaused paused: _receiver.Handle(paused, sender); break;
            case Message.TransferFinished finished: _sender.Handle(finished, sender); break;
            case Message.StrayCheck check: _orphanReceiver.Handle(check, sender); break;
            case Message.StrayChecked @checked: _orphanCleanup.Handle(@checked, sender); break;
            case Message.StrayRows rows: _orphanReceiver.Handle(rows, sender); break;
            case Message.StrayRowsMerged merged: _orphanCleanup.Handle(merged, sender); break;
            default: throw CreateUnsupportedInputException(message);
        }
    }

    public void Handle(NodeTimer.OfTransfer timer)
    {
        switch (timer)
        {
            case NodeTimer.RetryTransfers: Retry(); break;
            case NodeTimer.ServeTransfers due: _sender.Handle(due); break;
            case NodeTimer.HandStraysOver due: _orphanCleanup.Handle(due); break;
            default: throw CreateUnsupportedInputException(timer);
        }
    }

    public void Handle(NodeCommand.OfTransfer command)
    {
        var isPaused = command switch
        {
            NodeCommand.PauseTransfers => true,
            NodeCommand.ResumeTransfers => false,
            _ => throw CreateUnsupportedInputException(command),
        };
        _scope.Outbox.Answer(TrySetPaused(isPaused)
            ? new CommandAnswer.Done(command.Number, $"Transfers {(isPaused ? "are paused" : "have resumed")} on node {_scope.Self}.")
            : new CommandAnswer.Refused(command.Number, $"The disk on node {_scope.Self} is full. Free up disk space and try again."));
    }

    /// <summary>Discards the orphaned rows that the cleanup holds in memory, and scans again.</summary>
    public void RestartCleanup() => _orphanCleanup.OnPlacementChanged();

    public TransferSnapshot Snapshot() =>
        new(_throttle.IsPaused, [.. _sender.GetViews(_plan), .. _receiver.GetViews(_plan)], _orphanCleanup.RemainingCount)
        {
            HasRestoredRows = _scope.HasRestoredRows,
        };

    private bool TrySetPaused(bool isPaused)
    {
        if (isPaused == _throttle.IsPaused)
        {
            return true;
        }

        if (!_throttle.TrySetPaused(isPaused))
        {
            return false;
        }

        _scope.Outbox.Trace(new TraceEvent.TransfersSwitched(isPaused));
        if (!isPaused)
        {
            _receiver.RequestAllPending();
        }

        return true;
    }

    public void UpdatePlan()
    {
        _plannedPlacement = _scope.Placement;
        _plan = TransferPlan.FromPlacement(_scope.Self, _scope.Placement);
        _sender.ApplyPlan(_plan);
        _receiver.ApplyPlan(_plan);
        _orphanCleanup.OnPlacementChanged();
        ScheduleRetry();
    }

    private void Retry()
    {
        _isRetryScheduled = false;
        _sender.ResendOffers();
        _receiver.RetryTimedOutRequests();
        ScheduleRetry();
    }

    private void ScheduleRetry()
    {
        if (_isRetryScheduled || (_sender.IsDone && _receiver.HasReceivedAllRanges))
        {
            return;
        }

        _isRetryScheduled = true;
        _scope.Outbox.Schedule(_scope.Options.Transfers.RetryAfter / 2, new NodeTimer.RetryTransfers());
    }

    private InvalidOperationException CreateUnsupportedInputException(object input) =>
        new($"Node {_scope.Self} cannot handle input of type {input.GetType().Name}.");
}
