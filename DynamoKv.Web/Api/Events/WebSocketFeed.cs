using System.Net.WebSockets;
using System.Threading.Channels;

namespace DynamoKv.Web.Api.Events;

/// <summary>
/// Streams cluster state, heartbeats, operations, conflicts, faults and gaps to one WebSocket client. If a slow client
/// lets the bounded frame queue fill up, the connection is closed.
/// </summary>
internal sealed class WebSocketFeed(WebSocket socket, IReadOnlyCluster session, TimeProvider time)
{
    public const int MaxQueuedFrames = 1_000;

    private const int MaxIncomingBytes = 4 * 1024;
    private static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MemberPollInterval = TimeSpan.FromMilliseconds(10);
    private readonly Channel<byte[]> _frames = Channel.CreateBounded<byte[]>(MaxQueuedFrames);

    /// <param name="cancellation">Aborts the connection.</param>
    /// <param name="stopping">Closes the connection with code 1001.</param>
    public async Task RunAsync(CancellationToken cancellation, CancellationToken stopping = default)
    {
        // Canceling a send or a receive aborts the socket, so the loops must outlive the close handshake.
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        await WaitForMembersAsync(stop.Token);
        await PublishStateAsync("ring_state", withRing: true, stop.Token);
        var (events, clientClose) = (PublishEventsAsync(stop.Token), WaitForClientCloseAsync(stop.Token));
        Task[] loops = [events, clientClose, PublishHeartbeatsAsync(stop.Token), SendFramesAsync(stop.Token)];
        Task firstExit = Task.WhenAny(loops);
        await firstExit.WaitAsync(stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var isSlow = Array.Exists(loops, loop => loop.Exception?.InnerException is SlowReaderException);
        var hasNodeStopped = events.IsCompletedSuccessfully && session.Mode == SessionMode.Live;
        await CloseAsync(isSlow, stopping.IsCancellationRequested || hasNodeStopped);
        await clientClose.WaitAsync(GracePeriod, time, stop.Token)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await stop.CancelAsync();
        await Task.WhenAll(loops).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    // Members stream events only while there is a viewer, so the first viewer must wait for the streams to open.
    private async Task WaitForMembersAsync(CancellationToken stop)
    {
        var start = time.GetTimestamp();
        while (session.UnfollowedMembers.Count > 0 && time.GetElapsedTime(start) < GracePeriod)
        {
            await Task.Delay(MemberPollInterval, time, stop);
        }
    }

    private async Task PublishEventsAsync(CancellationToken stop)
    {
        var frames = new WebSocketFrameBuilder(time);
        await foreach (var tick in session.WatchAsync(stop))
        {
            await EnqueueAsync(frames.BuildFrames(tick), stop);
        }
    }

    private async Task PublishHeartbeatsAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(HeartbeatInterval, time);
        while (await timer.WaitForNextTickAsync(stop))
        {
            await PublishStateAsync("heartbeat", withRing: false, stop);
        }
    }

    private async Task PublishStateAsync(string type, bool withRing, CancellationToken stop)
    {
        var state = await WebSocketFrameBuilder.BuildStateFrameAsync(type, session, time, withRing, stop);
        var gaps = session.UnfollowedMembers.Select(node => WebSocketFrameBuilder.BuildGapFrame(
            node, $"This server is not receiving the events of node {node}.", time));
        await EnqueueAsync(gaps.Prepend(state), stop);
    }

    private async Task SendFramesAsync(CancellationToken stop)
    {
        await foreach (var frame in _frames.Reader.ReadAllAsync(stop))
        {
            await socket.SendAsync(frame, WebSocketMessageType.Text, endOfMessage: true, stop);
        }
    }

    /// <summary>Reads and discards incoming messages to detect when the client closes the connection.</summary>
    private async Task WaitForClientCloseAsync(CancellationToken stop)
    {
        var buffer = new byte[MaxIncomingBytes];
        while ((await socket.ReceiveAsync(buffer.AsMemory(), stop)).MessageType != WebSocketMessageType.Close)
        {
        }
    }

    // One update can have more frames than the queue holds, so a client gets some time to read them.
    private async Task EnqueueAsync(IEnumerable<byte[]> frames, CancellationToken stop)
    {
        Task? deadline = null;
        foreach (var frame in frames)
        {
            if (!_frames.Writer.TryWrite(frame))
            {
                deadline ??= Task.Delay(GracePeriod, time, stop);
                var write = _frames.Writer.WriteAsync(frame, stop).AsTask();
                if (await Task.WhenAny(write, deadline) != write)
                {
                    stop.ThrowIfCancellationRequested();
                    throw new SlowReaderException();
                }
            }
        }
    }

    private async Task CloseAsync(bool isSlow, bool isStopping)
    {
        var (code, reason) = (isSlow, isStopping) switch
        {
            (true, _) => (WebSocketCloseStatus.PolicyViolation, "The client is not reading frames fast enough."),
            (_, true) => (WebSocketCloseStatus.EndpointUnavailable, "The server is shutting down."),
            _ => (WebSocketCloseStatus.NormalClosure, "done"),
        };
        if (socket.State is not (WebSocketState.Open or WebSocketState.CloseReceived))
        {
            return;
        }

        using var timeout = new CancellationTokenSource(CloseTimeout, time);
        try
        {
            await socket.CloseOutputAsync(code, reason, timeout.Token);
        }
        catch (Exception exception) when (exception is WebSocketException or OperationCanceledException or InvalidOperationException or IOException)
        {
            socket.Abort(); // A send is still blocked, or the client has disconnected.
        }
    }

    private sealed class SlowReaderException : Exception;
}
