// The limit on the client work that a real node has in flight, with its settings and its metrics.
using DynamoKv.Engine.Hosting;

namespace DynamoKv.Web.Live.Overload;

/// <summary>The upper bounds from the node's settings.</summary>
/// <param name="MaxInFlight">The highest value of the adaptive limit.</param>
/// <param name="MaxStreamWeight">The most work that batches and imports may have in flight.</param>
/// <param name="MaxWaitingRequests">The most single requests that may wait, apart from large puts.</param>
internal sealed record WorkBounds(
    int MaxInFlight = 10_000, int MaxStreamWeight = 2_048, int MaxWaitingRequests = 10_000);

/// <summary>The limiter's state at one moment. Weights are in units of one small request.</summary>
/// <param name="IsRefusing">True if a request was refused within <see cref="WorkLimiter.RefusalMemory"/>.</param>
internal readonly record struct WorkLimiterStatus(
    int Limit, int InFlight, int WaitingRequests, int WaitingStreams, long Refusals, bool IsRefusing);

/// <summary>
/// Starts only as much client work as the cluster can finish in time (docs/adr/0071).
/// <para>
/// A request <b>starts</b> at once if nothing waits in its <see cref="WorkLane"/>, and its weight fits within the
/// <see cref="AdaptiveLimit"/> or the lane's guaranteed share (<see cref="WorkQueue"/>).
/// </para>
/// <para>
/// Otherwise, it <b>waits</b> until capacity is free and <see cref="LaneOrder"/> selects it. Work that waits for a
/// failed member must not block it: a small request may start as a probe, and the other lanes do not count stalled
/// work toward their share (<see cref="LaneProgress"/>).
/// </para>
/// <para>
/// It is <b>refused</b>, and has no effect, if its queue is full or its timeout passes first. A stream only waits.
/// </para>
/// </summary>
/// <remarks>
/// The type is thread-safe, and never runs a continuation inline, so the node's event loop may call it.
/// Release capacity when the node responds, not when the client reads, so that a stalled client blocks only itself.
/// <c>ConcurrencyLimiter</c> can neither change its limit nor release part of a lease.
/// </remarks>
internal sealed class WorkLimiter(WorkBounds bounds, TimeProvider time)
{
    /// <summary>The total size of the large puts that may wait.</summary>
    public const int MaxQueuedBytes = 256 << 20;

    public static readonly string QueueFullMessage =
        $"The value was not written because {MaxQueuedBytes >> 20} MiB of large values are already queued for this "
        + "node. Retry in a moment.";

    /// <summary>How long the status reports a refusal.</summary>
    public static readonly TimeSpan RefusalMemory = TimeSpan.FromSeconds(10);

    /// <summary>How long a small request waits before it may start as a probe, beyond the limit.</summary>
    public static readonly TimeSpan ProbeAfter = TimeSpan.FromMilliseconds(200);

    /// <summary>The shortest time between two probes.</summary>
    public static readonly TimeSpan ProbeInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>How often the lanes are checked for stalled work.</summary>
    public static readonly TimeSpan StallCheckInterval = TimeSpan.FromMilliseconds(50);

    private readonly Lock _gate = new();
    private readonly AdaptiveLimit _limit = new(bounds.MaxInFlight);
    private readonly WorkQueue _queue = new(bounds.MaxStreamWeight);
    private readonly long _createdAt = time.GetTimestamp();
    private ITimer? _stallTimer; // Exists only while a lane needs the check.
    private TimeSpan _nextProbeAt;
    private TimeSpan _reportsRefusalUntil;
    private long _refusals;

    public WorkWeights Weights { get; } = new();

    /// <summary>The time on the limiter's monotonic clock.</summary>
    public TimeSpan Now => time.GetElapsedTime(_createdAt);

