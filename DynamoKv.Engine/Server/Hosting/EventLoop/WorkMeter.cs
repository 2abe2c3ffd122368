using DynamoKv.Engine.Node.Background;

namespace DynamoKv.Engine.Hosting.EventLoop;

/// <summary>Measures a real node's time for clients and for recovery. Used only by the event loop.</summary>
/// <remarks>
/// Commits count only toward recovery. Clients share them, so even a light load keeps the loop committing most of the
/// time, which says little about the capacity that is left.
/// </remarks>
internal sealed class WorkMeter(TimeProvider time)
{
    // Most of a request's cost is outside the node's steps: in HTTP, in the transport and in the commit.
    private const int ClientCostPerStepTime = 4;

    private WorkTimes _total, _beforeBatch;
    private long _lastTimestamp;

    public WorkTimes Read() => _total with { Clients = _total.Clients * ClientCostPerStepTime };

    public void BeginBatch() => (_lastTimestamp, _beforeBatch) = (time.GetTimestamp(), _total);

    /// <summary>Charges an input with the time since the previous step, which includes its decoding.</summary>
    public void RecordStep(in NodeInput input)
    {
        var now = time.GetTimestamp();
        _total = _total.Add(input.What, time.GetElapsedTime(_lastTimestamp, now));
        _lastTimestamp = now;
    }

    /// <summary>Charges recovery with as large a share of a commit as it had of the batch's steps.</summary>
    public void RecordCommit(TimeSpan duration)
    {
        var (clients, recovery) = (_total.Clients - _beforeBatch.Clients, _total.Recovery - _beforeBatch.Recovery);
        if (recovery > TimeSpan.Zero)
        {
            _total = _total with { Recovery = _total.Recovery + (duration * (recovery / (clients + recovery))) };
        }
    }
}
