using System.Net.Sockets;

namespace DynamoKv.Engine.Networking.Sockets;

/// <summary>
/// The transport's own thread. It waits for sockets during handshakes, keeps the links alive, and reads them whenever
/// the event loop is away, such as during a slow commit or while the store is reopened. Thread-safe.
/// </summary>
internal sealed class StandbyPoller : IAsyncDisposable
{
    private static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(25);

    private readonly SocketPoller _poller = new();
    private readonly SocketSet _waits = new();
    private readonly TaskCompletionSource _stopped = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _isStopping;

    public StandbyPoller(NodeId node)
    {
        _waits.Changed += _poller.Wake;
        Links.Changed += WakeIfUnattended;
        new Thread(Run) { IsBackground = true, Name = $"links {node}" }.Start();
    }

    /// <summary>The authenticated message links.</summary>
    public SocketSet Links { get; } = new();

    /// <summary>Completes when a socket is readable or writable, or has failed.</summary>
    public async Task WaitAsync(Socket socket, SelectMode mode, CancellationToken cancellation)
    {
        var wait = new Wait(socket, mode);
        _waits.Add(wait);
        try
        {
            await wait.Ready.Task.WaitAsync(cancellation).ConfigureAwait(false);
        }
        finally
        {
            _waits.Remove(wait);
        }
    }

    /// <summary>Lets every link send what is due.</summary>
    public void Tick()
    {
        foreach (var link in Links.Members)
        {
            link.Tick();
        }
    }

    public async ValueTask DisposeAsync()
    {
        _isStopping = true;
        _poller.Wake();
        await _stopped.Task.ConfigureAwait(false);
        _poller.Dispose();
    }

    private void WakeIfUnattended()
    {
        if (!Links.IsAttended)
        {
            _poller.Wake();
        }
    }

    private void Run()
    {
        for (var tickedAt = TimeProvider.System.GetTimestamp(); !_isStopping;)
        {
            _poller.Arm();
            _poller.Poll(TickInterval, Links.IsAttended ? [_waits] : (ReadOnlySpan<SocketSet>)[_waits, Links]);
            if (TimeProvider.System.GetElapsedTime(tickedAt) >= TickInterval / 2)
            {
                tickedAt = TimeProvider.System.GetTimestamp();
                Tick();
            }
        }

        _stopped.SetResult();
    }

    private sealed class Wait(Socket socket, SelectMode mode) : IPolledSocket
    {
        public TaskCompletionSource Ready { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Socket Socket => socket;

        public bool WantsRead => mode == SelectMode.SelectRead && !Ready.Task.IsCompleted;

        public bool WantsWrite => mode == SelectMode.SelectWrite && !Ready.Task.IsCompleted;

        public void Serve(bool canRead) => Ready.TrySetResult();
    }
}
