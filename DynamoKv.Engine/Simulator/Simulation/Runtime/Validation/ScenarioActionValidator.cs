using DynamoKv.Engine.Simulation.Runtime.Nodes;
using DynamoKv.Engine.Simulation.Runtime.Workloads;

namespace DynamoKv.Engine.Simulation.Runtime.Validation;

/// <summary>Validates an action before it runs. Each method returns an error, or null for a valid action.</summary>
internal static class ScenarioActionValidator
{
    private const int MaxFaultNameLength = 63;

    /// <summary>Runs the checks that do not depend on run state, such as node names and numeric ranges.</summary>
    public static string? ValidateArguments(ScenarioAction action, NodeTable nodes) => action switch
    {
        CrashAction crash => ValidateNodeExists(nodes, crash.Node) ?? (Enum.IsDefined(crash.Loss)
            ? null
            : $"'{crash.Loss}' is not a valid 'lose' value for a crash. Use memory, unsynced or disk."),
        RestartAction restart => ValidateNodeExists(nodes, restart.Node),
        PauseAction pause => ValidateNodeExists(nodes, pause.Node),
        ResumeAction resume => ValidateNodeExists(nodes, resume.Node),
        RequestAction request => ValidateNodeExists(nodes, request.Via) ?? ValidateEntryNode(request),
        StartNodeAction or JoinAction or LeaveAction => null, // These actions can be validated only when they run.
        CommandAction command => ValidateNodeExists(nodes, command.Node),
        LoadAction load => load.Rate is 0 or (>= 0.001 and <= WorkloadClients.MaxRate)
            ? null
            : "The rate of a 'load' action must be 0, or between 0.001 and 1,000,000 requests per second.",
        HealAction or MessageAction or DisconnectAction or SuspendAction => null,
        PlanFaultAction => null, // FaultPlanValidator validates this action because it needs the scenario.
        BitFlipAction flip => ValidateNodeExists(nodes, flip.Node),
        FailCommitAction failing => ValidateNodeExists(nodes, failing.Node),
        FaultAction fault => ValidateFaultName(fault.Fault) ?? ValidateFault(fault, nodes),
        _ => $"The simulator does not support the action type {action.GetType().Name}.",
    };

    /// <summary>Checks an action against the current state. For example, only a running node can crash.</summary>
    public static string? ValidateCurrentState(ScenarioAction action, SimulationWorld world) => action switch
    {
        CrashAction crash => world.GetProcess(crash.Node).IsUp
            ? null
            : $"Cannot crash node {crash.Node} because it is already down.",
        RestartAction restart => world.GetProcess(restart.Node).IsUp
            ? $"Cannot restart node {restart.Node} because it is already up."
            : null,
        PauseAction pause when !world.GetProcess(pause.Node).IsUp =>
            $"Cannot pause node {pause.Node} because it is down.",
        PauseAction pause => world.GetProcess(pause.Node).IsPaused ? $"Node {pause.Node} is already paused." : null,
        ResumeAction resume => world.GetProcess(resume.Node).IsPaused
            ? null
            : $"Cannot resume node {resume.Node} because it is not paused.",
        RequestAction request => ValidateNodeIsUp(world, request.Via, "request"),
        StartNodeAction { Founders: not null } when !world.Membership.HaveAllMembersIdentity =>
            "The founders list is not fixed until every member has the cluster's identity.",
        StartNodeAction start => world.Nodes.Contains(start.Node)
            ? $"A node named {start.Node} already exists. Choose a different name."
            : null,
        JoinAction join => world.Membership.ValidateOtherMemberIsUp(join.Node),
        LeaveAction leave => ValidateNodeExists(world.Nodes, leave.Node) ?? world.Membership.ValidateOtherMemberIsUp(leave.Node),
        CommandAction command => ValidateNodeIsUp(world, command.Node, "command"),
        BitFlipAction flip => world.GetProcess(flip.Node).Disk.ReadRows().Any(row => row.Key == flip.Key)
            ? null
            : $"Cannot flip a bit because node {flip.Node} has no intact row for key '{flip.Key}' on its disk.",
        LoadAction when world.Scenario.Workload is null => ValidationMessages.LoadNeedsBackground,
        MessageAction message => world.Messages.Validate(message),
        PlanFaultAction plan => world.FaultScheduler.ValidateManualFault(plan.Fault),
        HealAction heal => world.Faults.IsActive(heal.Fault) || world.FaultScheduler.IsManualFaultActive(heal.Fault)
            ? null
            : $"Cannot heal fault '{heal.Fault}' because it is not active.",
        SlowNodeAction slow when ValidateSlowdown(slow.Times, world.Scenario) is { } problem => problem,
        FaultAction fault => world.Faults.IsActive(fault.Fault)
            ? $"A fault named '{fault.Fault}' is already active. Heal it first, or choose a different name."
            : null,
        _ => null,
    };

    /// <summary>Checks that the 'times' of a slow fault has a service time to multiply.</summary>
    public static string? ValidateSlowdown(double? times, Scenario scenario) =>
        times is null || scenario.Service is { Time.IsZero: false } or { Background.IsZero: false }
            ? null
            : "'times' multiplies the node's service time, but this cluster has none. Set cluster.service.time, or "
                + "use 'by' to add a delay.";

