using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Sockets;

namespace DynamoKv.Web.Hosting.ScenarioNodes;

/// <summary>
/// Passes each outgoing message through <see cref="ScenarioLinks"/>, and hands it to the real transport from a
/// dedicated thread when it is due. Thread-safe.
/// </summary>
internal sealed partial class ScenarioTransport : ITransport, IDisposable
{
    /// <summary>A precise wait cannot be interrupted, so this is how late a newly added message can be.</summary>
    private static readonly TimeSpan MaxPreciseWait = TimeSpan.FromMicroseconds(250);

    private readonly ITransport _inner;
    private readonly ScenarioLinks _links;
    private readonly HeldMessages _ages;
    private readonly NodeTraceWriter _trace;
    private readonly ILogger _log;
    private readonly long _startTimestamp = TimeProvider.System.GetTimestamp();
    private readonly AutoResetEvent _changed = new(initialState: false);
    private readonly Thread _thread;
    private volatile bool _isStopping, _hasOverflowed;

    public ScenarioTransport(ITransport inner, ScenarioLinks links, NodeTraceWriter trace, ILogger log)
    {
        (_inner, _links, _trace, _log) = (inner, links, trace, log);
        _ages = new HeldMessages(TimeProvider.System, inner.GetLinkDelay);
        _thread = new Thread(Run) { IsBackground = true, Name = "Scenario network" };
        _thread.Start();
    }

    public SocketSet? Links => _inner.Links;

    private Instant Now => Instant.After(TimeProvider.System.GetElapsedTime(_startTimestamp));

    public void Send(NodeId receiver, Message message)
    {
        Post(receiver, message);
        Flush();
    }

    public void Post(NodeId receiver, Message message)
    {
        _trace.RecordMessage(receiver, message, isSent: true);
        if (!_links.TryAdd(receiver, message, Now, _ages) && !_hasOverflowed)
        {
            _hasOverflowed = true;
            Overflowed(_log, ScenarioLinks.MaxHeldMessages);
        }
    }

    public void Flush() => _changed.Set();

    public int? GetWireVersion(NodeId peer) => _inner.GetWireVersion(peer);

    public TimeSpan GetLinkDelay(NodeId peer) => _ages.GetDelay(peer);

    public bool IsAway(NodeId peer) => _inner.IsAway(peer);

    public bool AnnounceStop() => _inner.AnnounceStop();

    public void Dispose()
    {
        _isStopping = true;
        _changed.Set();
        _thread.Join();
        _changed.Dispose();
    }

    private void Run()
    {
        while (!_isStopping)
        {
            SendDueMessages();
            if (_links.NextDueAt is not { } due)
            {
                _changed.WaitOne();
            }
            else if (due - Now is var left && left.TotalMilliseconds >= 1)
            {
                _changed.WaitOne((int)left.TotalMilliseconds);
            }
            else
            {
                PreciseWait.Block(left < MaxPreciseWait ? left : MaxPreciseWait);
            }
        }
    }

    private void SendDueMessages()
    {
        var hasPosted = false;
        for (var now = Now; _links.TakeDue(now) is var (receiver, message, release); hasPosted = true)
        {
            _inner.Post(receiver, message);
            release?.Invoke();
        }

        if (hasPosted)
        {
            _inner.Flush();
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The scenario's network is dropping messages, because {Limit} "
        + "are already delayed. Use shorter delays or a lower request rate.")]
    private static partial void Overflowed(ILogger log, int limit);
}
