using DynamoKv.Engine.Simulation.Runtime.Nodes;
using DynamoKv.Engine.Simulation.Runtime.Workloads;

namespace DynamoKv.Engine.Simulation.Runtime.Validation;

/// <summary>Validates an action before it runs. Each method returns an error, or null for a valid action.</summary>
internal static class ScenarioActionValidator
{
    // The messages in this class are hashed in the event log when a planned fault is skipped, so they must not change.
    // LoggedText rewords them for display.
    private const int MaxFaultNameLength = 63;

    /// <summary>Runs the checks that do not depend on run state, such as node names and numeric ranges.</summary>
    public static string? ValidateArguments(ScenarioAction action, NodeTable nodes) => action switch
    {
        CrashAction crash => ValidateNodeExists(nodes, crash.Node) ?? (Enum.IsDefined(crash.Loss) ? null : $"A crash can't lose '{crash.Loss}'."),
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
        _ => $"The simulator does not know the action {action.GetType().Name}.",
    };

    /// <summary>Checks an action against the current state. For example, only a running node can crash.</summary>
    public static string? ValidateCurrentState(ScenarioAction action, SimulationWorld world) => action switch
    {
        CrashAction crash => ValidateNodeIsUp(world, crash.Node, "it can't crash"),
        RestartAction restart => world.GetProcess(restart.Node).IsUp ? $"{restart.Node} is up already: it can't be restarted." : null,
        PauseAction pause => ValidateNodeIsUp(world, pause.Node, "it can't be paused")
            ?? (world.GetProcess(pause.Node).IsPaused ? $"{pause.Node} is paused already." : null),
        ResumeAction resume => world.GetProcess(resume.Node).IsPaused ? null : $"{resume.Node} is not paused: it can't be resumed.",
        RequestAction request => ValidateNodeIsUp(world, request.Via, "send the request to a node that is up"),
        StartNodeAction { Founders: not null } when !world.Membership.HaveAllMembersIdentity =>
            "The founders list is not fixed until every member has the cluster's identity.",
        StartNodeAction start => world.Nodes.Contains(start.Node) ? $"There is a node {start.Node} already: choose another name." : null,
        JoinAction join => world.Membership.ValidateOtherMemberIsUp(join.Node),
        LeaveAction leave => ValidateNodeExists(world.Nodes, leave.Node) ?? world.Membership.ValidateOtherMemberIsUp(leave.Node),
        CommandAction command => ValidateNodeIsUp(world, command.Node, "send the command to a node that is up"),
        BitFlipAction flip => world.GetProcess(flip.Node).ReadRows().Any(row => row.Key == flip.Key)
            ? null
            : $"{flip.Node} has no whole row of '{flip.Key}' on its disk: there is no bit to flip.",
        LoadAction when world.Scenario.Workload is null => ValidationMessages.LoadNeedsBackground,
        MessageAction message => world.Messages.Validate(message),
        PlanFaultAction plan => world.FaultScheduler.ValidateManualFault(plan.Fault),
        HealAction heal => world.Faults.IsActive(heal.Fault) || world.FaultScheduler.IsManualFaultActive(heal.Fault) ? null : $"No fault '{heal.Fault}' is in force: there is nothing to heal.",
        SlowNodeAction slow when ValidateSlowdown(slow.Times, world.Scenario) is { } problem => problem,
        FaultAction fault => world.Faults.IsActive(fault.Fault)
            ? $"A fault '{fault.Fault}' is in force already: heal it first or choose another name."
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
        ClientCutAction cut => cut.Nodes.IsDefaultOrEmpty ? "The cut names no node: name at least one."
            : cut.Nodes.Select(node => ValidateNodeExists(nodes, node)).FirstOrDefault(problem => problem is not null),
        ClockAction clock => ValidateNodeExists(nodes, clock.Node) ?? ValidateDrift(clock.DriftPpm),
        _ => $"The simulator does not know the fault {action.GetType().Name}.",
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
                return "A group of a partition is empty: name at least one node in each.";
            }

            foreach (var node in group)
            {
                if (ValidateNodeExists(nodes, node) is { } problem)
                {
                    return problem;
                }

                if (!seen.Add(node))
                {
                    return $"{node} stands twice in the partition: a node belongs to one group at most.";
                }
            }
        }

        return null;
    }

    private static string? ValidateReceivers(CutAction cut, NodeTable nodes)
    {
        if (cut.Receivers.IsDefaultOrEmpty)
        {
            return $"The cut names nobody who can't hear {cut.Sender}: name at least one node.";
        }

        foreach (var receiver in cut.Receivers)
        {
            if (ValidateNodeExists(nodes, receiver) is { } problem)
            {
                return problem;
            }

            if (receiver == cut.Sender)
            {
                return $"{receiver} can't be cut off from itself.";
            }
        }

        return null;
    }

    private static string? ValidateCuts(CutsAction action, NodeTable nodes)
    {
        if (action.Cuts.IsDefaultOrEmpty)
        {
            return "The fault cuts nothing: there are too few nodes.";
        }

        foreach (var node in action.Cuts.SelectMany(cut => cut.Senders.Concat(cut.Receivers)))
        {
            if (ValidateNodeExists(nodes, node) is { } problem)
            {
                return problem;
            }
        }

        return action.Cuts.Any(cut => cut.Senders.IsEmpty || cut.Receivers.IsEmpty) ? "A cut of the fault names nobody." : null;
    }

    private static string? ValidateLink(LinkAction link, NodeTable nodes) =>
        (link.Sender is { } sender ? ValidateNodeExists(nodes, sender) : null)
        ?? (link.Receiver is { } receiver ? ValidateNodeExists(nodes, receiver) : null)
        ?? (link.Sender is not null && link.Sender == link.Receiver ? $"{link.Sender} has no link to itself." : null)
        ?? ValidateDelay(link.Delay)
        ?? ValidateFraction(link.Loss, "loss")
        ?? ValidateFraction(link.Duplicate, "duplicate");

    private static string? ValidateFraction(double value, string name) =>
        value is >= 0 and <= 1 ? null : $"The {name} is {ScenarioValueFormatter.FormatNumber(value)}: give a share between 0 and 1.";

    // A drift of -1,000,000 ppm stops the clock, and a lower value would make it run backward.
    private static string? ValidateDrift(double drift) =>
        Math.Abs(drift) < 1_000_000 ? null : $"The drift is {ScenarioValueFormatter.FormatNumber(drift)} ppm: give less than a million.";

    private static string? ValidateDelay(Latency? delay) => delay is null ? "The delay is missing: name a distribution." : null;

    private static string? ValidateEntryNode(RequestAction request)
    {
        if (request.Request is null)
        {
            return "The request is missing.";
        }

        return request.Request.Operation.Entry == request.Via
            ? null
            : $"The operation {request.Request.Operation} is not named after {request.Via}, where it enters.";
    }

    private static string? ValidateFaultName(string fault) =>
        string.IsNullOrWhiteSpace(fault) || fault.Length > MaxFaultNameLength
            ? $"A fault needs a name of 1 to {MaxFaultNameLength} characters."
            : null;

    private static string? ValidateNodeExists(NodeTable nodes, NodeId node) =>
        nodes.Contains(node) ? null : $"There is no node '{node.Value}' in this cluster: it has {nodes}.";

    private static string? ValidateNodeIsUp(SimulationWorld world, NodeId node, string consequence) =>
        world.GetProcess(node).IsUp ? null : $"{node} is down: {consequence}.";
}