    private static string? ValidateFault(FaultAction action, NodeTable nodes) => action switch
    {
        PartitionAction partition => ValidatePartition(partition, nodes),
        CutAction cut => ValidateNodeExists(nodes, cut.Sender) ?? ValidateReceivers(cut, nodes),
        CutsAction cuts => ValidateCuts(cuts, nodes),
        LinkAction link => ValidateLink(link, nodes),
        SlowDiskAction slow => ValidateNodeExists(nodes, slow.Node) ?? ValidateDelay(slow.Delay),
        RollbackAction rollback => ValidateNodeExists(nodes, rollback.Node),
        FullDiskAction full => ValidateNodeExists(nodes, full.Node),
        SlowNodeAction slow => ValidateNodeExists(nodes, slow.Node) ?? ValidateDelay(slow.By),
        ClientCutAction cut => cut.Nodes.IsDefaultOrEmpty ? "A network cut must specify at least one node."
            : cut.Nodes.Select(node => ValidateNodeExists(nodes, node)).FirstOrDefault(problem => problem is not null),
        ClockAction clock => ValidateNodeExists(nodes, clock.Node) ?? ValidateDrift(clock.DriftPpm),
        _ => $"The simulator does not support the fault type {action.GetType().Name}.",
    };

    private static string? ValidatePartition(PartitionAction partition, NodeTable nodes)
    {
        if (partition.Groups.IsDefault || partition.Groups.Length < 2)
        {
            return "A partition needs at least two groups of nodes.";
        }

        var seen = new HashSet<NodeId>();
        foreach (var group in partition.Groups)
        {
            if (group.IsDefaultOrEmpty)
            {
                return "Each group in a network partition must contain at least one node.";
            }

            foreach (var node in group)
            {
                if (ValidateNodeExists(nodes, node) is { } problem)
                {
                    return problem;
                }

                if (!seen.Add(node))
                {
                    return $"Node {node} is listed twice in the network partition. A node can belong to only one group.";
                }
            }
        }

        return null;
    }

    private static string? ValidateReceivers(CutAction cut, NodeTable nodes)
    {
        if (cut.Receivers.IsDefaultOrEmpty)
        {
            return $"The network cut from node {cut.Sender} has no destination. Specify at least one node in 'to'.";
        }

        foreach (var receiver in cut.Receivers)
        {
            if (ValidateNodeExists(nodes, receiver) is { } problem)
            {
                return problem;
            }

            if (receiver == cut.Sender)
            {
                return $"Node {receiver} cannot be cut off from itself.";
            }
        }

        return null;
    }

    private static string? ValidateCuts(CutsAction action, NodeTable nodes)
    {
        if (action.Cuts.IsDefaultOrEmpty)
        {
            return "The fault would not cut any links because the cluster has too few nodes.";
        }

        foreach (var node in action.Cuts.SelectMany(cut => cut.Senders.Concat(cut.Receivers)))
        {
            if (ValidateNodeExists(nodes, node) is { } problem)
            {
                return problem;
            }
        }

        return action.Cuts.Any(cut => cut.Senders.IsEmpty || cut.Receivers.IsEmpty)
            ? "Each network cut must have at least one node in 'from' and one in 'to'."
            : null;
    }

    private static string? ValidateLink(LinkAction link, NodeTable nodes) =>
        (link.Sender is { } sender ? ValidateNodeExists(nodes, sender) : null)
        ?? (link.Receiver is { } receiver ? ValidateNodeExists(nodes, receiver) : null)
        ?? (link.Sender is not null && link.Sender == link.Receiver
            ? $"A link must connect two different nodes, but both ends are {link.Sender}."
            : null)
        ?? ValidateDelay(link.Delay)
        ?? ValidateFraction(link.Loss, "loss")
        ?? ValidateFraction(link.Duplicate, "duplicate");

    private static string? ValidateFraction(double value, string name) =>
        value is >= 0 and <= 1
            ? null
            : $"The value of '{name}' must be between 0 and 1, but it is {ScenarioValueFormatter.FormatNumber(value)}.";

    // A drift of -1,000,000 ppm stops the clock, and a lower value would make it run backward.
    private static string? ValidateDrift(double drift) =>
        Math.Abs(drift) < 1_000_000
            ? null
            : "The clock drift must be less than 1,000,000 ppm in either direction, "
                + $"but it is {ScenarioValueFormatter.FormatNumber(drift)} ppm.";

    private static string? ValidateDelay(Latency? delay) =>
        delay is null ? "The fault does not specify a delay. Specify the delay as a latency distribution." : null;

    private static string? ValidateEntryNode(RequestAction request)
    {
        if (request.Request is null)
        {
            return "The request is missing.";
        }

        return request.Request.Operation.Entry == request.Via
            ? null
            : $"Operation ID {request.Request.Operation} must start with {request.Via}, "
                + "the name of the node that receives the request.";
    }

    private static string? ValidateFaultName(string fault) =>
        string.IsNullOrWhiteSpace(fault) || fault.Length > MaxFaultNameLength
            ? $"A fault name must be 1 to {MaxFaultNameLength} characters long."
            : null;

    private static string? ValidateNodeExists(NodeTable nodes, NodeId node) =>
        nodes.Contains(node) ? null : $"Unknown node '{node.Value}'. The nodes in this cluster are {nodes}.";

    private static string? ValidateNodeIsUp(SimulationWorld world, NodeId node, string input) =>
        world.GetProcess(node).IsUp ? null : $"Node {node} is down. Send the {input} to a node that is up.";
}
