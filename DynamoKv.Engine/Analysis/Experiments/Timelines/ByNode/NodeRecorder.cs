using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Service;

namespace DynamoKv.Engine.Experiments.Timelines.ByNode;

/// <summary>Builds a <see cref="NodeTimeline"/> from a run's events, its history and one sample per interval.</summary>
/// <remarks>
/// A replica request has failed if the node refuses it, is unreachable, or does not answer within the cluster's
/// timeout, or 250 ms more for a forwarded request.
/// </remarks>
/// <param name="founders">The nodes that run from the start.</param>
/// <param name="isObserved">Tells which metrics the run can provide. The others are not stored.</param>
/// <param name="readWork">Returns a node's counters. Failed requests and hints do not need them.</param>
internal sealed class NodeRecorder(
    IEnumerable<NodeId> founders, Func<MetricDefinition, bool> isObserved, Func<NodeId, NodeWork> readWork)
{
    private readonly NodeSpanTracker _spans = new(founders);
    private readonly List<(NodeWork Work, int Hints)[]> _samples = [];
    private ImmutableArray<NodeId> _nodes = [];

    /// <summary>Lists the requests that other nodes sent to a node. It is called at the end of the run.</summary>
    public Func<NodeId, IEnumerable<ReplicaRequest>> ListReplicaRequests { get; init; } = _ => [];

    /// <summary>Lists a node's counters at the times, in order, at which it was paused or resumed.</summary>
    public Func<NodeId, IEnumerable<(long At, NodeWork Work)>> ListCheckpoints { get; init; } = _ => [];

    /// <summary>Returns the name of the node that the client asked first, which is empty if no node was up.</summary>
    public static ReadOnlySpan<char> GetFirstNode(HistoryIntent operation)
    {
        var id = operation.Attempts[0].Operation;
        return id.AsSpan(0, Math.Max(0, id.LastIndexOf('#')));
    }

    public void Take(LogEntry entry) => _spans.Take(entry);

    /// <summary>Records the end of the next interval.</summary>
    /// <param name="nodes">The nodes so far. New nodes must be at the end.</param>
    /// <param name="hints">The number of hints on each of these nodes.</param>
    public void Sample(ImmutableArray<NodeId> nodes, int[] hints)
    {
        _nodes = nodes;
        _samples.Add([.. nodes.Select((node, place) => (readWork(node), hints[place]))]);
    }

    /// <summary>Returns null if the run stopped before the end of its first interval.</summary>
    /// <param name="timeline">The run's timeline, which has one interval for each sample.</param>
    public NodeTimeline? Finish(ulong seed, History history, RunTimeline timeline)
    {
        if (timeline.Intervals.IsEmpty)
        {
            return null;
        }

        var grid = new TimelineGrid(timeline.Intervals[^1].Until, timeline.Intervals[0].Until);
        var requests = CountRequests(history, grid, timeline.Periods);
        var tracks = _nodes.Select((node, place) =>
        {
            AddReplicaRequests(node, grid, timeline.Periods, requests[place]);
            var points = ListWorkPoints(place, grid);
            return new NodeTrack(
                node.Value, Pack(place, grid, points, timeline.Periods, requests[place].AsSpan(grid.Count)))
            {
                Intervals = Pack(place, grid, points, timeline.Intervals, requests[place]),
                Spans = _spans.ListMerged(node, grid.Length),
            };
        });
        return NodeLane.Compact(new NodeTimeline(
            seed, [.. NodeMetricCatalog.All.Where(isObserved).Select(metric => metric.Word)], grid.Length, grid.Width,
            [.. timeline.Periods.Select(slice => new NodePeriod(slice.Period!.Value, slice.From, slice.Until))],
            [.. tracks]));
    }

    private static long GetUpTime(List<NodeSpan> outages, long from, long until)
    {
        var time = until - from;
        foreach (var outage in outages)
        {
            time -= Math.Max(0, Math.Min(until, outage.Until) - Math.Max(from, outage.From));
        }

        return time;
    }

    private static int FindPeriod(ImmutableArray<RunSlice> periods, long at)
    {
        var period = 0;
        while (at >= periods[period].Until)
        {
            period++;
        }

        return period;
    }

    // Returns the counts of each node, in the intervals and then in the periods.
    private WindowRequests[][] CountRequests(History history, TimelineGrid grid, ImmutableArray<RunSlice> periods)
    {
        var counts = _nodes.Select(_ => new WindowRequests[grid.Count + periods.Length]).ToArray();
        var places = _nodes.Index().ToDictionary(node => node.Item.Value, node => node.Index, StringComparer.Ordinal)
            .GetAlternateLookup<ReadOnlySpan<char>>();
        foreach (var operation in history.Operations)
        {
            var at = operation.IntendedAt.Microseconds;
            if (at < 0 || at >= grid.Length || !places.TryGetValue(GetFirstNode(operation), out var place))
            {
                continue;
            }

            Add(ref counts[place][at / grid.Width], operation);
            Add(ref counts[place][grid.Count + FindPeriod(periods, at)], operation);
        }

        return counts;

        static void Add(ref WindowRequests count, HistoryIntent counted) =>
            (count.Asked, count.Failed) = (count.Asked + 1, count.Failed + (counted.DoneBy is null ? 1 : 0));
    }

    private void AddReplicaRequests(
        NodeId node, TimelineGrid grid, ImmutableArray<RunSlice> periods, WindowRequests[] counts)
    {
        foreach (var request in ListReplicaRequests(node))
        {
            if (request.SentAt < grid.Length)
            {
                counts[request.SentAt / grid.Width].Replica.Add(request);
                counts[grid.Count + FindPeriod(periods, request.SentAt)].Replica.Add(request);
            }
        }
    }

    // Each point ends a segment, which lies within one interval.
    private List<(long At, NodeWork Work)> ListWorkPoints(int place, TimelineGrid grid) =>
    [
        .. Enumerable.Range(0, grid.Count).Select(index => (At: grid.GetEnd(index), GetSample(index, place).Work))
            .Concat(ListCheckpoints(_nodes[place]).Where(point => point.At < grid.Length))
            .Prepend((At: 0, Work: default)).OrderBy(point => point.At),
    ];

    private byte[] Pack(
        int place, TimelineGrid grid, List<(long At, NodeWork Work)> points, ImmutableArray<RunSlice> windows,
        ReadOnlySpan<WindowRequests> requests)
    {
        var outages = _spans.ListOutages(_nodes[place]);
        List<byte> packed = [];
        for (var index = 0; index < windows.Length; index++)
        {
            var (window, counts) = (windows[index], requests[index]);
            var sum = Sum(place, grid, points, window, outages);

            // Work is relative to the time in which the node was up. A mere moment of that time would give noise.
            double? upTime = 2 * sum.UpTime >= Math.Min(window.GetLength(), grid.Width) ? sum.UpTime : null;
            Append(NodeMetricCatalog.ReplicaRequests, 1e6 * sum.Replica / upTime);
            Append(NodeMetricCatalog.CoordinatedRequests, 1e6 * sum.Coordinated / upTime);
            Append(NodeMetricCatalog.FailedRequests, counts.Asked > 0 ? (double)counts.Failed / counts.Asked : null);
            Append(NodeMetricCatalog.Hints, upTime is null && sum.Hints == 0 ? null : sum.Hints / window.GetLength());
            Append(NodeMetricCatalog.TimeBusy, sum.Busy / upTime);
            Append(NodeMetricCatalog.QueueLength, sum.Waiting / upTime);
            Append(NodeMetricCatalog.FailedReplicaRequests, counts.Replica.FailedShare);
            Append(NodeMetricCatalog.ReplicaResponseTime, counts.Replica.MeanMilliseconds);
        }

        return [.. packed];

        // The calls must be in the order of the catalog.
        void Append(MetricDefinition metric, double? value)
        {
            if (isObserved(metric))
            {
                PackedNodeValues.Append(packed, metric, value);
            }
        }
    }

    // If a period has only a part of a segment, it gets the segment's work in proportion to the node's time up.
    private WindowSum Sum(
        int place, TimelineGrid grid, List<(long At, NodeWork Work)> points, RunSlice window, List<NodeSpan> outages)
    {
        var sum = default(WindowSum);
        for (var index = (int)(window.From / grid.Width); points[index].At < window.Until; index++)
        {
            var ((start, before), (end, after)) = (points[index], points[index + 1]);
            var (from, until) = (Math.Max(start, window.From), Math.Min(end, window.Until));
            if (until <= from)
            {
                continue;
            }

            var upTime = GetUpTime(outages, from, until);
            var share = upTime > 0 ? (double)upTime / GetUpTime(outages, start, end) : 0;
            sum = new WindowSum(
                sum.UpTime + upTime,
                sum.Replica + (share * (after.ReplicaRequests - before.ReplicaRequests)),
                sum.Coordinated + (share * (after.CoordinatedRequests - before.CoordinatedRequests)),
                sum.Busy + (share * (after.BusyTime - before.BusyTime)),
                sum.Waiting + (share * (after.WaitingTime - before.WaitingTime)),
                sum.Hints + ((double)GetSample((int)(start / grid.Width), place).Hints * (until - from)));
        }

        return sum;
    }

    private (NodeWork Work, int Hints) GetSample(int interval, int place) =>
        place < _samples[interval].Length ? _samples[interval][place] : default;

    /// <param name="Hints">The number of hints, multiplied by the time.</param>
    private readonly record struct WindowSum(
        long UpTime, double Replica, double Coordinated, double Busy, double Waiting, double Hints);

    /// <summary>The requests that clients and other nodes sent to a node.</summary>
    private struct WindowRequests
    {
        public int Asked;
        public int Failed;
        public ReplicaRequestSum Replica;
    }
}
