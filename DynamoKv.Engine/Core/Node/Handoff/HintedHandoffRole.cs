using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Reaping;
using DynamoKv.Engine.Node.Replicas;
using DynamoKv.Engine.Node.Rollback;

namespace DynamoKv.Engine.Node.Handoff;

/// <summary>Delivers hints when their target recovers and on a timer (Dynamo paper, section 4.6).</summary>
/// <remarks>A delivered hint is removed only after the target acknowledges that exact content.</remarks>
internal sealed class HintedHandoffRole(NodeScope scope, LocalReplica local, HintManager hints)
{
    private static readonly TimeSpan MaxTransitTime = TimeSpan.FromSeconds(1);

    private readonly SortedDictionary<NodeId, HandoffWindow> _windowsByTarget = [];
    private readonly ResurrectionGuard _resurrectionGuard = new(scope, local);
    private bool _isDeliveryScheduled;

    /// <summary>Schedules delivery of the hints stored before the restart.</summary>
    public void OnStarted() => ScheduleDelivery();

    public bool TryStoreHint(Message.ReplicaPut put, NodeId target) => hints.TryStore(put.Operation, target, put.Key, put.Versions);

    public void OnHintStored(Hint hint)
    {
        _windowsByTarget.GetValueOrDefault(hint.Target)?.OnHintStored(hint);
        ScheduleDelivery();
    }

    public void OnPeerRecovered(NodeId peer)
    {
        ForgetLostHints(peer); // Assume that the hints in flight to the peer were lost.
        Deliver(peer);
    }

    public void Handle(Message.OfHandoff message, NodeId sender)
    {
        switch (message)
        {
            case Message.HintDelivery delivery: ReceiveHint(delivery, sender); break;
            case Message.HintAcknowledged acknowledged: HandleAcknowledgement(acknowledged, sender); break;
            case Message.HintRefused: ForgetLostHints(sender); break;
            default: throw new InvalidOperationException($"Node {scope.Self} cannot handle the message type {message.GetType().Name}.");
        }
    }

    public void Handle(NodeTimer.OfHandoff timer)
    {
        switch (timer)
        {
            case NodeTimer.HandoffDue:
                RetryAllTargets();
                break;
            case NodeTimer.HintsMayFlow resume:
                ResumeWindow(resume.Target);
                Deliver(resume.Target);
                break;
            case NodeTimer.DropExpiredHints expiry:
                hints.DropExpired(expiry.Target);
                break;
            default:
                throw new InvalidOperationException($"Node {scope.Self} cannot handle the timer type {timer.GetType().Name}.");
        }
    }

    public void Handle(NodeCommand.OfHandoff command)
    {
        if (command is not NodeCommand.DeliverHints deliver)
        {
            throw new InvalidOperationException($"Node {scope.Self} cannot handle the command type {command.GetType().Name}.");
        }

        var hintCount = 0L;
        foreach (var summary in local.Store.HintTargets)
        {
            if (deliver.Target is null || deliver.Target == summary.Target)
            {
                hintCount += summary.Count;
                ForgetLostHints(summary.Target);
                Deliver(summary.Target, evenIfDown: true);
            }
        }

        scope.Outbox.Answer(new CommandAnswer.Done(command.Number, hintCount == 0
            ? $"Node {scope.Self} has no hints to deliver{(deliver.Target is { } target ? $" to {target}" : "")}."
            : $"Node {scope.Self} is trying to deliver {CountedNoun.Format(hintCount, "hint")}."));
    }

    public HandoffSnapshot Snapshot() => new(
        [.. local.Store.HintTargets.Select(summary => new HintTargetView(
            summary.Target, summary.Count, summary.Bytes, summary.Oldest, scope.IsReachable(summary.Target), _windowsByTarget.GetValueOrDefault(summary.Target)?.Count ?? 0))],
        hints.OverflowCount,
        hints.ExpiredCount);

