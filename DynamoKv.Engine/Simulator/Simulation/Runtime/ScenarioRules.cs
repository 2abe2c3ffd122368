using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Simulation.Runtime;

/// <summary>Refuses a scenario that can't be run, whole and before anything of it is done.</summary>
internal static class ScenarioRules
{
    private const int MaxMembers = 1000;

    /// <summary>Null when it can be run; else one sentence that names the place.</summary>
    public static string? Problem(Scenario scenario) => Problems(scenario).FirstOrDefault()?.Message;

    /// <summary>
    /// Everything that is wrong with steps and planned faults; where the cluster itself can't be, one sentence about
    /// that.
    /// </summary>
    public static IEnumerable<ScenarioError> Problems(Scenario scenario)
    {
        if (SettingProblem(scenario) is { } problem)
        {
            return [problem];
        }

        var nodes = WithThoseThatCome(scenario);
        var ofClients = scenario.Clients is { } clients ? ClientRules.Problems(clients, nodes) : [];
        return [.. ofClients, .. PlanRules.Problems(scenario, nodes)];
    }

    // Scenario.Workload is the 'background' section of a file, and Scenario.Clients is its 'workload' section.
    private static ScenarioError? SettingProblem(Scenario scenario) =>
        ScenarioError.At(ScenarioError.WholeFile, MemberProblem(scenario) ?? Prefixed("node.quorum", scenario.Node.Quorum.Problem()))
        ?? ScenarioError.At("network", NetworkProblem(scenario.Network))
        ?? ScenarioError.At(ScenarioError.WholeFile, CapacityProblem(scenario))
        ?? ScenarioError.At("background", scenario.Workload is { } workload ? WorkloadProblem(workload) : null)
        ?? ScenarioError.At("workload.script", ClientKindProblem(scenario))
        ?? ScenarioError.At("network.links", LinkProblem(scenario))
        ?? ScenarioError.At(ScenarioError.WholeFile, TimelineProblem(scenario))
        ?? HandProblem(scenario);

    private static string? CapacityProblem(Scenario scenario) =>
        scenario.Disk.MaxBatch < 1 ? $"disk.max_batch is {scenario.Disk.MaxBatch}: give at least 1."
        : scenario.Service is { MaxWaiting: < 1 } ? "service.queue is below 1: at least one request waits."
        : null;

    private static string? ClientKindProblem(Scenario scenario) =>
        scenario is { Workload: not null, Clients: not null } ? "clients: a scenario has a workload or named clients, not both." : null;

    private static string? MemberProblem(Scenario scenario)
    {
        if (scenario.Members.IsDefaultOrEmpty || scenario.Members.Length > MaxMembers)
        {
            return $"members: a cluster has 1 to {MaxMembers} nodes.";
        }

        var seen = new HashSet<NodeId>();
        foreach (var member in scenario.Members)
        {
            if (!seen.Add(member.Id))
            {
                return $"members: {member.Id} stands there twice.";
            }
        }

        return null;
    }

    private static string? NetworkProblem(NetworkOptions network) =>
        Prefixed("network", ActionRules.ShareProblem(network.Loss, "loss") ?? ActionRules.ShareProblem(network.Duplicate, "duplicate"));

    private static string? WorkloadProblem(WorkloadOptions workload)
    {
        if (workload.Clients < 1)
        {
            return $"workload.clients is {workload.Clients}: give at least 1.";
        }

        if (!(workload.OperationsPerSecond > 0) || workload.OperationsPerSecond > WorkloadClients.MaxRate)
        {
            return RateProblem(workload.OperationsPerSecond);
        }

        if (workload.Keys.IsDefaultOrEmpty)
        {
            return "workload.keys is empty: name at least one key.";
        }

        return Prefixed("workload", ActionRules.ShareProblem(workload.GetShare, "share of gets")
            ?? ActionRules.ShareProblem(workload.DeleteShare, "share of deletes")
            ?? ActionRules.ShareProblem(workload.GetShare + workload.DeleteShare, "share of gets and deletes together"));
    }

    private static string RateProblem(double rate) =>
        $"workload.rate is {ScenarioText.Number(rate)}: give a number above 0 and at most {WorkloadClients.MaxRate} operations a second.";

    private static string? LinkProblem(Scenario scenario)
    {
        var nodes = new NodeTable(scenario.Members);
        foreach (var link in scenario.Network.Links)
        {
            if (!nodes.Contains(link.Sender) || !nodes.Contains(link.Receiver))
            {
                return $"network.links: there is no link from '{link.Sender}' to '{link.Receiver}' in this cluster.";
            }

            if (link.Sender == link.Receiver)
            {
                return $"network.links: {link.Sender} has no link to itself.";
            }
        }

        return null;
    }

    private static string? TimelineProblem(Scenario scenario)
    {
        var nodes = WithThoseThatCome(scenario);
        for (var index = 0; index < scenario.Timeline.Length; index++)
        {
            var (at, action) = scenario.Timeline[index];
            var problem = at < Instant.Zero ? "it lies before the run begins." : ProblemOf(action, scenario, nodes);
            if (problem is not null)
            {
                return $"timeline[{index}] at {at} s: {problem}";
            }
        }

        return null;
    }

    private static ScenarioError? HandProblem(Scenario scenario)
    {
        var nodes = WithThoseThatCome(scenario);
        var before = Instant.Zero;
        for (var index = 0; index < scenario.ByHand.Length; index++)
        {
            var (at, _, action) = scenario.ByHand[index];
            var problem = at < before ? "it lies before the line above it: put the lines in the order of their times." : ProblemOf(action, scenario, nodes);
            if (problem is not null)
            {
                return new ScenarioError("by_hand", $"by_hand: line {index + 1}, at {at} s: {problem}") { Index = index };
            }

            before = at;
        }

        return null;
    }

    private static string? ProblemOf(ScenarioAction action, Scenario scenario, NodeTable nodes) =>
        action is PlanFaultAction plan ? PlanRules.ProblemByHand(plan.Fault, scenario, nodes) : ActionRules.ProblemAnyTime(action, nodes);

    private static NodeTable WithThoseThatCome(Scenario scenario)
    {
        var nodes = new NodeTable(scenario.Members);
        ImmutableArray<ScenarioAction> done = [.. scenario.Timeline.Select(timed => timed.Action), .. scenario.ByHand.Select(line => line.Action)];
        var planned = scenario.Faults.Concat(done.OfType<PlanFaultAction>().Select(plan => plan.Fault)).Select(fault => fault.What).OfType<PlannedAction.Do>();
        foreach (var action in done.Concat(planned.Select(one => one.Action)))
        {
            var coming = action is JoinAction join ? join.Node : action is StartNodeAction start ? start.Node : default;
            if (coming != default && !nodes.Contains(coming))
            {
                nodes.Add(coming);
            }
        }

        return nodes;
    }

    private static string? Prefixed(string place, string? problem) => problem is null ? null : $"{place}: {problem}";
}
