using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Simulation.Events;

namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>
/// A node's request queue. Requests are served one at a time, even if their clients have given up. A batch of
/// background rows takes one place in the queue, and is served without interruption. Service
/// times come from dedicated random streams. If capacity is unlimited, a slow node delays each request separately,
/// unless slow nodes queue.
/// </summary>
internal sealed class ServiceQueue(SimulationWorld world, SimulatedNode process) : IScheduledTask
{
    private const double MaxMicroseconds = 1e14; // About three years. Overlapping faults could otherwise overflow.

    private readonly Latency? _rowTime = world.Scenario.Service?.Background;
    private readonly DeterministicRandom _random = world.RootRandom.Stream($"service/{process.Id}");
    private readonly Queue<QueuedNodeInput> _queue = new();
    private readonly List<Latency> _delays = [];
    private readonly List<double> _factors = [];
    private int _remainingRows; // The rows of the current batch that have not started.
    private QueuedNodeInput? _currentRequest;
    private bool _isCompletionDeferred; // True if the current request finished while the node was paused.
    private long _incarnation;
    private WorkTimes _workTimes;
    private long _busyTime, _waitingTime, _measuredUntil; // In microseconds.

    public bool HasCapacity => _queue.Count < (world.Scenario.Service?.MaxWaiting ?? world.Options.MaxWaitingInputs);

    /// <summary>The longest that the queue has been while a fault added time to each request.</summary>
    public int MaxDelayedLength { get; private set; }

    public int Length => _queue.Count;

    /// <summary>The number of requests that have entered the queue.</summary>
    public long Arrivals { get; private set; }

    private DeterministicRandom RowRandom => field ??= world.RootRandom.Stream($"background/{process.Id}");

    public bool RequiresService(object? input) =>
        (world.Scenario.Service is not null || _delays.Count > 0 || _currentRequest is not null)
        && (input is ClientRequest or Message.OfForwarding or Message.ReplicaGet or Message.ReplicaPut
            or Message.BulkPut || CountChargedRows(input) > 0);

    public void Enqueue(in QueuedNodeInput request)
    {
        if (world.Scenario is { Service: null, SlowNodesQueue: false })
        {
            Schedule(SampleServiceTime(), new DelayedRequest(this, request));
            return;
        }

        AddElapsedTime();
        _queue.Enqueue(request);
        Arrivals++;
        if (_queue.Count > MaxDelayedLength && !process.IsPaused && _delays.Exists(delay => !delay.IsZero))
        {
            MaxDelayedLength = _queue.Count;
        }

        ServeNext();
    }

    /// <summary>Estimates how long a request that arrives now would wait and be served, without adding one.</summary>
    public TimeSpan EstimateResponseTime(DeterministicRandom random) => TimeSpan.FromMicroseconds(
        Math.Min(DrawServiceTime(random).TotalMicroseconds * (_queue.Count + 1), MaxMicroseconds));

    /// <summary>Returns the microseconds of service so far, and those that all requests together have waited.</summary>
    public (long Busy, long Waiting) MeasureTimes()
    {
        AddElapsedTime();
        return (_busyTime, _waitingTime);
    }

    /// <summary>Returns the service time so far, divided between clients and recovery.</summary>
    public WorkTimes MeasureWorkTimes()
    {
        AddElapsedTime();
        return _workTimes;
    }

    /// <summary>Charges an input with time that the simulation does not spend.</summary>
    public void AssumeWork(object? input, TimeSpan time) => _workTimes = _workTimes.Add(input, time);

    /// <summary>Multiplies all service times, adds a delay to each request, and returns an undo action.</summary>
    public Action SlowDown(double? times, Latency delay)
    {
        if (times is { } factor)
        {
            _factors.Add(factor);
        }

        _delays.Add(delay);
        return () =>
        {
            if (times is { } added)
            {
                _factors.Remove(added);
            }

            _delays.RemoveAt(_delays.FindIndex(known => ReferenceEquals(known, delay)));
        };
    }

