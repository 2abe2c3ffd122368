using System.Net.Sockets;
using DynamoKv.Engine.Networking.Sockets;
using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>
/// One end of an authenticated message link (docs/adr/0077). The event loop normally serves it, but any thread may.
/// An idle end sends empty frames, so a long silence means that the other end is dead.
/// </summary>
/// <param name="maxSilence">How long the link stays open while nothing arrives.</param>
internal abstract class SocketLink(FrameSocket socket, TransportContext context, TimeSpan maxSilence) : IPolledSocket
{
    /// <summary>The reads per turn, after which the other links and the clients get theirs.</summary>
    private const int MaxReadsPerTurn = 8;

    private readonly Lock _gate = new();
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _heardAt = context.Time.GetTimestamp(), _keptAliveAt = context.Time.GetTimestamp();
    private bool _hasHeard;
    private volatile bool _wantsWrite;

    public Socket Socket => socket.Socket;

    public virtual bool WantsRead => true;

    public bool WantsWrite => _wantsWrite;

    protected FrameSocket Frames => socket;

    public void Serve(bool canRead) => Serve(canRead, isTick: false);

    public void Tick() => Serve(canRead: false, isTick: true);

    /// <summary>Lets the polling threads serve the link. Always throws, with the reason why the link ended.</summary>
    public async Task RunAsync(CancellationToken cancellation)
    {
        context.Standby.Links.Add(this);
        try
        {
            Serve(canRead: true);
            await _ended.Task.WaitAsync(cancellation).ConfigureAwait(false);
        }
        finally
        {
            lock (_gate)
            {
                _ended.TrySetResult();
            }

            context.Standby.Links.Remove(this);
        }
    }

    /// <summary>Handles a frame that is not empty, and disposes it.</summary>
    protected abstract void Receive(WireFrame frame);

    /// <summary>Writes and flushes what is due. Returns false if bytes remain because the socket is full.</summary>
    protected abstract bool Send(bool isTick);

    private void Serve(bool canRead, bool isTick)
    {
        lock (_gate)
        {
            if (_ended.Task.IsCompleted)
            {
                return;
            }

            try
            {
                if (canRead)
                {
                    Read();
                }

                if (isTick)
                {
                    KeepAlive();
                }

                SetWantsWrite(!Send(isTick));
            }
            catch (Exception error)
            {
                context.Standby.Links.Remove(this);
                _ended.SetException(error);
            }
        }
    }

    private void Read()
    {
        ReceiveWholeFrames(); // The last read of the handshake may have brought some.
        for (var (reads, hasMore) = (0, true); hasMore && WantsRead && reads < MaxReadsPerTurn; reads++)
        {
            (var bytes, hasMore) = socket.Receive();
            _hasHeard |= bytes > 0;
            ReceiveWholeFrames();
        }
    }

    private void ReceiveWholeFrames()
    {
        while (socket.Read() is { } frame)
        {
            if (frame.Bytes.IsEmpty)
            {
                frame.Dispose();
            }
            else
            {
                Receive(frame);
            }
        }
    }

    private void KeepAlive()
    {
        var now = context.Time.GetTimestamp();
        var isSilent = context.Time.GetElapsedTime(_heardAt, now) > maxSilence;
        if (isSilent)
        {
            Read(); // This process may be the one that was frozen.
        }

        if (_hasHeard || !WantsRead)
        {
            (_heardAt, _hasHeard) = (now, false);
        }
        else if (isSilent)
        {
            throw new SocketException((int)SocketError.TimedOut);
        }

        if (context.Time.GetElapsedTime(_keptAliveAt, now) >= context.Options.PingAfter / 4
            && !_wantsWrite && !socket.HasEndedWriting)
        {
            _keptAliveAt = now;
            socket.Write([]);
        }
    }

    private void SetWantsWrite(bool wantsWrite)
    {
        var hasStarted = wantsWrite && !_wantsWrite;
        _wantsWrite = wantsWrite;
        if (hasStarted)
        {
            context.Standby.Links.NotifyChanged();
        }
    }
}