    private void ScheduleDelivery()
    {
        if (!_isDeliveryScheduled && scope.Options.Handoff is { } options && local.Store.HintTargets.Count > 0)
        {
            _isDeliveryScheduled = true;
            scope.Outbox.Schedule(options.DeliverEvery, new NodeTimer.HandoffDue());
        }
    }

    private void RetryAllTargets()
    {
        _isDeliveryScheduled = false;
        foreach (var summary in local.Store.HintTargets)
        {
            hints.DropExpired(summary.Target);
            ForgetLostHints(summary.Target, allowsTransit: true); // Resend the hints that were not acknowledged.
            Deliver(summary.Target);
        }

        ScheduleDelivery();
    }

    // If the host does not report the target's queue, every unacknowledged hint counts as lost.
    private void ForgetLostHints(NodeId target, bool allowsTransit = false)
    {
        if (scope.QueuedRows is null)
        {
            _windowsByTarget.Remove(target);
            return;
        }

        if (!_windowsByTarget.TryGetValue(target, out var window))
        {
            return;
        }

        // A hint that is missing from the queue may be in transit, or its acknowledgement may be. The node checks again
        // at the next interval, or sooner if the interval is long.
        var interval = scope.Options.Handoff!.DeliverEvery;
        var grace = !allowsTransit ? TimeSpan.Zero : interval < MaxTransitTime ? interval : MaxTransitTime;
        var isWaiting = window.RemoveLost((key, digest) => IsQueued(target, key, digest), scope.Now, grace);
        if (isWaiting && grace < interval && !window.IsRetryScheduled)
        {
            scope.Outbox.Schedule(grace, new NodeTimer.HintsMayFlow(target));
        }
    }

    private void ResumeWindow(NodeId target)
    {
        var window = _windowsByTarget.GetValueOrDefault(target);
        window?.IsRetryScheduled = false;
        if (scope.QueuedRows is not null)
        {
            window?.RemoveLost((key, digest) => IsQueued(target, key, digest), scope.Now, MaxTransitTime);
        }
    }

    private bool IsQueued(NodeId target, Key key, ulong digest) =>
        scope.QueuedRows?.HasHint(scope.Self, target, key, digest) == true;

    private void Deliver(NodeId target, bool evenIfDown = false)
    {
        if (scope.Options.Handoff is not { } options)
        {
            return;
        }

        var isMember = scope.Placement?.HasMember(target) == true;
        if (!isMember && (evenIfDown || scope.IsReachable(target) || scope.IsPresumedLost(target)))
        {
            RedirectToCurrentReplicas(target);
        }

        if (!isMember || !(evenIfDown || scope.IsReachable(target)))
        {
            return;
        }

        if (!_windowsByTarget.TryGetValue(target, out var window))
        {
            _windowsByTarget.Add(target, window = new HandoffWindow(options.Window, scope.ScanThrottle.PageBytes));
        }

        foreach (var key in GetDeliverableKeys(target, window, options.Window))
        {
            if (window.IsFull || window.IsInFlight(key) || hints.ReadOrDropDamaged(target, key) is not { } hint)
            {
                continue;
            }

            if (IsQueued(target, key, hint.Versions.Digest))
            {
                window.Add(hint); // The window lost track of the hint, for example because this node restarted.
                continue;
            }

            if (!scope.TryAdmitBackgroundWork(BackgroundWorkKind.Handoff))
            {
                ScheduleAdmissionRetry(target, window);
                return;
            }

            window.Add(hint);
            scope.Outbox.Send(target, new Message.HintDelivery(hint.Key, hint.Versions));
        }
    }

    // Skipping the withheld hints can be expensive, so an auditing node refills only an empty window.
    private IReadOnlyList<Key> GetDeliverableKeys(NodeId target, HandoffWindow window, int count) =>
        scope.Recovery.Phase switch
        {
            RecoveryPhase.Normal => local.Store.HintKeysFor(target, count),
            RecoveryPhase.Waiting when window.Count == 0 => ReadPastWithheldKeys(target, count),
            _ => [],
        };