    public WorkLimiterStatus Status
    {
        get
        {
            lock (_gate)
            {
                var requests = CountWaitingWithTimeout() + _queue[WorkLane.LargePut].WaitingCount;
                var streams = _queue[WorkLane.Stream].WaitingCount;
                return new(_limit.Value, _queue.InFlight, requests, streams, _refusals, Now < _reportsRefusalUntil);
            }
        }
    }

    /// <summary>Takes capacity if that needs no wait.</summary>
    public bool TryAcquire(WorkLane lane, int weight)
    {
        lock (_gate)
        {
            var canStart = _queue.CanStart(lane, weight, _limit.Value);
            if (canStart)
            {
                Start(lane, weight);
            }

            return canStart;
        }
    }

    /// <summary>Takes capacity beyond the limit, for work that replaces work which has just ended.</summary>
    public void AcquireImmediately(WorkLane lane, int weight)
    {
        lock (_gate)
        {
            Start(lane, weight);
        }
    }

    /// <summary>Waits as long as necessary for capacity for the lines of a stream.</summary>
    public Task AcquireForStreamAsync(int weight, CancellationToken cancellation) =>
        !cancellation.IsCancellationRequested && TryAcquire(WorkLane.Stream, weight)
            ? Task.CompletedTask
            : WaitAsync(new WaitingWork(WorkLane.Stream, () => weight, 0), Timeout.InfiniteTimeSpan, cancellation);

    /// <summary>Waits for capacity. Returns the granted weight, or null if the work is refused.</summary>
    /// <exception cref="NodeBusyException">The queue of large puts is full.</exception>
    public async Task<int?> WaitAsync(WaitingWork work, TimeSpan timeout, CancellationToken cancellation)
    {
        (work.ArrivedAt, work.Timeout) = (Now, timeout == Timeout.InfiniteTimeSpan ? TimeSpan.MaxValue : timeout);
        if (!TryEnqueue(work))
        {
            return null;
        }

        int? granted;
        using (StartTimer(work, timeout))
        using (cancellation.UnsafeRegister(_ => Withdraw(work), null))
        {
            granted = await work.Task;
        }

        // On a busy machine, this thread can resume long after the work was granted its turn.
        var hasStarted = work.Start is not null;
        if (granted is not null && (hasStarted || !(work.IsLate(Now) || cancellation.IsCancellationRequested)))
        {
            return granted;
        }

        Release(work.Lane, granted ?? 0);
        cancellation.ThrowIfCancellationRequested();
        lock (_gate)
        {
            _queue[work.Lane].RecordExpiry(work, Now);
            CountRefusal();
        }

        return null;
    }

    public void Release(WorkLane lane, int weight)
    {
        lock (_gate)
        {
            _queue.Release(lane, weight);
            StartWaitingWork();
        }
    }

    /// <summary>Learns from a response. Call this method before releasing the request's capacity.</summary>
    /// <param name="readsFirst">True if the request is a write that its coordinator precedes with a read.</param>
    /// <param name="lane">The lane that holds the request's capacity.</param>
    public void RecordResponse(
        Key key, TimeSpan startedAt, ClientResponse response, bool readsFirst = false, WorkLane lane = WorkLane.Stream)
    {
        Weights.RecordResponse(key, response);
        var isForwarded = response.Coordinator != response.Operation.Entry;
        var roundTrips = 1 + (isForwarded ? 1 : 0) + (readsFirst && response is ClientResponse.Stored ? 1 : 0);
        var isSuccess = response is ClientResponse.Read or ClientResponse.Stored or ClientResponse.NothingToDelete
            or ClientResponse.AlreadyExists;
        lock (_gate)
        {
            var now = Now;
            _queue[lane].RecordResponse(startedAt, now, isSuccess);

            // Other failures can be immediate, and then say nothing about the load.
            if (isSuccess)
            {
                _limit.RecordResponse(startedAt, now, roundTrips, _queue.InFlight);
            }
            else if (response is ClientResponse.TimedOut)
            {
                _limit.RecordTimeout(startedAt, now, _queue.InFlight);
            }
        }
    }

