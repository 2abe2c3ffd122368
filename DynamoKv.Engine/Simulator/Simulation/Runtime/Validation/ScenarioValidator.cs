using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Simulation.Runtime.Nodes;
using DynamoKv.Engine.Simulation.Runtime.Workloads;
using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Simulation.Runtime.Validation;

/// <summary>Validates an entire scenario before any part of it runs.</summary>
internal static class ScenarioValidator
{
    private const int MaxMembers = 1000;

    /// <summary>Returns the first validation error, or null if the scenario is valid.</summary>
    public static string? GetFirstError(Scenario scenario) => Validate(scenario).FirstOrDefault()?.Message;

    /// <summary>Returns the first settings error or, if there is none, all script and fault errors.</summary>
    public static IEnumerable<ScenarioError> Validate(Scenario scenario)
    {
        if (ValidateSettings(scenario) is { } problem)
        {
            return [problem];
        }

        var nodes = CollectAllNodes(scenario);
        var clientErrors = scenario.Clients is { } clients ? ClientOptionsValidator.Validate(clients, nodes) : [];
        return [.. clientErrors, .. FaultPlanValidator.Validate(scenario, nodes)];
    }

    // Scenario.Workload is the 'background' section of a file, and Scenario.Clients is its 'workload' section.
    private static ScenarioError? ValidateSettings(Scenario scenario) =>
        ScenarioError.FromMessage(ScenarioError.WholeFile, ValidateMembers(scenario) ?? AddPrefix("node.quorum", scenario.Node.Quorum.Validate()))
        ?? ScenarioError.FromMessage("network", ValidateNetwork(scenario.Network))
        ?? ScenarioError.FromMessage("cluster.recovery_rate", ValidateRecoveryRate(scenario))
        ?? ScenarioError.FromMessage(ScenarioError.WholeFile, ValidateCapacity(scenario))
        ?? ScenarioError.FromMessage("background", scenario.Workload is { } workload ? ValidateWorkload(workload) : null)
        ?? ScenarioError.FromMessage("workload.script", ValidateClientKind(scenario))
        ?? ScenarioError.FromMessage("network.links", ValidateLinks(scenario))
        ?? ScenarioError.FromMessage(ScenarioError.WholeFile, ValidateTimeline(scenario))
        ?? ValidateManualActions(scenario);

    private static string? ValidateCapacity(Scenario scenario) =>
        scenario.Disk.MaxBatch < 1 ? $"disk.max_batch must be at least 1, but it is {scenario.Disk.MaxBatch}."
        : scenario.Service is { MaxWaiting: < 1 } ? "service.queue must be at least 1."
        : null;

    private static string? ValidateRecoveryRate(Scenario scenario) =>
        scenario.Node.RecoveryBytesPerSecond is not null && !scenario.Profile.Has(ProtocolFeatures.PipelinedRecovery)
            ? "'recovery_rate' limits the pipelined recovery of the production profile, which this cluster does not "
                + "use. Set 'profile: production' and leave that feature on, or remove 'recovery_rate'."
            : null;

    private static string? ValidateClientKind(Scenario scenario) =>
        scenario is { Workload: not null, Clients: not null } ? "clients: A scenario can have a background workload or named clients, but not both." : null;

    private static string? ValidateMembers(Scenario scenario)
    {
        if (scenario.Members.IsDefaultOrEmpty || scenario.Members.Length > MaxMembers)
        {
            return $"members: A cluster must have 1 to {MaxMembers} nodes.";
        }

        var seen = new HashSet<NodeId>();
        foreach (var member in scenario.Members)
        {
            if (!seen.Add(member.Id))
            {
                return $"members: Node {member.Id} is listed more than once.";
            }
        }

        return null;
    }

    private static string? ValidateNetwork(NetworkOptions network) =>
        AddPrefix("network", ValidationMessages.ValidateFraction(network.Loss, "loss rate") ?? ValidationMessages.ValidateFraction(network.Duplicate, "duplication rate"));

