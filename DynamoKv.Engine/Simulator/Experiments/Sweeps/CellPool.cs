using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Experiments.Timelines.ByNode;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>
/// Pools the histograms and timelines of a cell's runs, so that a long sweep does not have to keep them. The result does
/// not depend on the order of the runs. Not thread-safe.
/// </summary>
internal sealed class CellPool
{
    private readonly Dictionary<string, PooledLatencies> _latencies = [];
    private readonly List<SlicePool> _intervals = [];
    private readonly SlicePool?[] _periods = new SlicePool?[(int)RunPeriod.All + 1];
    private SlicePool? _total;
    private readonly ImpactPool _impact = new();
    private readonly SortedList<ulong, NodeTimeline> _nodeRuns = [];
    private TimelineFault[]? _faults;
    private CellTimeline? _timeline;
    private bool _lacksTimeline;
    private Proportion _unknownWrites;

    public static CellPool Create(IEnumerable<SweepRun> runs)
    {
        var pool = new CellPool();
        foreach (var run in runs)
        {
            pool.Add(run);
        }

        return pool;
    }

    /// <summary>The pooled timeline. Empty if any of the runs has none.</summary>
    public CellTimeline Timeline => _timeline ??= _lacksTimeline || _faults is null ? CellTimeline.Empty : new(
        [.. _intervals.Select(pool => pool.Estimate())], [.. _periods.OfType<SlicePool>().Select(pool => pool.Estimate())],
        [.. _faults])
    {
        Total = _total?.Estimate(),
        NodeRuns = [.. _nodeRuns.Values],
        Percentiles = MetricCatalog.OverTime.Where(metric => metric.Quantile is not null)
            .ToDictionary(metric => metric, metric => PercentileSeries.Estimate([.. _intervals], metric)),
    };

    /// <inheritdoc cref="ImpactPool.Estimate"/>
    public CellImpact? EstimateImpact() =>
        _impact.Estimate() is { } impact ? impact with { UnknownWrites = _unknownWrites } : null;

    /// <summary>Returns the latencies of "get", "put" or a latency assertion.</summary>
    public PooledLatencies GetLatencies(string name) =>
        _latencies.TryGetValue(name, out var known) ? known : _latencies[name] = new PooledLatencies();

    public void Add(SweepRun run)
    {
        foreach (var (name, histogram) in run.Waits ?? [])
        {
            GetLatencies(name).Add(histogram);
        }

        _impact.Add(run.Impact, run.Timeline);
        _timeline = null;
        if (run.Timeline is not { } timeline)
        {
            _lacksTimeline = true;
            return;
        }

        if (timeline.ByNode is { } nodes)
        {
            AddNodes(nodes);
        }

        foreach (var (index, slice) in timeline.Intervals.Index())
        {
            if (index == _intervals.Count)
            {
                _intervals.Add(new SlicePool());
            }

            _intervals[index].Add(slice);
        }

        foreach (var slice in timeline.Periods)
        {
            (_periods[(int)slice.Period!] ??= new SlicePool()).Add(slice);
            _unknownWrites += new Proportion(slice.WriteRequests.Unknown, slice.WriteRequests.Failed);
        }

        if (timeline.SumPeriods() is { } total)
        {
            (_total ??= new SlicePool()).Add(total);
        }

        // A random selector gives the same fault another description in each run.
        _faults = [.. (_faults ?? [.. timeline.Faults])
            .Join(timeline.Faults, fault => (fault.From, fault.Until), fault => (fault.From, fault.Until), GetFirst)
            .OrderBy(fault => fault.From).ThenBy(fault => fault.Until).ThenBy(fault => fault.What, StringComparer.Ordinal)
            .DistinctBy(fault => (fault.From, fault.Until))];

        static TimelineFault GetFirst(TimelineFault one, TimelineFault other) =>
            string.CompareOrdinal(one.What, other.What) <= 0 ? one : other;
    }

    // A new run either follows the detailed runs, or displaces the last of them.
    private void AddNodes(NodeTimeline run)
    {
        _nodeRuns[run.Seed] = run;
        var index = Math.Max(NodeTimeline.MaxDetailedRuns, _nodeRuns.IndexOfKey(run.Seed));
        if (index < _nodeRuns.Count)
        {
            _nodeRuns.SetValueAtIndex(index, _nodeRuns.GetValueAtIndex(index).WithoutIntervals());
        }
    }
}
