namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Tracks the rows that one sender transfers to this node.</summary>
internal sealed class IncomingTransferStream(
    NodeId sender, NodeId? replacedSource, TransferProgress progress, bool isResumed)
{
    public NodeId Sender { get; } = sender;

    /// <summary>The unresponsive source that the sender replaces, or null if the sender is the source.</summary>
    public NodeId? ReplacedSource { get; } = replacedSource;

    public TransferProgress Progress { get; set; } = progress;

    /// <summary>True if the progress was restored from disk.</summary>
    public bool IsResumed { get; } = isResumed;

    public EarlyBatches EarlyBatches { get; } = new();

    public bool HasSentRequest { get; private set; }

    /// <summary>True if the next request waits for the end of a rest.</summary>
    public bool IsRequestPostponed { get; set; }

    /// <summary>The time at which this node sent its last request or started waiting for an offer.</summary>
    public Instant WaitingSince { get; private set; }

    public Instant? LastBatchAt { get; set; }

    public int ConsecutiveTimeouts { get; private set; }

    public bool IsSenderPaused { get; private set; }

    /// <summary>The error that blocks the stream, or null if there is none.</summary>
    public string? Error { get; set; }

    public long? KeysTotal { get; set; }

    public RateMeter Meter { get; } = new();

    public void StartWaiting(Instant now) => WaitingSince = now;

    public void RecordRequest(Instant now)
    {
        (HasSentRequest, IsRequestPostponed) = (true, false);
        WaitingSince = now;
    }

    public void RecordResponse(bool isPaused)
    {
        ConsecutiveTimeouts = 0;
        IsSenderPaused = isPaused;
    }

    public void RecordTimeout() => ConsecutiveTimeouts++;

    /// <param name="isDraining">True if a leaving source still sends ranges that other replicas have supplied.</param>
    public TransferView ToView(
        NodeScope scope, TransferPlan plan, IncomingTransfer incoming, bool isPausedHere, bool isDraining)
    {
        var (keys, bytes) = Meter.GetRates(scope.Now);
        var isSuspended = !incoming.IsDone && incoming.IsSuspended(this, scope.Now);
        var problem = Progress.IsDone ? null
            : isSuspended ? $"suspended while {ReplacedSource} delivers these keys"
            : Error ?? (scope.IsReachable(Sender) ? null : $"{Sender} is unreachable");
        var state = (incoming.IsDone && !isDraining) || Progress.IsDone ? TransferState.Done
            : isPausedHere || IsSenderPaused || isSuspended ? TransferState.Paused
            : problem is not null || ConsecutiveTimeouts > 0 ? TransferState.Waiting
            : HasSentRequest ? TransferState.Running
            : TransferState.Offered;
        var reason = plan.FormatReason(incoming.Move);
        return new TransferView(
            Sender, ReplacedSource, scope.Self, incoming.Move.Ranges.Length, reason, Progress.KeyCount, KeysTotal,
            keys, bytes, state, problem);
    }
}
