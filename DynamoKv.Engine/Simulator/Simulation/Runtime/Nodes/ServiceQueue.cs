using DynamoKv.Engine.Simulation.Events;

namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>
/// A node's request queue. Requests are served one at a time, even if their clients have given up. Service times come
/// from a dedicated random stream.
/// </summary>
internal sealed class ServiceQueue(SimulationWorld world, SimulatedNode process) : IScheduledTask
{
    private readonly DeterministicRandom _random = world.RootRandom.Stream($"service/{process.Id}");
    private readonly Queue<QueuedNodeInput> _queue = new();
    private readonly List<Latency> _delays = [];
    private QueuedNodeInput? _currentRequest;
    private bool _isCompletionDeferred; // True if the current request finished while the node was paused.
    private long _incarnation;

    public bool HasCapacity => _queue.Count < (world.Scenario.Service?.MaxWaiting ?? world.Options.MaxWaitingInputs);

    public bool RequiresService(object? input) =>
        (world.Scenario.Service is not null || _delays.Count > 0 || _currentRequest is not null)
        && input is ClientRequest or Message.ForwardedRequest or Message.ReplicaGet or Message.ReplicaPut
            or Message.BulkPut;

    public void Enqueue(in QueuedNodeInput request)
    {
        _queue.Enqueue(request);
        ServeNext();
    }

    /// <summary>Adds a delay to every request and returns an action that removes the delay.</summary>
    public Action AddDelay(Latency delay)
    {
        _delays.Add(delay);
        return () => _delays.RemoveAt(_delays.FindIndex(known => ReferenceEquals(known, delay)));
    }

    public void Resume()
    {
        if (_isCompletionDeferred)
        {
            CompleteCurrentRequest();
        }

        ServeNext();
    }

    public void Clear()
    {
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

        _isCompletionDeferred = process.IsPaused;
        if (!_isCompletionDeferred)
        {
            CompleteCurrentRequest();
            ServeNext();
        }
    }

    private void CompleteCurrentRequest()
    {
        var request = _currentRequest!.Value;
        (_currentRequest, _isCompletionDeferred) = (null, false);
        process.Dispatch(request);
    }

    private void ServeNext()
    {
        while (_currentRequest is null && !process.IsPaused && _queue.TryDequeue(out var next))
        {
            var serviceTime = SampleServiceTime();
            if (serviceTime == TimeSpan.Zero)
            {
                process.Dispatch(next);
                continue;
            }

            _currentRequest = next;
            world.Queue.Enqueue(new ScheduledEvent((world.Now + serviceTime).Microseconds, EventClass.ClientDelivery, Number: _incarnation, Payload: this));
        }
    }

    private TimeSpan SampleServiceTime()
    {
        var sum = world.Scenario.Service?.Time.Draw(_random) ?? TimeSpan.Zero;
        foreach (var delay in _delays)
        {
            sum += delay.Draw(_random);
        }

        return sum;
    }
}
