using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Pulls the ranges that this node will own, and requests the next batch after storing one.</summary>
/// <remarks>
/// On real nodes, each batch from a move's source suspends the streams from the other owners, but a heartbeat or an
/// offer does not. A suspended stream keeps its cursor, never counts as done, and resumes if the source delivers
/// nothing for four retry intervals.
/// </remarks>
internal sealed class TransferReceiver(
    NodeScope scope, LocalReplica local, TransferStateStore stateStore, TransferThrottle throttle)
{
    private readonly IncomingTransferInitializer _initializer = new(scope, stateStore);
    private TransferPlan? _plan;
    private ImmutableArray<IncomingTransfer> _incoming = [];
    private bool _isResting;

    private TransferOptions Options => scope.Options.Transfers;

    // How long a source may take for its next batch before the other replicas supply its ranges.
    private TimeSpan Patience => Options.RetryAfter * (Options.PatienceRetries + 1);

    /// <summary>True if all incoming transfers are complete or no membership change is in progress.</summary>
    public bool IsDone => _incoming.All(incoming => incoming.IsDone);

    /// <summary>True if all the missing data is on silent members that an operator has forgotten.</summary>
    /// <remarks>The transfers from those members stay open, and continue if one of them returns in time.</remarks>
    public bool HasReceivedSurvivingData => _incoming.All(incoming => incoming.IsDone || AwaitsOnlyLostData(incoming));

    public void ApplyPlan(TransferPlan? plan)
    {
        _plan = plan;
        _incoming = _initializer.CreateTransfers(plan, _incoming);
        foreach (var incoming in _incoming)
        {
            foreach (var stream in GetUnfinishedStreams(incoming))
            {
                StartStream(incoming, stream);
            }
        }
    }

    public void Handle(Message.TransferOffer offer, NodeId sender)
    {
        if (FindTransfer(offer.Epoch, offer.Move) is not { } incoming || incoming.Move.Source != sender)
        {
            return; // This node has not seen the membership change yet. The source will repeat the offer.
        }

        var stream = incoming.SourceStream;
        stream.RecordResponse(isPaused: false);
        stream.KeysTotal = offer.Keys;
        if (!NeedsMoreRows(incoming, stream))
        {
            scope.Outbox.Send(sender, new Message.TransferFinished(offer.Epoch, offer.Move));
        }
        else
        {
            // Resend the request, which the source may have ignored before it saw the membership change.
            RequestNextBatch(incoming, stream);
        }
    }

    public void Handle(Message.TransferPaused paused, NodeId sender)
    {
        var incoming = FindTransfer(paused.Epoch, paused.Move);
        if (incoming?.FindStream(sender) is not { } stream)
        {
            return;
        }

        stream.RecordResponse(isPaused: !paused.HasCorruptRows);
        if (stream == incoming.SourceStream)
        {
            incoming.ResumeReplacements();
        }

        if (!paused.HasCorruptRows)
        {
            return;
        }

        // A source that stays hands off its intact rows later, as orphaned rows. One that leaves waits for a repair.
        stream.Error = $"{sender} has corrupt rows. Run 'admin repair', and rebuild {sender} if that does not help";
        if (sender == incoming.Move.Source && !incoming.IsDone && _plan!.CanReplaceSource(sender))
        {
            ReplaceSource(incoming);
        }
    }

    public void Handle(Message.TransferBatch batch, NodeId sender)
    {
        var incoming = FindTransfer(batch.Epoch, batch.Move);
        if (incoming?.FindStream(sender) is not { } stream)
        {
            return;
        }

        stream.RecordResponse(isPaused: false);
        stream.KeysTotal = batch.KeysTotal;
        if (stream.Progress.IsDone || stream.Progress.Cursor != batch.After)
        {
            StoreIfEarly(stream, batch); // Otherwise, the batch is stale or a duplicate.
            return;
        }

        var wasDone = incoming.IsDone;
        if (!TryStoreBatch(incoming, stream, batch))
        {
            return; // The disk is full. The retry timer requests the batch again.
        }

        RecordBatchProgress(stream, batch);
        if (stream == incoming.SourceStream && batch.Next != batch.After)
        {
            SuspendReplacements(incoming);
        }

        if (incoming.IsDone && !wasDone)
        {
            CompleteTransfer(incoming);
        }
        else if (NeedsMoreRows(incoming, stream))
        {
            RequestAfterRest(incoming, stream);
        }
    }

    public void SendPostponedRequests()
    {
        _isResting = false;
        foreach (var incoming in _incoming)
        {
            var postponed = incoming.Streams.Where(one => one.IsRequestPostponed && NeedsMoreRows(incoming, one));
            foreach (var stream in postponed)
            {
                RequestNextBatch(incoming, stream);
            }
        }
    }

    /// <summary>Resends timed-out requests and replaces sources that appear lost.</summary>
    public void RetryTimedOutRequests()
    {
        if (throttle.IsPaused)
        {
            return;
        }

        foreach (var incoming in _incoming)
        {
            foreach (var stream in GetUnfinishedStreams(incoming))
            {
                if (!HasTimedOut(stream) || !CanRequest(incoming, stream))
                {
                    continue;
                }

                stream.RecordTimeout();
                RequestNextBatch(incoming, stream);
            }

            if (!incoming.IsDone && AppearsLost(incoming.SourceStream) && _plan!.CanReplaceSource(incoming.Move.Source))
            {
                ReplaceSource(incoming);
            }
        }
    }

    public void RequestAllPending()
    {
        foreach (var incoming in _incoming)
        {
            foreach (var stream in GetUnfinishedStreams(incoming))
            {
                RequestNextBatch(incoming, stream);
            }
        }
    }

    public IEnumerable<TransferView> GetViews(TransferPlan? plan) => plan is null ? [] :
        from incoming in _incoming
        from stream in incoming.Streams
        let isDraining = incoming.IsDone && NeedsMoreRows(incoming, stream) && scope.IsReachable(stream.Sender)
        select stream.ToView(scope, plan, incoming, throttle.IsPaused, isDraining);

    private static IncomingTransferStream[] GetUnfinishedStreams(IncomingTransfer incoming) =>
        incoming.IsDone ? [] : [.. incoming.Streams.Where(stream => !stream.Progress.IsDone)];

    // Resend a request from an earlier plan, because its response would be stale. A new stream waits for an offer,
    // unless speed matters: this node has ignored the offers of the sources that knew the plan first.
    private void StartStream(IncomingTransfer incoming, IncomingTransferStream stream)
    {
        var isUrgent =
            scope.RecoveryPolicy.ContinuesAtOnce && Options.KeysPerSecond is null && stream == incoming.SourceStream;
        if (stream.HasSentRequest || isUrgent)
        {
            RequestNextBatch(incoming, stream);
        }
        else
        {
            stream.StartWaiting(scope.Now);
        }
    }

    // A leaving source may hold writes that the other replicas lack, and its disk may be discarded after the change.
    // If it returns in time, its offer restarts its stream, and it is not ready until that stream has ended.
    private bool NeedsMoreRows(IncomingTransfer incoming, IncomingTransferStream stream) => !stream.Progress.IsDone
        && (!incoming.IsDone || (stream == incoming.SourceStream && MustDrainSource(incoming)));

    private bool MustDrainSource(IncomingTransfer incoming) =>
        scope.RebuildsReplicas && _plan!.Removes(incoming.Move.Source);

    private bool AwaitsOnlyLostData(IncomingTransfer incoming) => TransferSuppliers.FindMissing(
        _plan!,
        incoming.Move,
        hasSupplied: member => incoming.FindStream(member) is { Progress.IsDone: true },
        maySkip: scope.Roles.MaySkip).IsEmpty;

    // A wrong presumption only asks all the other replicas as well. For W = 1, see "A key moved while every node that
    // acknowledged a write was unreachable" in guarantees.md.
    private bool AppearsLost(IncomingTransferStream stream)
    {
        // On a slow link, the source's heartbeats wait behind its batches.
        if (scope.RecoveryPolicy.AdaptsToLinks && scope.Now - stream.LastBatchAt < Patience)
        {
            return false;
        }

        var hasExhaustedRetries = stream.ConsecutiveTimeouts > Options.PatienceRetries;
        return scope.IsPresumedLost(stream.Sender) || (hasExhaustedRetries && IsUnavailable(stream.Sender));
    }

    // A peer that never sent a heartbeat is never marked down, so it needs a separate check.
    private bool IsUnavailable(NodeId source) => !scope.IsReachable(source)
        || (scope.Options.Gossip is not null && !scope.FailureDetector.HasReceivedHeartbeat(source));

    private bool HasTimedOut(IncomingTransferStream stream) => scope.Now - stream.WaitingSince >= Options.RetryAfter;

    // A request acknowledges the stored batches, so a retry must not end the wait for the clients or the rate limit.
    private bool CanRequest(IncomingTransfer incoming, IncomingTransferStream stream) =>
        !throttle.IsPaused && !incoming.IsSuspended(stream, scope.Now) && !(_isResting && stream.IsRequestPostponed);

    private IncomingTransfer? FindTransfer(long epoch, ulong move) =>
        epoch == _plan?.Epoch ? _incoming.FirstOrDefault(incoming => incoming.Move.Digest == move) : null;

    private void RequestAfterRest(IncomingTransfer incoming, IncomingTransferStream stream)
    {
        var rest = RecoveryResponder.GetDelay(scope.RecoveryPolicy, Options.RetryAfter / 2);
        if (rest == TimeSpan.Zero)
        {
            RequestNextBatch(incoming, stream);
            return;
        }

        stream.IsRequestPostponed = true;
        if (!_isResting)
        {
            _isResting = true;
            scope.Outbox.Schedule(rest, new NodeTimer.TransfersRested());
        }
    }

    private void RequestNextBatch(IncomingTransfer incoming, IncomingTransferStream stream)
    {
        if (!CanRequest(incoming, stream))
        {
            return;
        }

        if (!stream.HasSentRequest && stream.IsResumed)
        {
            scope.Outbox.Trace(new TraceEvent.TransferResumed(stream.Sender, stream.Progress.KeyCount));
        }
        else if (!stream.HasSentRequest)
        {
            var reason = _plan!.FormatReason(incoming.Move);
            scope.Outbox.Trace(new TraceEvent.TransferStarted(stream.Sender, incoming.Move.Ranges.Length, reason));
        }

        stream.RecordRequest(scope.Now);
        var maxKeys = Options.ExplicitBatchKeys ?? scope.RecoveryPolicy.Limits.Keys;
        scope.Outbox.Send(stream.Sender, new Message.TransferRequest(
            _plan!.Epoch, incoming.Move.Digest, stream.ReplacedSource, stream.Progress.Cursor, maxKeys));
    }

    private bool TryStoreBatch(IncomingTransfer incoming, IncomingTransferStream stream, Message.TransferBatch batch)
    {
        var isStored = TryMergeRows(batch);
        var progress = stream.Progress.After(batch);
        progress = isStored ? stream.EarlyBatches.Advance(progress) : progress;
        isStored = isStored && stateStore.TrySaveProgress(incoming.Move, stream.Sender, progress);
        stream.Progress = isStored ? progress : stream.Progress;
        stream.Error = isStored ? null : $"the disk on {scope.Self} is full";
        return isStored;
    }

    private void StoreIfEarly(IncomingTransferStream stream, Message.TransferBatch batch)
    {
        var isEarly = !stream.Progress.IsDone && stream.EarlyBatches.Accepts(batch, stream.Progress.Cursor);
        if (scope.RecoveryPolicy.IdleLimits.Window > 1 && isEarly && TryMergeRows(batch))
        {
            stream.EarlyBatches.Add(batch);
            RecordBatchProgress(stream, batch);
        }
    }

    private bool TryMergeRows(Message.TransferBatch batch) =>
        batch.Rows.All(row => local.Merge(null, row.Key, row.Versions, StoreReason.Transferred));

    private void RecordBatchProgress(IncomingTransferStream stream, Message.TransferBatch batch)
    {
        var bytes = batch.Rows.Sum(row => RowWeight.FromVersions(row.Key, row.Versions).Bytes);
        stream.LastBatchAt = scope.Now;
        stream.Meter.Record(scope.Now, batch.Rows.Length, bytes);
        var done = stream.Progress.KeyCount;
        var total = stream.Progress.IsDone ? done : Math.Max(done, batch.KeysTotal);
        stream.KeysTotal = total;
        scope.Counters.KeysTransferred += batch.Rows.Length;
        if (batch.Rows.Length > 0)
        {
            scope.Outbox.Trace(new TraceEvent.TransferBatchStored(stream.Sender, batch.Rows.Length, done, total));
        }
    }

    private void CompleteTransfer(IncomingTransfer incoming)
    {
        scope.Counters.TransfersCompleted++;
        var reason = _plan!.FormatReason(incoming.Move);
        scope.Outbox.Trace(new TraceEvent.TransferCompleted(incoming.Move.Source, incoming.ReceivedKeyCount, reason));
        foreach (var stream in incoming.Streams.Where(stream => !NeedsMoreRows(incoming, stream)))
        {
            scope.Outbox.Send(stream.Sender, new Message.TransferFinished(_plan!.Epoch, incoming.Move.Digest));
        }
    }

    // Only progress counts, because a source may respond without delivering. It gets as long for its next batch as it
    // had before it was replaced, because a rate limit makes the batches of its targets take turns.
    private void SuspendReplacements(IncomingTransfer incoming)
    {
        if (scope.Environment.Profile.Has(ProtocolFeatures.SinglePathTransfers))
        {
            incoming.SuspendReplacements(until: scope.Now + Patience);
        }
    }

    private void ReplaceSource(IncomingTransfer incoming)
    {
        if (incoming.IsSourceReplaced || incoming.Move.Others.IsEmpty)
        {
            return;
        }

        scope.Outbox.Trace(new TraceEvent.TransferSourceReplaced(incoming.Move.Source, incoming.Move.Others));
        _initializer.ReplaceSource(incoming, _plan!);
        foreach (var stream in incoming.Streams.Skip(1))
        {
            RequestNextBatch(incoming, stream);
        }
    }
}