    private List<Key> ReadPastWithheldKeys(NodeId target, int count)
    {
        for (var limit = count; ; limit *= 2)
        {
            var oldest = local.Store.HintKeysFor(target, limit);
            var deliverable = oldest.Where(key => !scope.Recovery.IsWithheld(key)).Take(count).ToList();
            if (deliverable.Count == count || oldest.Count < limit)
            {
                return deliverable;
            }
        }
    }

    // Without this retry, hints denied by admission control would wait for a full delivery interval.
    private void ScheduleAdmissionRetry(NodeId target, HandoffWindow window)
    {
        if (!window.IsRetryScheduled && scope.Options.Admission is { } admission)
        {
            window.IsRetryScheduled = true;
            scope.Outbox.Schedule(admission.RetryAfter, new NodeTimer.HintsMayFlow(target));
        }
    }

    // The target has left the cluster, so its hints go to each key's current replicas.
    private void RedirectToCurrentReplicas(NodeId target)
    {
        var keys = local.Store.HintKeysFor(target, scope.Options.Handoff!.Window);
        var (redirected, remainingBytes) = (0, scope.ScanThrottle.PageBytes);
        foreach (var key in keys)
        {
            if (remainingBytes <= 0 || hints.ReadOrDropDamaged(target, key) is not { } hint)
            {
                continue;
            }

            if (!RedirectToCurrentReplicas(hint))
            {
                return;
            }

            (redirected, remainingBytes) = (redirected + 1, remainingBytes - hint.Bytes);
        }

        if (redirected > 0 && (keys.Count >= scope.Options.Handoff.Window || remainingBytes <= 0))
        {
            // Yield so that queued inputs run first.
            scope.Outbox.Schedule(TimeSpan.Zero, new NodeTimer.HintsMayFlow(target));
        }
    }

    // Returns false, and keeps the hint, if the disk is full.
    private bool RedirectToCurrentReplicas(Hint hint)
    {
        var owners = scope.GetReplicaGroup(hint.Key).Primaries;
        foreach (var owner in owners)
        {
            var isStored = owner == scope.Self
                ? local.Merge(null, hint.Key, hint.Versions, StoreReason.HandedOff)
                : hints.TryStore(null, owner, hint.Key, hint.Versions);
            if (!isStored)
            {
                return false;
            }
        }

        hints.Remove(hint);
        scope.Outbox.Trace(new TraceEvent.HintRedirected(hint.Target, hint.Key, owners));
        return true;
    }

    // A removed member may have missed a reaping vote, so its hints could resurrect deleted keys.
    private void ReceiveHint(Message.HintDelivery delivery, NodeId sender)
    {
        var isStored = scope.Placement?.Former.Contains(sender) == true
            ? _resurrectionGuard.TryAccept(delivery.Key, delivery.Versions, StoreReason.HandedOff)
            : local.Merge(null, delivery.Key, delivery.Versions, StoreReason.HandedOff);
        scope.Outbox.Send(sender, isStored
            ? new Message.HintAcknowledged(delivery.Key, delivery.Versions.Digest)
            : new Message.HintRefused(delivery.Key));
    }

    private void HandleAcknowledgement(Message.HintAcknowledged message, NodeId target)
    {
        _windowsByTarget.GetValueOrDefault(target)?.Remove(message.Key);
        if (local.Store.ReadHint(target, message.Key) is { } hint && hint.Versions.Digest == message.Digest)
        {
            hints.Remove(hint); // Only an unchanged hint is removed. A changed hint is sent again.
            scope.Counters.HintsDelivered++;
            scope.Outbox.Trace(new TraceEvent.HintDelivered(target, message.Key));
        }

        Deliver(target);
    }
}