    public void Resume()
    {
        AddElapsedTime();
        if (_isCompletionDeferred)
        {
            CompleteCurrentRequest();
        }

        ServeNext();
    }

    public void Clear()
    {
        AddElapsedTime();
        _queue.Clear();
        (_currentRequest, _isCompletionDeferred, _incarnation) = (null, false, _incarnation + 1);
    }

    /// <inheritdoc/>
    public void Run(in ScheduledEvent due)
    {
        if (due.Number != _incarnation)
        {
            return;
        }

        AddElapsedTime();
        _isCompletionDeferred = process.IsPaused;
        if (!_isCompletionDeferred)
        {
            CompleteCurrentRequest();
            ServeNext();
        }
    }

    // Must be called before the queue or the current request changes.
    private void AddElapsedTime()
    {
        var elapsed = world.Now.Microseconds - _measuredUntil;
        _measuredUntil += elapsed;
        if (_currentRequest is { } current && !_isCompletionDeferred)
        {
            _busyTime += elapsed;
            _workTimes = _workTimes.Add(current.Input.What, TimeSpan.FromMicroseconds(elapsed));
        }

        _waitingTime += elapsed * _queue.Count;
    }

    private void CompleteCurrentRequest()
    {
        var request = _currentRequest!.Value;
        (_currentRequest, _isCompletionDeferred) = (null, false);
        Serve(request, _remainingRows > 0 ? SampleNextRow() : TimeSpan.Zero);
    }

    private void ServeNext()
    {
        while (_currentRequest is null && !process.IsPaused && _queue.TryDequeue(out var next))
        {
            _remainingRows = CountChargedRows(next.Input.What);
            Serve(next, _remainingRows > 0 ? SampleNextRow() : SampleServiceTime());
        }
    }

    private void Serve(in QueuedNodeInput request, TimeSpan serviceTime)
    {
        if (serviceTime == TimeSpan.Zero)
        {
            process.Dispatch(request);
            return;
        }

        _currentRequest = request;
        Schedule(serviceTime, this);
    }

    private void Schedule(TimeSpan delay, IScheduledTask task) => world.Queue.Enqueue(new ScheduledEvent(
        (world.Now + delay).Microseconds, EventClass.ClientDelivery, Number: _incarnation, Payload: task));

    private void Deliver(in QueuedNodeInput request, long incarnation)
    {
        if (incarnation == _incarnation)
        {
            process.Dispatch(request);
        }
    }

    private int CountChargedRows(object? input) =>
        _rowTime is not null && input is Message message ? BackgroundRows.CountIn(message) : 0;

    // Each row is timed when it starts, so that a fault that starts or ends during a batch affects the remaining rows.
    private TimeSpan SampleNextRow()
    {
        var time = TimeSpan.Zero;
        for (; time == TimeSpan.Zero && _remainingRows > 0; _remainingRows--)
        {
            time = Multiply(_rowTime!.Draw(RowRandom));
        }

        return time;
    }

    private TimeSpan SampleServiceTime() => DrawServiceTime(_random);

    private TimeSpan DrawServiceTime(DeterministicRandom random)
    {
        var sum = Multiply(world.Scenario.Service?.Time.Draw(random) ?? TimeSpan.Zero);
        foreach (var delay in _delays)
        {
            sum += delay.Draw(random);
        }

        return sum;
    }

    private TimeSpan Multiply(TimeSpan time)
    {
        foreach (var factor in _factors)
        {
            time = TimeSpan.FromMicroseconds(Math.Round(Math.Min(time.TotalMicroseconds * factor, MaxMicroseconds)));
        }

        return time;
    }

    private sealed class DelayedRequest(ServiceQueue queue, QueuedNodeInput request) : IScheduledTask
    {
        public void Run(in ScheduledEvent due) => queue.Deliver(request, due.Number);
    }
}
