using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Simulation.Runtime.Nodes;

namespace DynamoKv.Engine.Simulation.Runtime.Validation;

/// <summary>Validates planned faults before they run and reports at most one error per fault.</summary>
internal static class FaultPlanValidator
{
    private const int MaxFaults = 10_000;

    public static IEnumerable<ScenarioError> Validate(Scenario scenario, NodeTable nodes)
    {
        if (scenario.HealAllAt is { } calm && calm < Instant.Zero)
        {
            return [new(ScenarioError.WholeFile, "The time at which all faults are healed cannot be before the start of the run.")];
        }

        if (scenario.Faults.Length > MaxFaults)
        {
            return [new("faults", $"faults: The scenario has {scenario.Faults.Length:N0} faults. The maximum is {MaxFaults:N0}.")];
        }

        var names = new HashSet<string>(StringComparer.Ordinal);
        return scenario.Faults
            .Select(fault => (fault.Id, Problem: ValidateId(fault.Id)
                ?? (names.Add(fault.Id) ? null : "Another fault has the same ID. Fault IDs must be unique.")
                ?? (fault.Start is FaultStart.Now ? "The fault has no start time. Specify 'at', 'on' or 'every'." : null)
                ?? ValidateFault(fault, scenario, nodes)))
            .Where(one => one.Problem is not null)
            .Select(one => ScenarioError.ForItem("faults", one.Id, one.Problem!));
    }

    /// <summary>Returns an error message for a manually injected fault, or null if the fault is valid.</summary>
    public static string? ValidateManualFault(PlannedFault fault, Scenario scenario, NodeTable nodes)
    {
        var problem = ValidateId(fault.Id)
            ?? (scenario.Faults.Any(planned => planned.Id == fault.Id) ? "The scenario already has a fault with this ID. Choose a different ID." : null)
            ?? ValidateFault(fault, scenario, nodes);
        return problem is null ? null : $"{fault.Id}: {problem}";
    }

    private static string? ValidateFault(PlannedFault fault, Scenario scenario, NodeTable nodes) =>
        ValidateDuration(fault)
        ?? ValidateStart(fault.Start, nodes)
        ?? ValidateAction(fault.What, nodes)
        ?? ScenarioActionValidator.ValidateSlowdown((fault.What as PlannedAction.SlowNode)?.Times, scenario)
        ?? fault.What.Selectors.Select(selector => ValidateSelector(selector, fault, scenario, nodes)).FirstOrDefault(one => one is not null);

    private static string? ValidateId(string id) =>
        string.IsNullOrWhiteSpace(id) || id.Length > PlannedFault.MaxIdLength
            ? $"A fault ID must be 1 to {PlannedFault.MaxIdLength} characters long."
            : null;

    private static string? ValidateDuration(PlannedFault fault) => fault switch
    {
        { For: { } duration } when duration <= TimeSpan.Zero => "The duration ('for') must be greater than zero. Increase it or omit it.",
        { InTurn: { } pause } when pause < TimeSpan.Zero => "The pause between nodes ('in_turn') cannot be negative.",
        { InTurn: not null, What: PlannedAction.Partition or PlannedAction.ShapedPartition or PlannedAction.Cut or PlannedAction.Link or PlannedAction.BitFlip or PlannedAction.Do } =>
            "'in_turn' applies only to faults that affect individual nodes: crash, pause, slow, clock, disk and leave.",
        { For: not null, What.HasDuration: false } => "This kind of fault has no duration. Remove 'for'.",
        { For: null, What: PlannedAction.ShapedPartition { Shape: PartitionShape.SwizzleClog } } => "A network partition with the 'swizzle_clog' shape requires a duration. Add 'for'.",
        _ => null,
    };

    private static string? ValidateStart(FaultStart start, NodeTable nodes) => start switch
    {
        FaultStart.Now => null,
        FaultStart.At at => at.Time < Instant.Zero ? "The fault is scheduled before the start of the run." : null,
        FaultStart.On on => ValidateEventFilter(on.Event, nodes) ?? (on.Delay < TimeSpan.Zero ? "The delay cannot be negative." : null),
        FaultStart.Every every => every.Gap is null || every.Gap.IsZero ? "The interval between repetitions ('every') must be greater than zero."
            : every.From < Instant.Zero || every.To <= every.From ? "The 'between' interval must start at time 0 or later and must end after it starts."
            : null,
        _ => "The fault has no start time. Specify 'at', 'on' or 'every'.",
    };

