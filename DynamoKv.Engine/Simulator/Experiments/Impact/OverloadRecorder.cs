// Finds out whether nodes and clients fall ever further behind at the end of a run.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Service;
using DynamoKv.Engine.Experiments.Timelines.ByNode;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Runtime.Nodes;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>A node whose queue for service or for its disk grew in the last period of a run.</summary>
/// <param name="Load">The work that arrived, as a multiple of what the node can serve.</param>
internal sealed record NodeOverload(string Node, double Load);

/// <summary>Samples the nodes' queues and the clients' unfinished requests while the workload runs.</summary>
/// <remarks>
/// A run is overloaded if its unfinished requests grow by at least 10 in the last period, and by 5 in its second half.
/// The mean wait must also rise beyond chance: in every quarter or, if a node cannot keep up, from the first quarter to
/// the last.
/// </remarks>
internal sealed class OverloadRecorder(ScenarioFile file)
{
    // A cluster that keeps up can end a short period with a few more requests waiting.
    private const int MinQueueGrowth = 10;

    // The inputs of the next commits wait even for a disk that keeps up.
    private const int MinDiskBatches = 2;

    private readonly long _end = FaultPeriod.GetWorkloadEnd(file);
    private readonly List<LoadSample> _samples = [new(At: 0, Unfinished: 0, [])];

    public void Sample(SimulationRun run)
    {
        if (run.Now.Microseconds <= _end)
        {
            var (asked, reads, writes, others) = run.Workload;
            _samples.Add(new LoadSample(
                run.Now.Microseconds, asked - reads - writes - others, [.. run.World.Processes.Select(Measure)]));
        }
    }

    /// <summary>Judges the last period that has requests.</summary>
    public (List<NodeOverload> Nodes, bool WaitsGrow) Find(
        SimulationRun run, History history, IReadOnlyList<PeriodSlice> periods)
    {
        if (SelectSamples(periods) is not [var first, .., var final] samples)
        {
            return ([], false);
        }

        List<NodeOverload> nodes =
        [
            .. from index in Enumerable.Range(0, final.Nodes.Length)
               let load = Math.Max(GetServiceLoad(first, final, index), GetDiskLoad(samples, run, index))
               where load > 1
               select new NodeOverload(run.Nodes[index].Value, load),
        ];

        // A queue that has reached its limit no longer grows, and its rejections count as failures.
        var middle = samples[(samples.Count - 1) / 2];
        if (final.Unfinished - first.Unfinished < MinQueueGrowth
            || final.Unfinished - middle.Unfinished < MinQueueGrowth / 2)
        {
            return (nodes, false);
        }

        var counted = history.Operations.Where(operation => !CanFailOver(operation, nodes)).ToList();
        var trend = new WaitTrend(counted, first.At, final.At);
        if (nodes.Count == 0)
        {
            return (nodes, trend.IsSteady && trend.AddsRequests(MinQueueGrowth));
        }

        // A node that cannot keep up explains a smaller rise. The other nodes' clients could hide that of its own.
        var local = new WaitTrend(counted.Where(operation => IsSentTo(operation, nodes)), first.At, final.At);
        return (nodes, trend.AddsRequests(MinQueueGrowth / 2) || local.AddsRequests(MinQueueGrowth / 2));
    }

    private static bool IsSentTo(HistoryIntent operation, List<NodeOverload> nodes) =>
        nodes.Exists(one => NodeRecorder.GetFirstNode(operation).Equals(one.Node, StringComparison.Ordinal));

    private static NodeQueues Measure(SimulatedNode node) => new(
        node.ServiceQueue.MeasureTimes().Busy, new(node.ServiceQueue.Arrivals, node.ServiceQueue.Length),
        new(node.DispatchedInputs, node.WaitingInputs), node.IsPaused);

    private static double GetServiceLoad(LoadSample first, LoadSample final, int index)
    {
        var (before, after) = (first.Nodes.ElementAtOrDefault(index), final.Nodes[index]);
        var busyShare = (double)(after.Busy - before.Busy) / (final.At - first.At);
        return busyShare * after.Service.GetLoadSince(before.Service, MinQueueGrowth);
    }

    // Inputs wait only for a commit, or while their node is paused.
    private static double GetDiskLoad(List<LoadSample> samples, SimulationRun run, int index) =>
        samples.Exists(sample => sample.Nodes.ElementAtOrDefault(index).IsPaused)
            ? 0
            : samples[^1].Nodes[index].Disk.GetLoadSince(
                samples[0].Nodes.ElementAtOrDefault(index).Disk,
                Math.Max(MinQueueGrowth, MinDiskBatches * run.Scenario.Disk.MaxBatch));

    private List<LoadSample> SelectSamples(IReadOnlyList<PeriodSlice> periods)
    {
        // Closed-loop clients can keep a node busy, but never send more than it serves.
        if (file is { Workload.Pace: ClientPace.Closed, Background: null }
            || periods.Where(period => period.Slice.Operations > 0).MaxBy(period => period.Slice.Until) is not { } last)
        {
            return [];
        }

        var start = periods.Where(one => one.Id.GetWhole() == last.Id.GetWhole()).Min(one => one.Slice.From);
        return _samples.FindAll(sample => sample.At >= start && sample.At <= last.Slice.Until);
    }

    // A client's timeout limits its wait at an overloaded node, if it then retries and the other nodes have a quorum.
    private bool CanFailOver(HistoryIntent operation, List<NodeOverload> overloaded)
    {
        var (quorum, isRead) = (file.Cluster.Node.Quorum, operation.Kind == HistoryKind.Read);
        return file.Workload?.Retry is { Max: > 0 } retry && (isRead || !retry.FollowsDotNetClient)
            && overloaded.Count <= quorum.N - (isRead ? quorum.R : quorum.W) && IsSentTo(operation, overloaded);
    }

    /// <param name="Unfinished">The requests that are due, including those that wait in their clients.</param>
    private sealed record LoadSample(long At, long Unfinished, NodeQueues[] Nodes);

    /// <param name="Busy">The microseconds of service so far.</param>
    private readonly record struct NodeQueues(long Busy, QueueState Service, QueueState Disk, bool IsPaused);

    private readonly record struct QueueState(long Arrivals, int Length)
    {
        /// <summary>Returns the arrivals per departure, or 0 if the queue grew too little.</summary>
        public double GetLoadSince(QueueState before, int minGrowth)
        {
            var (arrived, growth) = (Arrivals - before.Arrivals, Length - before.Length);
            return growth >= minGrowth && arrived > growth ? (double)arrived / (arrived - growth) : 0;
        }
    }
}
