using DynamoKv.Web.Live.Overload;

namespace DynamoKv.Tests.Live.Overload;

/// <summary>
/// A cluster as one FIFO queue behind a network delay, in simulated time. Like a real cluster, it collapses without a
/// limit: a late request causes a second one, as a fallback node does, and the work for a timed-out request is wasted.
/// </summary>
internal sealed class QueueingModel(int nodeCount, ulong seed)
{
    /// <summary>The default timeout of a request that has started.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan FallbackAfter = TimeSpan.FromMilliseconds(300);

    private readonly PriorityQueue<Action, (TimeSpan At, long Order)> _events = new();
    private readonly DeterministicRandom _random = new(seed);
    private readonly List<TimeSpan> _latencies = [];
    private readonly List<TimeSpan> _waits = [];
    private readonly Dictionary<WaitingWork, TimeSpan> _pauses = [];
    private TimeSpan _now, _serverFreeAt;
    private long _eventCount;
    private int _timeouts, _refusals;

    public IReadOnlyList<EntryNode> Nodes { get; } = [.. Enumerable.Range(0, nodeCount).Select(_ => new EntryNode())];

    /// <summary>The requests that the cluster can finish per second.</summary>
    public double Capacity { get; set; } = 3_000;

    /// <summary>The round-trip time without a queue.</summary>
    public TimeSpan Delay { get; set; } = TimeSpan.FromMilliseconds(2);

    /// <summary>The share of the requests that go to a failed member, and time out without causing work.</summary>
    public double LostShare { get; set; }

    /// <summary>If false, every client's request starts at once.</summary>
    public bool IsLimited { get; init; } = true;

    /// <summary>How long a request may wait to start before it is refused, or null for no limit.</summary>
    public TimeSpan? WaitTimeout { get; init; }

    /// <summary>If true, the nodes' queues are never told of an expiry, so they keep the order of arrival.</summary>
    public bool KeepsArrivalOrder { get; init; }

    public WorkLane Lane { get; init; } = WorkLane.Small;

    /// <summary>The weight of each request.</summary>
    public int Weight { get; init; } = 1;

    /// <summary>
    /// Sends one request to the first node after a delay. It waits for a paused member without causing work, and
    /// succeeds if the member resumes within the timeout.
    /// </summary>
    public void SendToPausedMember(TimeSpan after, TimeSpan resumesAfter, TimeSpan timeout) => Schedule(after, () =>
    {
        _pauses[Arrive(Nodes[0], timeout)] = resumesAfter;
        StartRequests(Nodes[0]);
    });

    /// <summary>Sends one ordinary request to the first node after a delay.</summary>
    public void Send(TimeSpan after) => Schedule(after, () =>
    {
        Arrive(Nodes[0], WaitTimeout);
        StartRequests(Nodes[0]);
    });

    /// <summary>Stops the cluster from finishing any work for a while.</summary>
    public void Pause(double seconds) =>
        _serverFreeAt = (_serverFreeAt > _now ? _serverFreeAt : _now) + TimeSpan.FromSeconds(seconds);

    /// <summary>Sends requests to the first node at a fixed mean rate, regardless of the responses.</summary>
    public Period Offer(double rate, double seconds)
    {
        for (var at = 0.0; at < seconds; at -= Math.Log(1 - _random.NextDouble()) / rate)
        {
            Send(TimeSpan.FromSeconds(at));
        }

        return Run(seconds);
    }

    public void SetClients(int perNode)
    {
        foreach (var node in Nodes)
        {
            node.Clients = perNode;
            while (CountRequests(node) > perNode && node.Queue.FindNext(int.MaxValue, _now) is { } surplus)
            {
                node.Queue.TryRemove(surplus);
            }
        }
    }

    /// <summary>Advances the time, and reports the requests that ended meanwhile.</summary>
    public Period Run(double seconds)
    {
        var end = _now + TimeSpan.FromSeconds(seconds);
        _latencies.Clear();
        _waits.Clear();
        (_timeouts, _refusals) = (0, 0);
        foreach (var node in Nodes)
        {
            node.Successes = 0;
            StartRequests(node);
        }

        while (_events.TryPeek(out _, out var next) && next.At <= end)
        {
            _now = next.At;
            _events.Dequeue()();
        }

        _now = end;
        _latencies.Sort();
        _waits.Sort();
        return new Period(
            _latencies.Count / seconds, _timeouts, _latencies.ElementAtOrDefault(_latencies.Count / 2), _refusals,
            _waits.ElementAtOrDefault(_waits.Count / 2));
    }

