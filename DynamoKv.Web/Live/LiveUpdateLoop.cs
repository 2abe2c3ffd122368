using DynamoKv.Web.Live.Tracing;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Live;

/// <summary>
/// Keeps the live event log up to date by collecting events and polling members. The loop runs only while there is a
/// viewer, so an unwatched cluster has no extra traffic. Thread-safe.
/// </summary>
internal sealed class LiveUpdateLoop : IDisposable
{
    private readonly Lock _gate;
    private readonly LiveEventPublisher _eventPublisher;
    private readonly TraceCollector _traceCollector;
    private readonly MemberRowLoader _rowLoader;
    private readonly MemberPoller _poller;
    private readonly LiveOptions _options;
    private readonly TimeProvider _time;
    private readonly ITimer _timer;
    private long _lastPollTimestamp;
    private int _viewerCount;

    public LiveUpdateLoop(
        Lock gate, LiveEventPublisher events, TraceCollector traces, MemberRowLoader rows, MemberPoller poller,
        LiveOptions options, TimeProvider time)
    {
        (_gate, _eventPublisher, _traceCollector, _rowLoader, _poller) = (gate, events, traces, rows, poller);
        (_options, _time) = (options, time);
        _timer = time.CreateTimer(_ => Tick(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Registers a viewer. Dispose the result to unregister it.</summary>
    public IDisposable AddViewer()
    {
        AdjustViewerCount(+1);
        return new RunLease(() => AdjustViewerCount(-1));
    }

    public List<NodeId> GetUnfollowedMembers()
    {
        lock (_gate)
        {
            return _traceCollector.GetUnfollowedMembers();
        }
    }

    /// <summary>Stops the loop permanently and closes the log.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            Stop();
            _eventPublisher.Close();
        }

        _timer.Dispose();
    }

    private void AdjustViewerCount(int change)
    {
        lock (_gate)
        {
            var hadViewers = _viewerCount > 0;
            _viewerCount += change;
            if (_eventPublisher.IsClosed || hadViewers == (_viewerCount > 0))
            {
                return;
            }

            if (_viewerCount > 0)
            {
                _traceCollector.Start();
                _lastPollTimestamp = _time.GetTimestamp();
                _timer.Change(_options.TickInterval, _options.TickInterval);
            }
            else
            {
                Stop();
                _eventPublisher.Publish();
            }
        }

        _ = _poller.RefreshAsync(CancellationToken.None);
    }

    private void Stop()
    {
        _traceCollector.Stop();
        _rowLoader.ClearSelection();
        _timer.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    private void Tick()
    {
        lock (_gate)
        {
            if (_viewerCount == 0 || _eventPublisher.IsClosed)
            {
                return;
            }

            _traceCollector.Flush();
            _eventPublisher.Publish();
            if (_time.GetElapsedTime(_lastPollTimestamp) < _options.PollInterval)
            {
                return;
            }

            _lastPollTimestamp = _time.GetTimestamp();
            _rowLoader.LoadSelectedKeys();
        }

        _ = _poller.RefreshAsync(CancellationToken.None);
    }
}
