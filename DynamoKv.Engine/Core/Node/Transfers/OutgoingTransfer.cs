namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Tracks a range transfer to one target. This state does not need to survive a crash.</summary>
/// <param name="isPlannedSource">True if this node is the planned source, or false if it replaces the source.</param>
internal sealed class OutgoingTransfer(RangeMove move, bool isPlannedSource, SentBatches batches)
{
    private readonly RateMeter _meter = new();
    private long _sentKeyCount;

    public RangeMove Move { get; } = move;

    public bool IsPlannedSource { get; } = isPlannedSource;

    public long KeysTotal { get; set; }

    public bool IsDone { get; set; }

    /// <summary>The time of the last message to or from the target, or null if there was none.</summary>
    public Instant? LastContactAt { get; set; }

    public bool WasOffered { get; set; }

    private bool HasReceivedRequest { get; set; }

    public SentBatches Batches { get; } = batches;

    /// <summary>The target's latest request, or null if the source must wait for another one.</summary>
    public Message.TransferRequest? Request
    {
        get;
        set
        {
            field = value;
            HasReceivedRequest |= value is not null;
        }
    }

    /// <summary>True while the transfer waits for its turn to send a batch.</summary>
    public bool IsQueued { get; set; }

    public Instant LastBatchAt { get; private set; }

    public void RecordBatch(Instant now, int keys, long bytes)
    {
        LastBatchAt = now;
        _sentKeyCount += keys;
        _meter.Record(now, keys, bytes);
    }

    public TransferView ToView(NodeScope scope, TransferPlan plan, bool isPaused)
    {
        var (keys, bytes) = _meter.GetRates(scope.Now);
        var maxSilence = scope.Options.Transfers.RetryAfter * 2;
        var isSilent = LastContactAt is not { } lastContact || scope.Now - lastContact > maxSilence;
        var problem = IsDone || scope.IsReachable(Move.Target) ? null : $"{Move.Target} is unreachable";
        var state = IsDone ? TransferState.Done
            : isPaused ? TransferState.Paused
            : problem is not null || (HasReceivedRequest && isSilent) ? TransferState.Waiting
            : HasReceivedRequest ? TransferState.Running
            : TransferState.Offered;
        NodeId? replacedSource = IsPlannedSource ? null : Move.Source;
        return new TransferView(
            scope.Self, replacedSource, Move.Target, Move.Ranges.Length,
            plan.FormatReason(Move), _sentKeyCount, KeysTotal, keys, bytes, state, problem);
    }
}