    private static string? ValidateWorkload(WorkloadOptions workload)
    {
        if (workload.Clients < 1)
        {
            return $"workload.clients must be at least 1, but it is {workload.Clients}.";
        }

        if (!(workload.OperationsPerSecond > 0) || workload.OperationsPerSecond > WorkloadClients.MaxRate)
        {
            return FormatRateError(workload.OperationsPerSecond);
        }

        if (workload.Keys.IsDefaultOrEmpty)
        {
            return "workload.keys must contain at least one key.";
        }

        return AddPrefix("workload", ValidationMessages.ValidateFraction(workload.GetShare, "fraction of gets")
            ?? ValidationMessages.ValidateFraction(workload.DeleteShare, "fraction of deletes")
            ?? ValidationMessages.ValidateFraction(workload.GetShare + workload.DeleteShare, "combined fraction of gets and deletes"));
    }

    private static string FormatRateError(double rate) =>
        $"workload.rate must be greater than 0 and at most {WorkloadClients.MaxRate} operations per second, but it is {FormatNumber(rate)}.";

    private static string? ValidateLinks(Scenario scenario)
    {
        var nodes = new NodeTable(scenario.Members);
        foreach (var link in scenario.Network.Links)
        {
            if (!nodes.Contains(link.Sender) || !nodes.Contains(link.Receiver))
            {
                return $"network.links: The link from '{link.Sender}' to '{link.Receiver}' refers to a node that is not in this cluster.";
            }

            if (link.Sender == link.Receiver)
            {
                return $"network.links: A link must connect two different nodes, but both ends are {link.Sender}.";
            }
        }

        return null;
    }

    private static string? ValidateTimeline(Scenario scenario)
    {
        var nodes = CollectAllNodes(scenario);
        for (var index = 0; index < scenario.Timeline.Length; index++)
        {
            var (at, action) = scenario.Timeline[index];
            var problem = at < Instant.Zero ? "The action is scheduled before the start of the run." : ValidateAction(action, scenario, nodes);
            if (problem is not null)
            {
                return $"timeline[{index}] at {at} s: {problem}";
            }
        }

        return null;
    }

    private static ScenarioError? ValidateManualActions(Scenario scenario)
    {
        var nodes = CollectAllNodes(scenario);
        var before = Instant.Zero;
        for (var index = 0; index < scenario.ManualActions.Length; index++)
        {
            var (at, _, action) = scenario.ManualActions[index];
            var problem = at < before ? "This action is earlier than the previous one. List the actions in chronological order." : ValidateAction(action, scenario, nodes);
            if (problem is not null)
            {
                return new ScenarioError("by_hand", $"by_hand: entry {index + 1}, at {at} s: {problem}") { Index = index };
            }

            before = at;
        }

        return null;
    }

    private static string? ValidateAction(ScenarioAction action, Scenario scenario, NodeTable nodes) =>
        action is PlanFaultAction plan ? FaultPlanValidator.ValidateManualFault(plan.Fault, scenario, nodes)
        : ScenarioActionValidator.ValidateArguments(action, nodes)
            ?? ScenarioActionValidator.ValidateSlowdown((action as SlowNodeAction)?.Times, scenario);

    private static NodeTable CollectAllNodes(Scenario scenario)
    {
        var nodes = new NodeTable(scenario.Members);
        ImmutableArray<ScenarioAction> actions = [.. scenario.Timeline.Select(timed => timed.Action), .. scenario.ManualActions.Select(line => line.Action)];
        var planned = scenario.Faults.Concat(actions.OfType<PlanFaultAction>().Select(plan => plan.Fault)).Select(fault => fault.What).OfType<PlannedAction.Do>();
        foreach (var action in actions.Concat(planned.Select(one => one.Action)))
        {
            var addedNode = action is JoinAction join ? join.Node : action is StartNodeAction start ? start.Node : default;
            if (addedNode != default && !nodes.Contains(addedNode))
            {
                nodes.Add(addedNode);
            }
        }

        return nodes;
    }

    private static string? AddPrefix(string section, string? problem) => problem is null ? null : $"{section}: {problem}";
}
