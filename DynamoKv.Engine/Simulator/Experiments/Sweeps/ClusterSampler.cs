using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Experiments.Timelines.ByNode;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Logging;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>Counts a run's divergent keys and hints every second and at the end of each timeline interval.</summary>
/// <param name="traffic">The message counts, or null for a real run, whose log lacks most messages.</param>
internal sealed class ClusterSampler(IObservedCluster run, TimelineGrid grid, TrafficCounts? traffic = null)
{
    private const long SeriesIntervalMicroseconds = 1_000_000;

    private readonly HashSet<Key> _divergentKeys = [];
    private readonly HashSet<Key> _changedKeys = [];
    private readonly List<double> _divergenceSeries = [];
    private readonly List<double> _hintSeries = [];
    private readonly List<ClusterSample> _samples = [];
    private readonly List<(string What, Instant At)> _instantFaults = [];
    private readonly Dictionary<NodeId, int> _backgroundRows = [];
    private (HashRing Ring, int N)? _comparedPlacement; // Null if every key must be compared again.
    private ImmutableArray<long> _sampledLoads = [];
    private int _nextEventIndex;
    private long _divergenceSum;
    private long _requests;
    private long _hintsKept;

    public TimelineGrid Grid => grid;

    /// <summary>Receives the events and the samples of the intervals. Null to record no values by node.</summary>
    public NodeRecorder? NodeRecorder { get; init; }

    /// <summary>Reads the draws of a random fault from the events. Null to record none.</summary>
    public FaultChoices? Choices { get; init; }

    /// <inheritdoc cref="RunImpact.DrawnNodes"/>
    public SortedSet<string> DrawnNodes { get; } = new(StringComparer.Ordinal);

    /// <summary>The time to which the caller must advance the run before it calls <see cref="Sample"/>.</summary>
    public Instant NextSampleTime => new(Math.Min(
        ((run.Now.Microseconds / SeriesIntervalMicroseconds) + 1) * SeriesIntervalMicroseconds,
        _samples.Count < grid.Count ? grid.GetEnd(_samples.Count) : long.MaxValue));

    public CopiedRows Copies { get; } = new();

    public IReadOnlyList<ClusterSample> IntervalSamples => _samples;

    /// <summary>The membership changes and damaged rows, which have no duration.</summary>
    public IReadOnlyList<(string What, Instant At)> InstantFaults => _instantFaults;

    /// <summary>The largest number of rows that one node stored from handoff, repair and transfers.</summary>
    public int MaxBackgroundRows => _backgroundRows.Values.DefaultIfEmpty().Max();

    public Instant? LastHintDeliveryTime { get; private set; }

    public int PendingHints => run.Nodes.Sum(node => run.Hints(node).Count);

    /// <summary>The samples by name, as alternating times (in seconds) and values.</summary>
    public SortedDictionary<string, double[]> Series => new(StringComparer.Ordinal)
    {
        [SweepCellRunner.DivergentKeysSeries] = [.. _divergenceSeries],
        [SweepCellRunner.PendingHintsSeries] = [.. _hintSeries],
    };

    private ImmutableArray<long> Loads =>
        traffic is null ? [] : [.. Enumerable.Range(0, run.Nodes.Length).Select(traffic.GetLoad)];

    public void ReadNewEvents()
    {
        for (var log = run.Log; _nextEventIndex < log.Count; _nextEventIndex++)
        {
            if (!run.IsTraffic(_nextEventIndex))
            {
                Count(log[_nextEventIndex]);
            }
        }
    }

    /// <param name="isLast">True if the run has ended.</param>
    public void Sample(bool isLast)
    {
        ReadNewEvents();
        CompareReplicas();
        int[] hintsByNode = [.. run.Nodes.Select(node => run.Hints(node).Count)];
        var hints = hintsByNode.Sum();
        if (_samples.Count < grid.Count && run.Now.Microseconds == grid.GetEnd(_samples.Count))
        {
            var loads = Loads;
            var imbalance = ClusterSample.MeasureImbalance(loads, _sampledLoads);
            _samples.Add(new ClusterSample(run.Now, hints, _divergentKeys.Count, imbalance));
            _sampledLoads = loads;
            NodeRecorder?.Sample(run.Nodes, hintsByNode);
        }

        if (isLast || run.Now.Microseconds % SeriesIntervalMicroseconds == 0)
        {
            var at = run.Now.SinceStart.TotalSeconds;
            _divergenceSum += _divergentKeys.Count;
            _divergenceSeries.AddRange([at, _divergentKeys.Count]);
            _hintSeries.AddRange([at, hints]);
        }
    }