    private static string? ValidateEventFilter(EventFilter filter, NodeTable nodes) =>
        EventKind.Find(filter.Kind) is null ? $"Unknown event '{filter.Kind}'."
        : filter.Nth < 1 ? $"'nth' must be at least 1, but it is {filter.Nth}."
        : (filter.Node is { } node ? ValidateNodeExists(node, nodes) : null) ?? (filter.Owner is { } owner ? ValidateNodeExists(owner, nodes) : null);

    private static string? ValidateAction(PlannedAction action, NodeTable nodes) => action switch
    {
        PlannedAction.Crash crash when !Enum.IsDefined(crash.Loss) => $"'{crash.Loss}' is not a valid 'lose' value for a crash. Use memory, unsynced or disk.",
        PlannedAction.Partition { Groups: { IsDefault: true } or { Length: < 2 } } => "A network partition needs at least two groups of nodes.",
        PlannedAction.ShapedPartition shaped when !Enum.IsDefined(shaped.Shape) => $"Unknown network partition shape '{shaped.Shape}'.",
        PlannedAction.ShapedPartition { Node: not null, Shape: not (PartitionShape.Isolate or PartitionShape.Bridge) } =>
            "The 'node' field of a network partition applies only to the isolate and bridge shapes.",
        PlannedAction.Link link => link.Delay is null ? "The fault does not specify a delay. Specify the delay as a latency distribution."
            : ValidationMessages.ValidateFraction(link.Loss, "loss rate") ?? ValidationMessages.ValidateFraction(link.Duplicate, "duplication rate"),
        PlannedAction.SlowNode { By: null } or PlannedAction.SlowDisk { Delay: null } => "The fault does not specify a delay. Specify the delay as a latency distribution.",
        PlannedAction.BitFlip { Rows: < 1 } => "A bit flip must affect at least one row.",
        PlannedAction.Do plain => ScenarioActionValidator.ValidateArguments(plain.Action, nodes),
        _ => null,
    };

    private static string? ValidateSelector(NodeSelector selector, PlannedFault fault, Scenario scenario, NodeTable nodes) => selector switch
    {
        NodeSelector.One one => ValidateNodeExists(one.Node, nodes),
        NodeSelector.Rack rack => scenario.Members.Any(member => member.Rack == rack.Name) ? null : $"Unknown node or rack '{rack.Name}'.",
        NodeSelector.Replica replica => replica.Index >= 1 && replica.Index <= scenario.Node.Quorum.N ? null
            : $"{replica}: The replica number must be between 1 and {scenario.Node.Quorum.N}.",
        NodeSelector.Fallback { Index: < 1 } fallback => $"{fallback}: The fallback node number must be at least 1.",
        NodeSelector.Coordinator coordinator => scenario.Clients?.Script.Any(step => step.Id == coordinator.Step) == true ? null
            : $"{coordinator}: The script has no step '{coordinator.Step}'.",
        NodeSelector.Random { Count: < 1 } random => $"{random}: The number of nodes must be at least 1.",
        NodeSelector.Clients => fault.What is PlannedAction.Cut cut && cut.Selectors.Count(end => end is NodeSelector.Clients) == 1 ? null
            : "The 'clients' selector can be used only at one end of a network cut. The other end must specify nodes.",
        NodeSelector.OfEvent => fault.Start is FaultStart.On ? null : "'event.node' can be used only in a fault that is triggered by an event ('on').",
        NodeSelector.AllExcept except => except.Others.Select(one => ValidateSelector(one, fault, scenario, nodes)).FirstOrDefault(one => one is not null),
        NodeSelector.Several several => several.Parts.IsDefaultOrEmpty ? "A list of nodes must contain at least one node."
            : several.Parts.Select(one => ValidateSelector(one, fault, scenario, nodes)).FirstOrDefault(one => one is not null),
        null => "The fault must specify a node.",
        _ => null,
    };

    private static string? ValidateNodeExists(NodeId node, NodeTable nodes) =>
        nodes.Contains(node) ? null : ValidationMessages.FormatUnknownNode(node, nodes.ToString());
}
