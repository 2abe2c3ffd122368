using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Latencies;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Decides whether the seeds have tried enough of the nodes and times that the faults leave to chance.</summary>
/// <remarks>Choices are counted only if they are one set of nodes. Any others take <see cref="EnoughSeeds"/>.</remarks>
internal sealed class FaultChoices(ScenarioFile file)
{
    /// <summary>With 95% confidence, so many seeds include a choice from any given 5% of all choices.</summary>
    public const int EnoughSeeds = 60;

    private readonly PlannedFault[] _random = [.. file.Faults.Where(fault => HasRandomTime(fault) || HasRandomNodes(fault))];

    public bool AreCovered(CellImpact impact) =>
        _random.Length == 0 || impact.Runs >= EnoughSeeds || impact.DrawnNodes.Count >= CountChoices();

    /// <summary>Returns the names of the nodes that an event shows the only random fault to have drawn, or null.</summary>
    public string? ReadDraw(LogEntry entry) => (_random, entry.What) switch
    {
        ([var fault], WorldEvent.SelectorResolved drawn)
            when IsOf(fault, drawn.Fault) && drawn.Selector == FindSelector(fault)?.Expression =>
            string.Join(' ', drawn.Nodes.Select(node => node.Value).Order(StringComparer.Ordinal)),
        ([var fault], WorldEvent.FaultInjected cut) when IsOf(fault, cut.Fault) && IsolatesAnyNode(fault) =>
            cut.Barriers.MinBy(barrier => barrier.Senders.Length)?.Senders[0].Value,
        _ => null,
    };

    private double? CountChoices()
    {
        if (_random is not [var fault] || HasRandomTime(fault))
        {
            return null;
        }

        var nodes = file.Cluster.Nodes.Length + file.Faults.Count(one => one.What is PlannedAction.Do { Action: JoinAction });
        return (IsolatesAnyNode(fault) ? 1 : FindSelector(fault)?.Count) is { } count
            ? Enumerable.Range(0, Math.Min(count, nodes)).Aggregate(1.0, (ways, index) => ways * (nodes - index) / (index + 1))
            : null;
    }

    private static bool IsOf(PlannedFault fault, string name) => name.Split('#')[0] == fault.Id;

    private static bool IsolatesAnyNode(PlannedFault fault) =>
        fault.What is PlannedAction.ShapedPartition { Shape: PartitionShape.Isolate, Node: null };

    private static NodeSelector.Random? FindSelector(PlannedFault fault) =>
        !ShufflesNodes(fault) && fault.What.Selectors.Where(IsRandom).ToList() is [NodeSelector.Random only] ? only : null;

    private static bool HasRandomTime(PlannedFault fault) =>
        fault.Start is FaultStart.On or FaultStart.Every { Gap: not ConstantLatency };

    private static bool HasRandomNodes(PlannedFault fault) => ShufflesNodes(fault) || fault.What.Selectors.Any(IsRandom);

    private static bool ShufflesNodes(PlannedFault fault) =>
        fault.What is PlannedAction.ShapedPartition and not PlannedAction.ShapedPartition { Shape: PartitionShape.Isolate, Node: not null };

    private static bool IsRandom(NodeSelector selector) => selector switch
    {
        NodeSelector.Several several => several.Parts.Any(IsRandom),
        NodeSelector.AllExcept except => except.Others.Any(IsRandom),
        _ => selector is NodeSelector.Random or NodeSelector.Coordinator,
    };
}
