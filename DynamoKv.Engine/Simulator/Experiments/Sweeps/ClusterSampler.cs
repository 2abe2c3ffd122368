using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>Counts a run's messages, divergent keys and hints, reading each log event once.</summary>
internal sealed class ClusterSampler(IObservedCluster run)
{
    public const string HintsKeptMetric = "hints kept";

    private const string AntiEntropyMetric = "anti-entropy messages";
    private const string GossipMetric = "gossip messages";

    private readonly Dictionary<NodeId, long> _loads = [];
    private readonly HashSet<Key> _divergentKeys = [];
    private readonly HashSet<Key> _changedKeys = [];
    private readonly List<double> _divergenceSeries = [];
    private readonly List<double> _hintSeries = [];
    private (HashRing Ring, int N)? _comparedPlacement; // Null if every key must be compared again.
    private int _nextEventIndex;
    private long _divergenceSum;
    private long _requests;
    private long _requestMessages;
    private long _backgroundMessages;
    private long _antiEntropyMessages;
    private long _gossipMessages;
    private long _hintsKept;

    /// <summary>The metrics that need every message, which only the log of a simulation has.</summary>
    public static ImmutableArray<string> MessageMetrics { get; } =
    [
        AntiEntropyMetric, GossipMetric, SweepMetrics.BackgroundMessageRate, SweepMetrics.MessagesPerOperation,
        SweepMetrics.LoadBalance,
    ];

    public Instant? LastHintDeliveryTime { get; private set; }

    public int PendingHints => run.Nodes.Sum(node => run.Hints(node).Count);

    /// <summary>The samples by name, as alternating times (in seconds) and values.</summary>
    public SortedDictionary<string, double[]> Series => new(StringComparer.Ordinal)
    {
        [SweepCellRunner.DivergentKeysSeries] = [.. _divergenceSeries],
        [SweepCellRunner.PendingHintsSeries] = [.. _hintSeries],
    };

    public void Sample()
    {
        for (var log = run.Log; _nextEventIndex < log.Count; _nextEventIndex++)
        {
            Count(log[_nextEventIndex]);
        }

        CompareReplicas();
        var at = run.Now.SinceStart.TotalSeconds;
        _divergenceSum += _divergentKeys.Count;
        _divergenceSeries.AddRange([at, _divergentKeys.Count]);
        _hintSeries.AddRange([at, PendingHints]);
    }

    public void AddMetrics(SortedDictionary<string, double> metrics)
    {
        metrics.Add(SweepMetrics.Divergence, _divergenceSum);
        metrics.Add(AntiEntropyMetric, _antiEntropyMessages);
        metrics.Add(GossipMetric, _gossipMessages);
        metrics.Add(HintsKeptMetric, _hintsKept);
        var nodeCount = run.Nodes.Union(_loads.Keys).Count();
        if (run.Now.SinceStart.TotalSeconds is > 0 and var seconds)
        {
            metrics.Add(SweepMetrics.BackgroundMessageRate, _backgroundMessages / (nodeCount * seconds));
        }

        if (_requests > 0)
        {
            metrics.Add(SweepMetrics.MessagesPerOperation, (double)_requestMessages / _requests);
        }

        if (_loads.Count > 0)
        {
            metrics.Add(SweepMetrics.LoadBalance, (double)_loads.Values.Sum() / nodeCount / _loads.Values.Max());
        }
    }

    private void Count(LogEntry entry)
    {
        switch (entry.What)
        {
            case WorldEvent.MessageSent sent: CountMessage(sent); break;
            case TraceEvent.AnswerCounted own when own.Replica == entry.Node: AddLoad(own.Replica); break;
            case TraceEvent.RequestEntered: _requests++; break;
            case TraceEvent.HintKept: _hintsKept++; break;
            case TraceEvent.HintDelivered: LastHintDeliveryTime = entry.At; break;
            case WorldEvent.NodeCrashed or WorldEvent.BitFlipped: _comparedPlacement = null; break;
            default:
                foreach (var key in StorageEvents.GetChangedKeys(entry))
                {
                    _changedKeys.Add(key);
                }

                break;
        }
    }

    private void CountMessage(WorldEvent.MessageSent sent)
    {
        _requestMessages += sent.Message.About is null ? 0 : 1;
        _backgroundMessages += sent.Message.About is null ? 1 : 0;
        _antiEntropyMessages += sent.Message is Message.OfAntiEntropy ? 1 : 0;
        _gossipMessages += sent.Message is Message.OfMembership ? 1 : 0;
        if (sent.Message is Message.ReplicaPut or Message.BulkPut or Message.ReplicaGet)
        {
            AddLoad(sent.Receiver);
        }
    }

    private void AddLoad(NodeId node) => _loads[node] = _loads.GetValueOrDefault(node) + 1;

    private void CompareReplicas()
    {
        var (nodes, ring, n) = (run.Nodes, run.Ring, run.Quorum.N);
        if (_comparedPlacement is not { } compared || !ReferenceEquals(compared.Ring, ring) || compared.N != n)
        {
            _divergentKeys.Clear();
            _changedKeys.UnionWith(nodes.SelectMany(run.Rows).Select(row => row.Key));
            _comparedPlacement = (ring, n);
        }

        _divergentKeys.ExceptWith(_changedKeys);
        _divergentKeys.UnionWith(_changedKeys.Where(key => ring.PreferenceListOf(key, n)
            .Select(node => nodes.Contains(node) ? run.ReadRow(node, key) : SiblingSet.Empty).Distinct().Count() > 1));
        _changedKeys.Clear();
    }
}
