// Finds the nodes that receive more work than they can serve at the end of a run.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>A node whose queue grew in the last period of a run.</summary>
/// <param name="Load">The work that arrived, as a multiple of what the node can serve.</param>
internal sealed record NodeOverload(string Node, double Load);

/// <summary>Samples the nodes' queues while the workload runs.</summary>
internal sealed class OverloadRecorder(ScenarioFile file)
{
    // A node that keeps up can end a short period with a few more requests waiting.
    private const int MinQueueGrowth = 10;

    private readonly long _end = FaultPeriod.GetWorkloadEnd(file);
    private readonly List<(long At, QueueState[] Nodes)> _samples = [(0, [])];

    public void Sample(SimulationRun run)
    {
        if (run.Now.Microseconds <= _end)
        {
            var queues = run.World.Processes.Select(node => node.ServiceQueue);
            _samples.Add((
                run.Now.Microseconds,
                [.. queues.Select(queue => new QueueState(queue.MeasureTimes().Busy, queue.Arrivals, queue.Length))]));
        }
    }

    /// <summary>Returns the nodes that were overloaded in the last period that has requests.</summary>
    public List<NodeOverload> Find(SimulationRun run, IReadOnlyList<PeriodSlice> periods)
    {
        // Closed-loop clients can keep a node busy, but never send more than it serves.
        if (file is { Workload.Pace: ClientPace.Closed, Background: null }
            || periods.Where(period => period.Slice.Operations > 0).MaxBy(period => period.Slice.Until) is not { } last)
        {
            return [];
        }

        var start = periods.Where(period => period.Id.GetWhole() == last.Id.GetWhole()).Min(period => period.Slice.From);
        var samples = _samples.FindAll(sample => sample.At >= start && sample.At <= last.Slice.Until);
        return samples is not [var first, .., var final] ? [] :
        [
            .. from node in final.Nodes.Index()
               let before = first.Nodes.ElementAtOrDefault(node.Index)
               let arrived = node.Item.Arrivals - before.Arrivals
               let growth = node.Item.Length - before.Length
               where growth >= MinQueueGrowth && arrived > growth
               let load = (double)(node.Item.Busy - before.Busy) / (final.At - first.At) * arrived / (arrived - growth)
               where load > 1
               select new NodeOverload(run.Nodes[node.Index].Value, load),
        ];
    }

    /// <param name="Busy">The microseconds of service so far.</param>
    private readonly record struct QueueState(long Busy, long Arrivals, int Length);
}
