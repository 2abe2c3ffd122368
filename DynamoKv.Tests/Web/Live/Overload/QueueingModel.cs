using DynamoKv.Web.Live.Overload;

namespace DynamoKv.Tests.Live.Overload;

/// <summary>
/// A cluster as one FIFO queue behind a network delay, in simulated time. Like a real cluster, it collapses without a
/// limit: a late request causes a second one, as a fallback node does, and the work for a timed-out request is wasted.
/// </summary>
internal sealed class QueueingModel(int nodeCount, ulong seed)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan FallbackAfter = TimeSpan.FromMilliseconds(300);

    private readonly PriorityQueue<Action, (TimeSpan At, long Order)> _events = new();
    private readonly DeterministicRandom _random = new(seed);
    private readonly List<TimeSpan> _latencies = [];
    private TimeSpan _now, _serverFreeAt;
    private long _eventCount;
    private int _timeouts;

    public IReadOnlyList<EntryNode> Nodes { get; } = [.. Enumerable.Range(0, nodeCount).Select(_ => new EntryNode())];

    /// <summary>The requests that the cluster can finish per second.</summary>
    public double Capacity { get; set; } = 3_000;

    /// <summary>The round-trip time without a queue.</summary>
    public TimeSpan Delay { get; set; } = TimeSpan.FromMilliseconds(2);

    /// <summary>The share of the requests that go to a failed member, and time out without causing work.</summary>
    public double LostShare { get; set; }

    /// <summary>If false, every client's request starts at once.</summary>
    public bool IsLimited { get; init; } = true;

    public void SetClients(int perNode)
    {
        foreach (var node in Nodes)
        {
            node.Clients = perNode;
        }
    }

    /// <summary>Advances the time, and reports the requests that ended meanwhile.</summary>
    public Period Run(double seconds)
    {
        var end = _now + TimeSpan.FromSeconds(seconds);
        _latencies.Clear();
        _timeouts = 0;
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
        return new Period(_latencies.Count / seconds, _timeouts, _latencies.ElementAtOrDefault(_latencies.Count / 2));
    }

    private void StartRequests(EntryNode node)
    {
        while (node.InFlight < node.Clients && (!IsLimited || node.InFlight < node.Limit.Value))
        {
            node.Limit.RecordStart(++node.InFlight, _now);
            var startedAt = _now;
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

        node.InFlight--;
        StartRequests(node);
    }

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

        public int InFlight { get; set; }

        public int Successes { get; set; }
    }

    /// <param name="Rate">The successful requests per second.</param>
    internal sealed record Period(double Rate, int Timeouts, TimeSpan Median);
}
