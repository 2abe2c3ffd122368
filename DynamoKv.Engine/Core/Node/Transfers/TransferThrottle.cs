using DynamoKv.Engine.Node.Background;

namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Applies the rate limit, admission control and the pause setting to outgoing transfers.</summary>
internal sealed class TransferThrottle(NodeScope scope, TransferStateStore stateStore)
{
    // Under a rate limit, larger or more batches would only make the transfer uneven.
    private const int BatchesPerSecond = 10, KeysPerSecondPerBatchInFlight = 1_000;

    private Instant _nextSendAt;
    private bool? _isPaused; // Null until the setting is loaded from disk.

    private TransferOptions Options => scope.Options.Transfers;

    public bool IsPaused => _isPaused ??= stateStore.IsPaused;

    /// <summary>The maximum number of keys per batch, which never exceeds the keys-per-second limit.</summary>
    public int MaxBatchKeys => Math.Max(1, Math.Min(Options.ExplicitBatchKeys ?? DefaultBatchKeys, Rate));

    /// <summary>The maximum number of batches in flight in one window.</summary>
    public int MaxBatchesInFlight => Math.Clamp(Rate / KeysPerSecondPerBatchInFlight, 1, Limits.Window);

    private CopyLimits Limits => scope.RecoveryPolicy.Limits;

    private int Rate => Options.KeysPerSecond ?? int.MaxValue;

    private int DefaultBatchKeys =>
        Math.Min(Limits.Keys, Math.Max(CopyLimits.SmallBatchKeys, Rate / BatchesPerSecond));

    /// <summary>Pauses or resumes transfers durably. Returns false, and changes nothing, if the disk is full.</summary>
    public bool TrySetPaused(bool isPaused)
    {
        var isSaved = stateStore.TrySavePaused(isPaused);
        _isPaused = isSaved ? isPaused : _isPaused;
        return isSaved;
    }

    /// <summary>Returns the delay before the next batch may be sent, or zero to send it now.</summary>
    public TimeSpan GetSendDelay() =>
        _nextSendAt > scope.Now ? _nextSendAt - scope.Now
        : scope.TryAdmitBackgroundWork(BackgroundWorkKind.Transfer) ? TimeSpan.Zero
        : Options.BusyWait;

    public void RecordSentKeys(int keys)
    {
        if (Options.KeysPerSecond is { } rate)
        {
            var start = _nextSendAt > scope.Now ? _nextSendAt : scope.Now;
            _nextSendAt = start + TimeSpan.FromSeconds((double)keys / Math.Max(1, rate));
        }
        else
        {
            scope.RecoveryPolicy.RecordUnlimitedTransfer();
        }
    }
}
