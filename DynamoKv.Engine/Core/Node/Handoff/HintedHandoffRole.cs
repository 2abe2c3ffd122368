using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Reaping;
using DynamoKv.Engine.Node.Replicas;
using DynamoKv.Engine.Node.Rollback;

namespace DynamoKv.Engine.Node.Handoff;

/// <summary>Keeps writes for an unreachable replica, and delivers them later (Dynamo paper, section 4.6).</summary>
/// <remarks>
/// <para>
/// With a sloppy quorum, <see cref="Writes.WriteCoordinator"/> sends an unreachable replica's copy of a write to a
/// fallback node, and names the replica as the target. Handoff then takes four steps:
/// </para>
/// <list type="number">
/// <item>The fallback node stores the write on disk as a hint, apart from its own rows, and acknowledges it.</item>
/// <item>When the target is reachable again, the fallback node sends it the hint.</item>
/// <item>The target merges the hint's versions with its own, and acknowledges them.</item>
/// <item>Only then does the fallback node delete the hint.</item>
/// </list>
/// <para>
/// A hint is lost if the fallback node loses its disk, or drops it at an age or size limit.
/// <see cref="AntiEntropy.AntiEntropyRole"/> then repairs the target from any replica that has the write.
/// <see cref="PlainHintPolicy"/> drops a hint even if no replica has it, but a real node follows
/// <see cref="SafeHintPolicy"/>.
/// </para>
/// </remarks>
internal sealed class HintedHandoffRole(NodeScope scope, LocalReplica local, HintManager hints)
{
    private readonly Dictionary<NodeId, InFlightHints> _inFlightByTarget = []; // Never enumerated.
    private readonly HintRedirector _redirector = new(scope, local, hints);
    private readonly ResurrectionGuard _resurrectionGuard = new(scope, local);
    // The targets whose disks have refused a hint in this interval. Refilling their windows would resend that hint.
    private readonly HashSet<NodeId> _fullTargets = [];
    private bool _isDeliveryScheduled;

    /// <summary>Step 1, on the fallback node. Returns false if the node cannot store the hint.</summary>
    /// <remarks>
    /// <see cref="ReplicaRole"/> calls this for a put that names a target, and then acknowledges the put. The hint
    /// manager merges the versions into any earlier hint for that target and key, and calls <see cref="OnHintStored"/>.
    /// </remarks>
    public bool TryStoreHint(Message.ReplicaPut put, NodeId target) =>
        hints.TryAccept(put.Operation, target, put.Key, put.Versions);

    public void OnHintStored(Hint hint)
    {
        FindInFlight(hint.Target)?.OnHintStored(hint);
        ScheduleDelivery();
    }

    private void ScheduleDelivery()
    {
        if (_isDeliveryScheduled || scope.Options.Handoff is not { } options)
        {
            return;
        }

        if (local.Store.HintTargets.Count > 0)
        {
            _isDeliveryScheduled = true;
            scope.Outbox.Schedule(options.DeliverEvery, new NodeTimer.HandoffDue());
        }
    }

    // Step 2, on the fallback node: deliver at every interval, and as soon as a target recovers.
    private void DeliverToAllTargets()
    {
        _isDeliveryScheduled = false;
        _fullTargets.Clear();
        foreach (var summary in local.Store.HintTargets)
        {
            hints.Policy.DropOldHints(summary.Target);
            FindInFlight(summary.Target)?.OnIntervalEnded();
            Deliver(summary.Target);
        }

        ScheduleDelivery();
    }

    /// <summary>Called when a peer that was suspected or down sends a message or a heartbeat.</summary>
    public void OnPeerRecovered(NodeId peer)
    {
        FindInFlight(peer)?.OnTargetRecovered();
        Deliver(peer);
    }

    /// <summary>A restarted real node catches up at once, and would pull the rows of its hints too.</summary>
    public void OnPeerRestarted(NodeId peer)
    {
        if (scope.RecoveryPolicy.ContinuesAtOnce)
        {
            Deliver(peer);
        }
    }

    private void Deliver(NodeId target, bool evenIfDown = false)
    {
        if (scope.Options.Handoff is null)
        {
            return;
        }

        var isMember = scope.Placement?.HasMember(target) == true;
        var canSend = evenIfDown || scope.IsReachable(target);
        if (isMember && canSend)
        {
            SendHints(target);
        }
        else if (!isMember)
        {
            RedirectHintsOfFormerMember(target, canSend);
        }
    }

