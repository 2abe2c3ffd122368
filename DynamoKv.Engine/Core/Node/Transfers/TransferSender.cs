using DynamoKv.Engine.Node.AntiEntropy;
using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Serves transfer batches from the local store, queuing at most one request per transfer.</summary>
internal sealed class TransferSender(
    NodeScope scope, LocalReplica local, TransferThrottle throttle, ReplicaRebuild rebuild)
{
    private readonly List<OutgoingTransfer> _outgoing = [];
    private readonly Dictionary<NodeId, RecoveryWindow> _windowsByTarget = []; // Never enumerated.
    // A transfer is queued at most once, and only while it has a request.
    private readonly Queue<OutgoingTransfer> _queue = [];
    private TransferPlan? _plan;
    private bool _isServeScheduled;

    private TransferOptions Options => scope.Options.Transfers;

    public bool IsDone => _outgoing.TrueForAll(outgoing => outgoing.IsDone || !outgoing.IsPlannedSource);

    /// <summary>Replaces the plan and offers this node's ranges to their targets.</summary>
    public void ApplyPlan(TransferPlan? plan)
    {
        var before = _outgoing.ToImmutableArray();
        _plan = plan;
        _outgoing.Clear();
        _queue.Clear();
        _windowsByTarget.Clear();
        if (plan is null)
        {
            return;
        }

        foreach (var move in plan.Moves)
        {
            if (move.Source == scope.Self)
            {
                var known = before.FirstOrDefault(old => old.IsPlannedSource && old.Move.Digest == move.Digest);
                SendOffer(AddTransfer(move, known));
            }
        }
    }

    public void Handle(Message.TransferRequest request, NodeId sender)
    {
        if (FindOrAddTransfer(request, sender) is not { } outgoing)
        {
            return; // One of the two nodes has not seen the membership change yet. The target will retry.
        }

        outgoing.LastContactAt = scope.Now;
        if (outgoing.Batches.TryAccept(request.After))
        {
            outgoing.Request = request;
            ServeTransfersTo(sender);
        }
    }

    public void Handle(Message.TransferFinished finished, NodeId sender)
    {
        foreach (var outgoing in _outgoing)
        {
            if (finished.Epoch == _plan?.Epoch && IsMove(outgoing.Move, sender, finished.Move))
            {
                outgoing.IsDone = true;
                outgoing.Batches.AcknowledgeAll();
                outgoing.Request = outgoing.IsQueued ? outgoing.Request : null;
            }
        }

        ServeTransfersTo(sender);
    }

    public void Handle(NodeTimer.BatchesMayFlow rested)
    {
        _windowsByTarget.GetValueOrDefault(rested.Target)?.EndRest();
        ServeTransfersTo(rested.Target);
    }

    public void Handle(NodeTimer.ServeTransfers due)
    {
        _isServeScheduled = false;
        ServeNextRequest();
    }

    public void ResendOffers()
    {
        foreach (var outgoing in _outgoing)
        {
            var hadRecentContact = scope.Now - outgoing.LastContactAt < Options.RetryAfter;
            if (outgoing is { IsPlannedSource: true, IsDone: false } && !hadRecentContact)
            {
                SendOffer(outgoing);
            }
        }
    }

    public IEnumerable<TransferView> GetViews(TransferPlan? plan) =>
        plan is null ? [] : _outgoing.Select(outgoing => outgoing.ToView(scope, plan, throttle.IsPaused));

    private static bool IsMove(RangeMove move, NodeId target, ulong digest) =>
        move.Target == target && move.Digest == digest;

    private OutgoingTransfer AddTransfer(RangeMove move, OutgoingTransfer? known)
    {
        var isPlannedSource = move.Source == scope.Self;
        var batches = new SentBatches(GetWindow(move.Target), isLastAcknowledged: isPlannedSource);
        var outgoing = new OutgoingTransfer(move, isPlannedSource, batches)
        {
            KeysTotal = _plan!.EstimateKeyCount(move, local.Statistics.Keys),
            WasOffered = known?.WasOffered ?? false,
        };
        _outgoing.Add(outgoing);
        return outgoing;
    }

    // All transfers to one target use the same link. Only in the plain protocol does each have its own batch in flight.
    private RecoveryWindow GetWindow(NodeId target)
    {
        var shared = scope.RecoveryPolicy.AdaptsToLinks ? _windowsByTarget.GetValueOrDefault(target) : null;
        return _windowsByTarget[target] = shared ?? new RecoveryWindow(scope, target, Options.RetryAfter / 2);
    }

    private void SendOffer(OutgoingTransfer outgoing)
    {
        var (move, keys) = (outgoing.Move, outgoing.KeysTotal);
        if (!outgoing.WasOffered)
        {
            var reason = _plan!.FormatReason(move);
            scope.Outbox.Trace(new TraceEvent.TransferOffered(move.Target, move.Ranges.Length, keys, reason));
        }

        outgoing.WasOffered = true;
        outgoing.LastContactAt = scope.Now;
        scope.Outbox.Send(move.Target, new Message.TransferOffer(_plan!.Epoch, move.Digest, move.Ranges.Length, keys));
    }

    private OutgoingTransfer? FindOrAddTransfer(Message.TransferRequest request, NodeId target)
    {
        if (_plan?.Epoch != request.Epoch)
        {
            return null;
        }

        foreach (var outgoing in _outgoing)
        {
            if (IsMove(outgoing.Move, target, request.Move))
            {
                return outgoing;
            }
        }

        foreach (var move in _plan.Moves)
        {
            var canReplaceSource = move.Source == request.InsteadOf && move.Others.Contains(scope.Self);
            if (canReplaceSource && IsMove(move, target, request.Move))
            {
                return AddTransfer(move, known: null);
            }
        }

        return null;
    }

    // The transfers that share a window take turns.
    private void ServeTransfersTo(NodeId target)
    {
        foreach (var outgoing in _outgoing.Where(one => one.Move.Target == target).OrderBy(one => one.LastBatchAt))
        {
            EnqueueIfReady(outgoing);
        }

        ServeNextRequest();
    }

    private void EnqueueIfReady(OutgoingTransfer outgoing)
    {
        if (outgoing is { Request: not null, IsQueued: false } && HasCapacity(outgoing))
        {
            outgoing.IsQueued = true;
            _queue.Enqueue(outgoing);
        }
    }

    // Sends only one batch at a time, so that the node can handle other inputs in between.
    private void ServeNextRequest()
    {
        if (_isServeScheduled || !TrySkipToReadyTransfer())
        {
            return;
        }

        if (!throttle.IsPaused && throttle.GetSendDelay() is var wait && wait > TimeSpan.Zero)
        {
            Schedule(wait);
            return;
        }

        var outgoing = _queue.Dequeue();
        outgoing.IsQueued = false;
        outgoing.Request = TrySendBatch(outgoing, outgoing.Request!) ? outgoing.Request : null;
        EnqueueIfReady(outgoing);
        if (_queue.Count > 0)
        {
            Schedule(TimeSpan.Zero);
        }
    }

    // A skipped transfer is queued again by its target's next request, or at the end of its window's rest.
    private bool TrySkipToReadyTransfer()
    {
        while (_queue.TryPeek(out var next)
            && (!HasCapacity(next) || next.Batches.Window.TryRest(new NodeTimer.BatchesMayFlow(next.Move.Target))))
        {
            _queue.Dequeue().IsQueued = false;
        }

        return _queue.Count > 0;
    }

    private bool HasCapacity(OutgoingTransfer outgoing) => outgoing.Batches.HasCapacity(throttle.MaxBatchesInFlight);

    private void Schedule(TimeSpan wait)
    {
        _isServeScheduled = true;
        scope.Outbox.Schedule(wait, new NodeTimer.ServeTransfers());
    }

    private bool TrySendBatch(OutgoingTransfer outgoing, Message.TransferRequest request)
    {
        // A node that is still rebuilding must not send, or the target would treat its partial data as complete.
        if (throttle.IsPaused || rebuild.RemainingSources.Any())
        {
            SendPaused(outgoing, request);
            return false;
        }

        var after = outgoing.Batches.Cursor;
        var maxKeys = Math.Clamp(request.Limit, 1, throttle.MaxBatchKeys);
        var scanBytes = Math.Min(scope.ScanThrottle.PageBytes, scope.RecoveryPolicy.Limits.Bytes);
        var page = FilteredRowPage.Read(
            local, after, key => _plan!.CanSend(outgoing.Move, key), maxKeys,
            new ScanLimits(Options.ScanRows, scanBytes), auditOwner: outgoing, outgoing.Batches.Window.MessageBytes);
        if (local.Store.CorruptRowCount > 0)
        {
            SendPaused(outgoing, request, hasCorruptRows: true); // The page may have skipped a row.
            return false;
        }

        throttle.RecordSentKeys(page.Rows.Count);
        var bytes = page.Rows.Sum(row => RowWeight.FromVersions(row.Key, row.Versions).Bytes);
        outgoing.RecordBatch(scope.Now, page.Rows.Count, bytes);
        outgoing.Batches.RecordBatch(page, bytes);
        outgoing.LastContactAt = scope.Now;
        scope.Outbox.Send(outgoing.Move.Target, new Message.TransferBatch(
            request.Epoch, request.Move, request.InsteadOf, after, [.. page.Rows], page.ResumeAfter, page.IsLast,
            outgoing.KeysTotal));
        return true;
    }

    private void SendPaused(OutgoingTransfer outgoing, Message.TransferRequest request, bool hasCorruptRows = false)
    {
        var paused = new Message.TransferPaused(request.Epoch, request.Move, request.InsteadOf);
        scope.Outbox.Send(outgoing.Move.Target, paused with { HasCorruptRows = hasCorruptRows });
    }
}