    private WaitingWork Arrive(EntryNode node, TimeSpan? waitTimeout)
    {
        var work = new WaitingWork(Lane, () => Weight, 0)
        {
            ArrivedAt = _now,
            Timeout = waitTimeout ?? TimeSpan.MaxValue,
        };
        node.Queue.Enqueue(work, _now);
        if (waitTimeout is { } timeout)
        {
            Schedule(timeout, () => Expire(node, work));
        }

        ScheduleStallCheck(node);
        return work;
    }

    private void ScheduleStallCheck(EntryNode node)
    {
        if (node.IsStallCheckScheduled || !node.Queue.NeedsStallCheck)
        {
            return;
        }

        node.IsStallCheckScheduled = true;
        Schedule(WorkLimiter.StallCheckInterval, () =>
        {
            node.IsStallCheckScheduled = false;
            node.Queue.DetectStalls(_now);
            StartRequests(node);
            ScheduleStallCheck(node);
        });
    }

    private void Expire(EntryNode node, WaitingWork work)
    {
        if (!node.Queue.TryRemove(work))
        {
            return;
        }

        _refusals++;
        if (!KeepsArrivalOrder)
        {
            node.Queue[work.Lane].RecordExpiry(work, _now);
        }

        StartRequests(node);
    }

    private void StartRequests(EntryNode node)
    {
        while (CountRequests(node) < node.Clients)
        {
            Arrive(node, WaitTimeout);
        }

        while (node.Queue.FindNext(IsLimited ? node.Limit.Value : int.MaxValue, _now) is { } work)
        {
            node.Queue.TryRemove(work);
            node.Queue.RecordStart(Lane, Weight, _now);
            node.Limit.RecordStart(node.InFlight, _now);
            _waits.Add(_now - work.ArrivedAt);
            var startedAt = _now;
            if (_pauses.Remove(work, out var pause))
            {
                var isInTime = pause < work.Timeout;
                Schedule(isInTime ? pause : work.Timeout, () => End(node, startedAt, isInTime));
                continue;
            }

            var latency = _random.NextDouble() < LostShare ? TimeSpan.MaxValue : Enqueue() + Delay;
            if (latency > FallbackAfter + Delay && latency < TimeSpan.MaxValue)
            {
                Schedule(FallbackAfter, () => Enqueue());
            }

            Schedule(latency < Timeout ? latency : Timeout, () => End(node, startedAt, isSuccess: latency < Timeout));
        }
    }

    private void End(EntryNode node, TimeSpan startedAt, bool isSuccess)
    {
        if (isSuccess)
        {
            node.Successes++;
            _latencies.Add(_now - startedAt);
            node.Limit.RecordResponse(startedAt, _now, roundTrips: 1, node.InFlight);
        }
        else
        {
            _timeouts++;
            node.Limit.RecordTimeout(startedAt, _now, node.InFlight);
        }

        node.Queue[Lane].RecordResponse(startedAt, _now, isSuccess);
        node.Queue.Release(Lane, Weight);
        StartRequests(node);
    }

    /// <summary>Counts the requests that wait or are in flight.</summary>
    private int CountRequests(EntryNode node) => (node.InFlight / Weight) + node.Queue[Lane].WaitingCount;

    /// <summary>Adds one request with an exponential service time, and returns the time until it is served.</summary>
    private TimeSpan Enqueue()
    {
        var service = TimeSpan.FromSeconds(-Math.Log(1 - _random.NextDouble()) / Capacity);
        _serverFreeAt = (_serverFreeAt > _now ? _serverFreeAt : _now) + service;
        return _serverFreeAt - _now;
    }

    private void Schedule(TimeSpan delay, Action action) => _events.Enqueue(action, (_now + delay, _eventCount++));

    /// <summary>A node whose clients each send their next request as soon as the previous one has ended.</summary>
    internal sealed class EntryNode
    {
        public AdaptiveLimit Limit { get; } = new(maximum: 20_000);

        public int Clients { get; set; }

        public WorkQueue Queue { get; } = new(maxStreamWeight: 0);

        public int InFlight => Queue.InFlight;

        public bool IsStallCheckScheduled { get; set; }

        public int Successes { get; set; }
    }

    /// <param name="Rate">The successful requests per second.</param>
    /// <param name="Median">The median time from the start of a successful request to its response.</param>
    /// <param name="MedianWait">The median time that the started requests waited before their start.</param>
    internal sealed record Period(double Rate, int Timeouts, TimeSpan Median, int Refusals, TimeSpan MedianWait);
}