    // The window limits the unacknowledged hints, so that a backlog does not flood a target that has just recovered.
    private void SendHints(NodeId target)
    {
        var inFlight = FindInFlight(target) ?? (_inFlightByTarget[target] = new(scope, hints.Policy, target));
        var batch = new List<Hint>();
        foreach (var key in GetDeliverableKeys(target, inFlight, hints.Policy.Window))
        {
            var hint = inFlight.IsFull || inFlight.Contains(key) ? null : hints.ReadOrDropDamaged(target, key);
            if (hint is null)
            {
                continue;
            }

            var isAdmitted = scope.TryAdmitBackgroundWork(BackgroundWorkKind.Handoff);
            if (!isAdmitted)
            {
                ScheduleAdmissionRetry(target, inFlight);
                break;
            }

            inFlight.Add(hint);
            batch.Add(hint);
        }

        var backlog = CountBacklog(target, inFlight);
        foreach (var hint in batch)
        {
            scope.Outbox.Send(target, new Message.HintDelivery(hint.Key, hint.Versions) { Backlog = backlog });
        }

        inFlight.EndRefill();
    }

    // Step 3, on the target. Merging is idempotent, so a hint that arrives twice or late does no harm.
    private void ReceiveHint(Message.HintDelivery delivery, NodeId sender)
    {
        if (!hints.Policy.AcceptsDeliveries)
        {
            scope.RecoveryResponder.Respond(sender, new Message.HintRefused(delivery.Key));
            return;
        }

        // The cluster may have removed tombstones since a member left, so its hints could resurrect deleted keys.
        var isFromMember = !scope.IsFormerMember(sender);
        var isStored = isFromMember
            ? local.Merge(operation: null, delivery.Key, delivery.Versions, StoreReason.HandedOff)
            : _resurrectionGuard.TryAccept(delivery.Key, delivery.Versions, StoreReason.HandedOff);
        scope.RecoveryResponder.Respond(sender, isStored
            ? new Message.HintAcknowledged(delivery.Key, delivery.Versions.Digest)
            : new Message.HintRefused(delivery.Key));
        if (isStored)
        {
            scope.Roles.OnHintReceived(delivery, sender);
        }
    }

    // Step 4, on the fallback node. If a later write has changed the hint's digest, the hint is kept and sent again.
    private void HandleAcknowledgement(Message.HintAcknowledged message, NodeId target)
    {
        var inFlight = FindInFlight(target);
        inFlight?.RecordAcknowledgement(message.Key);
        hints.Retirement.RecordResponse(target, message.Key, message.Digest);
        if (local.Store.ReadHint(target, message.Key) is { } hint && hint.Versions.Digest == message.Digest)
        {
            hints.Remove(hint);
            scope.Counters.HintsDelivered++;
            scope.Outbox.Trace(new TraceEvent.HintDelivered(target, message.Key));
        }

        if (!_fullTargets.Contains(target) && inFlight?.TryBeginRefill() != false)
        {
            Deliver(target);
        }
    }

    public void Handle(Message.OfHandoff message, NodeId sender)
    {
        switch (message)
        {
            case Message.HintDelivery delivery: ReceiveHint(delivery, sender); break;
            case Message.HintAcknowledged acknowledged: HandleAcknowledgement(acknowledged, sender); break;
            case Message.HintRefused refused: HandleRefusal(refused, sender); break;
            default: throw scope.CreateUnsupportedInputException(message);
        }
    }

    public void Handle(NodeTimer.OfHandoff timer)
    {
        switch (timer)
        {
            case NodeTimer.HandoffDue:
                DeliverToAllTargets();
                break;
            case NodeTimer.HintsMayFlow resume: // A delivery that was postponed continues.
                FindInFlight(resume.Target)?.Resume();
                Deliver(resume.Target);
                break;
            case NodeTimer.HintsUnanswered unanswered:
                ResendIfUnanswered(unanswered);
                break;
            case NodeTimer.DropExpiredHints expiry:
                hints.Policy.DropOldHints(expiry.Target);
                break;
            case NodeTimer.HintOffersDue due:
                hints.Retirement.Handle(due);
                break;
            default:
                throw scope.CreateUnsupportedInputException(timer);
        }
    }

