namespace DynamoKv.Engine.Networking;

/// <summary>Delays messages to simulate a slow link, and drops them if too many are waiting. Thread-safe.</summary>
internal sealed class DelayedMessageScheduler(TransportContext context)
{
    private long _pendingCount;

    /// <summary>Returns false if the message was dropped.</summary>
    public bool Schedule(NodeId peer, TimeSpan delay, Action deliver)
    {
        if (delay == TimeSpan.Zero)
        {
            deliver();
        }
        else if (Interlocked.Increment(ref _pendingCount) <= context.Options.MaxDelayed)
        {
            context.Tasks.Track(DeliverAsync(delay, deliver));
        }
        else
        {
            Interlocked.Decrement(ref _pendingCount);
            context.Monitor.GetCounters(peer).RecordFaultDrop();
            return false;
        }

        return true;
    }

    private async Task DeliverAsync(TimeSpan delay, Action deliver)
    {
        try
        {
            await Task.Delay(delay, context.Time, context.Tasks.ShutdownToken).ConfigureAwait(false);
            deliver();
        }
        catch (OperationCanceledException)
        {
            // The transport has stopped.
        }
        finally
        {
            Interlocked.Decrement(ref _pendingCount);
        }
    }
}