    /// <summary>Learns from the response to a single request, before the request's capacity is released.</summary>
    public void RecordResponse(ClientRequest request, TimeSpan startedAt, ClientResponse response, WorkLane lane)
    {
        var readsFirst = request is ClientRequest.Delete { Context: null } or ClientRequest.Put { OnlyIfAbsent: true };
        RecordResponse(request.Key, startedAt, response, readsFirst, lane);
    }

    private bool TryEnqueue(WaitingWork work)
    {
        lock (_gate)
        {
            if (_queue.QueuedBytes + work.Bytes > MaxQueuedBytes)
            {
                CountRefusal();
                throw new NodeBusyException(QueueFullMessage);
            }

            var hasTimeout = work.Lane is WorkLane.Small or WorkLane.LargeGet;
            if (hasTimeout && CountWaitingWithTimeout() >= bounds.MaxWaitingRequests)
            {
                CountRefusal();
                return false;
            }

            _queue.Enqueue(work, work.ArrivedAt);
            if (_queue[work.Lane].NeedsStallCheck)
            {
                _stallTimer ??= time.CreateTimer(_ => CheckForStalls(), null, StallCheckInterval, StallCheckInterval);
            }

            StartWaitingWork();
            return true;
        }
    }

    private void CheckForStalls()
    {
        lock (_gate)
        {
            _queue.DetectStalls(Now);
            StartWaitingWork();
            if (!_queue.NeedsStallCheck)
            {
                _stallTimer?.Dispose();
                _stallTimer = null;
            }
        }
    }

    // Task.WaitAsync would create an exception with a stack trace for each refusal, when CPU time is scarcest.
    private ITimer StartTimer(WaitingWork work, TimeSpan timeout)
    {
        work.MayProbe = work.Lane == WorkLane.Small && timeout > ProbeAfter;
        return work.MayProbe
            ? time.CreateTimer(OnTimer, work, ProbeAfter, period: timeout - ProbeAfter)
            : time.CreateTimer(OnTimer, work, timeout, Timeout.InfiniteTimeSpan);
    }

    private void OnTimer(object? state)
    {
        var work = (WaitingWork)state!;
        if (work.MayProbe)
        {
            TryStartProbe(work);
        }
        else
        {
            Withdraw(work);
        }
    }

    // If all capacity is held by requests that wait for a failed member, only a probe can show that others succeed.
    private void TryStartProbe(WaitingWork work)
    {
        work.MayProbe = false;
        lock (_gate)
        {
            if (work.Position is not null && Now >= _nextProbeAt)
            {
                _nextProbeAt = Now + ProbeInterval;
                Grant(work);
            }
        }
    }

    private void Withdraw(WaitingWork work)
    {
        lock (_gate)
        {
            if (_queue.TryRemove(work))
            {
                work.SetResult(null);
            }
        }
    }

    // Runs after every request and every line of a batch, so it reads the clock only if work is waiting.
    private void StartWaitingWork()
    {
        while (!_queue.IsEmpty && _queue.FindNext(_limit.Value, Now) is { } next)
        {
            Grant(next);
        }
    }

    private void Grant(WaitingWork work)
    {
        var weight = work.Weight;
        _queue.TryRemove(work);
        if (work.IsLate(Now))
        {
            work.SetResult(null); // Its timer is still waiting for the thread pool.
            return;
        }

        Start(work.Lane, weight);
        work.Start?.Invoke(weight);
        work.SetResult(weight);
    }

    private void Start(WorkLane lane, int weight)
    {
        var now = Now;
        _queue.RecordStart(lane, weight, now);
        _limit.RecordStart(_queue.InFlight, now);
    }

    private int CountWaitingWithTimeout() =>
        _queue[WorkLane.Small].WaitingCount + _queue[WorkLane.LargeGet].WaitingCount;

    private void CountRefusal()
    {
        lock (_gate)
        {
            (_refusals, _reportsRefusalUntil) = (_refusals + 1, Now + RefusalMemory);
        }
    }
}