    /// <summary>Delivers hints on an operator's request, even to targets that appear to be down.</summary>
    public void Handle(NodeCommand.OfHandoff command)
    {
        if (command is not NodeCommand.DeliverHints deliver)
        {
            throw scope.CreateUnsupportedInputException(command);
        }

        var hintCount = 0L;
        foreach (var summary in local.Store.HintTargets)
        {
            if (deliver.Target is null || deliver.Target == summary.Target)
            {
                hintCount += summary.Count;
                _fullTargets.Remove(summary.Target);
                FindInFlight(summary.Target)?.Clear();
                Deliver(summary.Target, evenIfDown: true);
            }
        }

        scope.Outbox.Answer(new CommandAnswer.Done(command.Number, hintCount == 0
            ? $"Node {scope.Self} has no hints to deliver{(deliver.Target is { } target ? $" to {target}" : "")}."
            : $"Node {scope.Self} is trying to deliver {CountedNoun.Format(hintCount, "hint")}."));
    }

    /// <summary>Schedules delivery of the hints stored before the restart.</summary>
    public void OnStarted() => ScheduleDelivery();

    public HandoffSnapshot Snapshot()
    {
        var targets = local.Store.HintTargets.Select(summary => new HintTargetView(
            summary.Target, summary.Count, summary.Bytes, summary.Oldest, scope.IsReachable(summary.Target),
            FindInFlight(summary.Target)?.Count ?? 0)
        {
            Overdue = hints.Retirement.CountOverdue(summary),
            DiskBytes = summary.DiskBytes,
        });
        return new([.. targets], hints.OverflowCount, hints.ExpiredCount);
    }

    // The next interval tries again.
    private void HandleRefusal(Message.HintRefused message, NodeId sender)
    {
        var areBothStaying = !scope.IsFormerMember(scope.Self) && scope.Placement?.Next?.HasMember(sender) != false;
        var isFull = scope.HasDiskReserve && areBothStaying; // Such a member has no other reason to refuse.
        if (isFull)
        {
            _fullTargets.Add(sender);
        }

        // Otherwise, the hint keeps its place, because the next acknowledgement would send a whole batch again.
        if (isFull || !hints.Policy.DeliversInBatches)
        {
            FindInFlight(sender)?.Clear();
        }

        FindInFlight(sender)?.RecordRefusal(message.Key);
        hints.Retirement.RecordResponse(sender, message.Key, storedDigest: null);
    }

    private void ResendIfUnanswered(NodeTimer.HintsUnanswered timer)
    {
        if (FindInFlight(timer.Target)?.Handle(timer) == true)
        {
            Deliver(timer.Target);
        }
    }

    private InFlightHints? FindInFlight(NodeId target) => _inFlightByTarget.GetValueOrDefault(target);

    // The target's anti-entropy waits for these hints.
    private long CountBacklog(NodeId target, InFlightHints inFlight) =>
        inFlight.IsFull && scope.RecoveryPolicy.AdaptsToLinks && scope.Supports(target, WireVersion.FlowControl)
            ? Math.Max(0, hints.GetTotals(target).Count - inFlight.Count)
            : 0;

    // Without this retry, hints denied by admission control would wait for a full delivery interval.
    private void ScheduleAdmissionRetry(NodeId target, InFlightHints inFlight)
    {
        if (!inFlight.IsRetryScheduled && scope.Options.Admission is { } admission)
        {
            inFlight.IsRetryScheduled = true;
            scope.Outbox.Schedule(admission.RetryAfter, new NodeTimer.HintsMayFlow(target));
        }
    }

    // The target has left the cluster, so its hints go to each key's current replicas. A wrong presumption is harmless,
    // because those replicas own the keys whether the target is running or not.
    private void RedirectHintsOfFormerMember(NodeId target, bool canSend)
    {
        if (canSend || scope.IsPresumedLost(target))
        {
            _redirector.Redirect(target);
        }
    }

    // After a disk rollback, a node withholds the keys that it has not audited yet (docs/adr/0068).
    // Skipping the withheld hints can be expensive, so a node that waits for its audit refills only an empty window.
    private IReadOnlyList<Key> GetDeliverableKeys(NodeId target, InFlightHints inFlight, int count) =>
        scope.Recovery.Phase switch
        {
            RecoveryPhase.Normal => local.Store.HintKeysFor(target, count),
            RecoveryPhase.Waiting when inFlight.Count == 0 => ReadPastWithheldKeys(target, count),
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
}