    /// <summary>Counts the keys that handoff, repair and transfers stored during a finished run's recovery.</summary>
    public int CountCopiedKeys(RunImpact impact) =>
        Copies.CountKeys(new Instant(run.Now.Microseconds - impact.RecoveryLimit), impact.GetRecoveryEnd(run.Now));

    public void AddMetrics(SweepRun result)
    {
        var metrics = result.Figures;
        metrics.Add(MetricCatalog.Divergence.Name, _divergenceSum);
        metrics.Add(MetricCatalog.HintsKept.Name, _hintsKept);
        if (traffic is null)
        {
            return;
        }

        var loads = Loads;
        metrics.Add(MetricCatalog.AntiEntropyMessages.Name, traffic.AntiEntropyMessages);
        metrics.Add(MetricCatalog.GossipMessages.Name, traffic.GossipMessages);
        if (run.Now.SinceStart.TotalSeconds is > 0 and var seconds)
        {
            var rate = traffic.BackgroundMessages / (loads.Length * seconds);
            metrics.Add(MetricCatalog.BackgroundMessageRate.Name, rate);
        }

        if (_requests > 0)
        {
            metrics.Add(MetricCatalog.MessagesPerOperation.Name, (double)traffic.RequestMessages / _requests);
        }

        if (ClusterSample.MeasureImbalance(loads, earlierTotals: []) is (var outOfBalance, > 0))
        {
            metrics.Add(MetricCatalog.LoadBalance.Name, (double)loads.Sum() / loads.Length / loads.Max());
            result.Shares.Add(MetricCatalog.Imbalance.Name, [outOfBalance, loads.Length]);
        }
    }

    private void Count(LogEntry entry)
    {
        NodeRecorder?.Take(entry);
        switch (entry.What)
        {
            case TraceEvent.RequestEntered: _requests++; return;
            case TraceEvent.HintKept: _hintsKept++; return;
            case TraceEvent.HintDelivered: LastHintDeliveryTime = entry.At; return;
            case WorldEvent.SelectorResolved or WorldEvent.FaultInjected when Choices?.ReadDraw(entry) is { } nodes:
                DrawnNodes.Add(nodes);
                return;
            case WorldEvent.NodeCrashed: _comparedPlacement = null; return;
            case TraceEvent.PlanEmptied { IsCommitted: true }:
                _instantFaults.Add(("Membership change", entry.At));
                Copies.AddChange(entry.At);
                return;
            case WorldEvent.BitFlipped flipped:
                _instantFaults.Add(($"Damaged row on {flipped.Node}", entry.At));
                _comparedPlacement = null;
                return;
            case TraceEvent.VersionsStored { Reason: StoreReason.Preloaded }: break;
            case TraceEvent.VersionsStored { Reason: not (StoreReason.Coordinated or StoreReason.Replicated) } stored
                when entry.Node is { } node:
                _backgroundRows[node] = _backgroundRows.GetValueOrDefault(node) + 1;
                if (stored.Reason != StoreReason.Restored)
                {
                    Copies.Add(entry.At, node, stored);
                }

                break;
        }

        foreach (var key in StorageEvents.GetChangedKeys(entry))
        {
            _changedKeys.Add(key);
        }
    }

    private void CompareReplicas()
    {
        var (nodes, ring, n) = (run.Nodes, run.Ring, run.Quorum.N);
        if (_comparedPlacement is not { } compared || !ReferenceEquals(compared.Ring, ring) || compared.N != n)
        {
            _divergentKeys.Clear();
            _changedKeys.UnionWith(nodes.SelectMany(run.Rows).Select(row => row.Key));
            _comparedPlacement = (ring, n);
        }

        foreach (var key in _changedKeys)
        {
            var isDivergent = DoReplicasDiffer(key, ring.PreferenceListOf(key, n));
            _ = isDivergent ? _divergentKeys.Add(key) : _divergentKeys.Remove(key);
        }

        _changedKeys.Clear();
    }

    private bool DoReplicasDiffer(Key key, ImmutableArray<NodeId> replicas)
    {
        SiblingSet? first = null;
        foreach (var node in replicas)
        {
            var row = run.Nodes.Contains(node) ? run.ReadRow(node, key) : SiblingSet.Empty;
            first ??= row;
            if (!row.Equals(first))
            {
                return true;
            }
        }

        return false;
    }
}
