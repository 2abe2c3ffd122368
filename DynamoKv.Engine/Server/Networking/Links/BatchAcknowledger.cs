using System.Diagnostics.CodeAnalysis;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>Reports to a sender's <see cref="LinkBacklog"/> how many batches a connection has delivered.</summary>
/// <param name="repeatAfter">
/// How soon an unchanged count is repeated. A sender that receives nothing sends a keep-alive ping, which can wait
/// behind its own data until it times out. Repeating the count makes the ping unnecessary while this node is alive.
/// </param>
[SuppressMessage("Design", "CA1001", Justification = "The semaphore never creates a wait handle.")]
internal sealed class BatchAcknowledger(TimeProvider time, TimeSpan repeatAfter)
{
    /// <summary>The oldest wire version that sends and expects acknowledgements.</summary>
    public const int FirstWireVersion = WireVersion.FlowControl;

    private static readonly TimeSpan MinInterval = TimeSpan.FromMilliseconds(50);

    private readonly SemaphoreSlim _changed = new(0);
    private readonly long _startedAt = time.GetTimestamp();
    private long _count, _heldUntilTicks;
    private bool _isSignaled;

    private TimeSpan Now => time.GetElapsedTime(_startedAt);

    /// <summary>Counts a batch that was passed to the node or dropped.</summary>
    public void Record()
    {
        Interlocked.Increment(ref _count);
        if (!Interlocked.Exchange(ref _isSignaled, true))
        {
            _changed.Release();
        }
    }

    /// <summary>Postpones the acknowledgement of the current batch, because an injected fault delays it.</summary>
    public void Postpone(TimeSpan delay) =>
        Volatile.Write(ref _heldUntilTicks, Math.Max(_heldUntilTicks, (Now + delay).Ticks));

    /// <summary>Sends the count until the operation is canceled.</summary>
    public async Task RunAsync(Func<long, Task> send, CancellationToken cancellation)
    {
        while (true)
        {
            if (await _changed.WaitAsync(repeatAfter, cancellation).ConfigureAwait(false))
            {
                Interlocked.Exchange(ref _isSignaled, false);
            }

            var count = Interlocked.Read(ref _count);
            if (TimeSpan.FromTicks(Volatile.Read(ref _heldUntilTicks)) - Now is { Ticks: > 0 } held)
            {
                await Task.Delay(held + MinInterval, time, cancellation).ConfigureAwait(false);
            }

            await send(count).ConfigureAwait(false);
            await Task.Delay(MinInterval, time, cancellation).ConfigureAwait(false);
        }
    }
}
