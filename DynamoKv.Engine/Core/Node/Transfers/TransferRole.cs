using DynamoKv.Engine.Node.AntiEntropy;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Transfers key ranges to their new replicas during a join or leave (Dynamo paper, section 4.9).</summary>
/// <remarks>
/// The target requests one batch at a time and checkpoints its progress. The source needs no durable state, and either
/// node may crash between steps. Only existing data is transferred, because new writes reach the target directly.
/// On a real node, the source also sends the next few batches ahead (<see cref="SentBatches"/>).
/// </remarks>
internal sealed class TransferRole
{
    private readonly NodeScope _scope;
    private readonly TransferThrottle _throttle;
    private readonly TransferSender _sender;
    private readonly TransferReceiver _receiver;
    private readonly OrphanedRowCleanup _orphanCleanup;
    private readonly OrphanedRowHandoff _orphanHandoff;
    private readonly OrphanedRowReceiver _orphanReceiver;
    private Placement? _plannedPlacement;
    private bool _isRetryScheduled;

    public TransferRole(NodeScope scope, LocalReplica local, ReplicaRebuild rebuild)
    {
        _scope = scope;
        var stateStore = new TransferStateStore(local.Store);
        _throttle = new TransferThrottle(scope, stateStore);
        _sender = new TransferSender(scope, local, _throttle, rebuild);
        _receiver = new TransferReceiver(scope, local, stateStore, _throttle);
        _orphanCleanup = new OrphanedRowCleanup(scope, local, stateStore, _throttle);
        _orphanHandoff = new OrphanedRowHandoff(scope, local, stateStore, _throttle);
        _orphanReceiver = new OrphanedRowReceiver(scope, local);
    }

    /// <inheritdoc cref="INodeRoles.HasDataForNextRing"/>
    /// <remarks>This is false until the transfer plan has been updated for the current placement.</remarks>
    public bool HasDataForNextRing =>
        _scope.Placement?.Next is null || (IsPlanCurrent && _receiver.HasReceivedSurvivingData);

    /// <summary>True once every target has confirmed that it has this node's rows.</summary>
    /// <remarks>A target can be ready without them, because other replicas may have supplied its ranges.</remarks>
    public bool HasSentAllRanges => !_scope.RebuildsReplicas || (IsPlanCurrent && _sender.IsDone);

    /// <inheritdoc cref="OrphanedRowHandoff.IsDone"/>
    public bool HasHandedOffOrphans => _orphanHandoff.IsDone;

    /// <inheritdoc cref="OrphanedRowHandoff.FinalRejectedCount"/>
    public long RejectedOrphanCount => _orphanHandoff.FinalRejectedCount;

    /// <summary>The transfers of the pending membership change, or null if there is none.</summary>
    public TransferPlan? Plan { get; private set; }

    private bool IsPlanCurrent => ReferenceEquals(_plannedPlacement, _scope.Placement);

    /// <summary>Compares the current ring with the next to find the ranges that this node sends and receives.</summary>
    public void UpdatePlan()
    {
        _plannedPlacement = _scope.Placement;
        Plan = TransferPlan.FromPlacement(_scope.Self, _scope.Placement);
        _sender.ApplyPlan(Plan);
        _receiver.ApplyPlan(Plan);
        RestartCleanup();
        ScheduleRetry();
    }

    public void Handle(Message.OfTransfer message, NodeId sender)
    {
        switch (message)
        {
            // The source offers a range, and the new replica requests it in batches.
            case Message.TransferOffer offer: _receiver.Handle(offer, sender); break;
            case Message.TransferRequest request: _sender.Handle(request, sender); break;
            case Message.TransferBatch batch: _receiver.Handle(batch, sender); break;
            case Message.TransferPaused paused: _receiver.Handle(paused, sender); break;
            case Message.TransferFinished finished: _sender.Handle(finished, sender); break;

            // A leaving member offers the rows that it does not own to their replicas in the next ring.
            case Message.StrayChecked @checked when _scope.IsLeaving: _orphanHandoff.Handle(@checked, sender); break;
            case Message.StrayRowsMerged merged when _scope.IsLeaving: _orphanHandoff.Handle(merged, sender); break;

            // Before a node deletes a row that it no longer owns, it offers the row to the current replicas.
            case Message.StrayCheck check: _orphanReceiver.Handle(check, sender); break;
            case Message.StrayChecked @checked: _orphanCleanup.Handle(@checked, sender); break;
            case Message.StrayRows rows: _orphanReceiver.Handle(rows, sender); break;
            case Message.StrayRowsMerged merged: _orphanCleanup.Handle(merged, sender); break;
            default: throw _scope.CreateUnsupportedInputException(message);
        }
    }

    public void Handle(NodeTimer.OfTransfer timer)
    {
        switch (timer)
        {
            case NodeTimer.RetryTransfers: Retry(); break;
            case NodeTimer.ServeTransfers due: _sender.Handle(due); break;
            case NodeTimer.BatchesMayFlow rested: _sender.Handle(rested); break;
            case NodeTimer.TransfersRested: _receiver.SendPostponedRequests(); break;
            case NodeTimer.HandStraysOver due: _orphanCleanup.Handle(due); break;
            case NodeTimer.HandOffOrphans due: _orphanHandoff.Handle(due); break;
            default: throw _scope.CreateUnsupportedInputException(timer);
        }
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
        var isFinished = _sender.IsDone && _receiver.IsDone;
        if (_isRetryScheduled || isFinished)
        {
            return;
        }

        _isRetryScheduled = true;
        _scope.Outbox.Schedule(_scope.Options.Transfers.RetryAfter / 2, new NodeTimer.RetryTransfers());
    }

    public void OnStarted()
    {
        if (_scope.Options.Gossip is not null && !IsPlanCurrent)
        {
            UpdatePlan();
        }
    }

    public void Handle(NodeCommand.OfTransfer command)
    {
        var isPaused = command switch
        {
            NodeCommand.PauseTransfers => true,
            NodeCommand.ResumeTransfers => false,
        };
        var isApplied = TrySetPaused(isPaused);
        var state = isPaused ? "are paused" : "have resumed";
        _scope.Outbox.Answer(isApplied
            ? new CommandAnswer.Done(command.Number, $"Transfers {state} on node {_scope.Self}.")
            : new CommandAnswer.Refused(
                command.Number, $"The disk on node {_scope.Self} is full. Free up disk space and try again."));
    }

    private bool TrySetPaused(bool isPaused)
    {
        if (isPaused == _throttle.IsPaused)
        {
            return true;
        }

        var isStored = _throttle.TrySetPaused(isPaused);
        if (!isStored)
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

    /// <summary>Discards the orphaned rows that are held in memory, and scans again.</summary>
    public void RestartCleanup()
    {
        _orphanCleanup.OnPlacementChanged();
        _orphanHandoff.Restart();
    }

    public TransferSnapshot Snapshot() => new(
        _throttle.IsPaused, [.. _sender.GetViews(Plan), .. _receiver.GetViews(Plan)], _orphanCleanup.RemainingCount)
    {
        HasRestoredRows = _scope.HasRestoredRows,
        Orphans = _orphanHandoff.GetStatus(),
    };
}
