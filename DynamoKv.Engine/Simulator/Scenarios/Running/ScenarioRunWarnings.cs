using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>
/// Warns about parts of a scenario that had no effect, such as steps and faults that never ran. Verdicts alone would
/// not reveal these gaps.
/// </summary>
internal static class ScenarioRunWarnings
{
    private const int MaxListedNames = 3; // Longer lists are shown as "first to last".

    /// <summary>
    /// Returns warnings such as "5 steps never ran: r1 to r5 waited for w2.ok.", or null if there are none.
    /// </summary>
    public static string? Describe(ScenarioFile file, RunSnapshot run)
    {
        var faultWarnings = file.Faults.SelectMany(fault => (string?[])[DescribeIncompleteRollingFault(fault, file), DescribeOverlappingGroups(fault, file)]);
        string?[] warnings = [DescribeSkippedSteps(file.Workload?.Script ?? [], run.Log), .. faultWarnings,
            DescribeUnstartedFaults(run), .. DescribeFailedChanges(run), DescribeSkippedManualActions(file, run.Now),
            DescribeRejectedRequestOptions(file)];
        return string.Join(' ', warnings.OfType<string>()) is { Length: > 0 } sentences ? sentences : null;
    }

    private static string? DescribeUnstartedFaults(RunSnapshot run) => run.UnstartedFaults.IsEmpty ? null
        : $"{(run.UnstartedFaults.Length == 1 ? "Fault" : "Faults")} {FormatNames([.. run.UnstartedFaults.Select(id => $"'{id}'")])} never started "
            + "because the trigger event or start time did not occur before the end of the run ('until').";

    private static IEnumerable<string> DescribeFailedChanges(RunSnapshot run) => run.PlannedChanges
        .Select(change => change.DescribeProblem() is var (what, why) ? what + why : null).OfType<string>().Distinct();

    private static string? DescribeSkippedManualActions(ScenarioFile file, Instant end) => file.ManualActions.Any(line => line.At > end)
        ? $"The run ended at {ScenarioValueFormatter.FormatDuration(end.SinceStart)}, so later 'by_hand' actions were not performed."
        : null;

    // This is only a warning, because a sweep may include such a combination and N can change during a run.
    private static string? DescribeRejectedRequestOptions(ScenarioFile file) =>
        file.Workload is { Clients: > 0 } work && file.Cluster.Node.ValidateRequest(file.Cluster.Node.Quorum, work.Request) is { } problem
            ? $"The nodes reject the settings in 'workload.request'. {problem}"
            : null;

    private static string? DescribeIncompleteRollingFault(PlannedFault fault, ScenarioFile file)
    {
        string[] missed = fault.InTurn is null ? []
            : [.. fault.What.Selectors.SelectMany(selector => ResolveNodes(selector, file))
                .Where((_, index) => fault.EarliestStart + fault.GetStartDelay(index) >= Instant.After(file.Until))
                .Select(node => node.Value)];
        return missed.Length == 0 ? null
            : string.Create(CultureInfo.InvariantCulture,
                $"Fault '{fault.Id}' did not reach {missed.Length:N0} {(missed.Length == 1 ? "node" : "nodes")} before the end of the run ('until'): {FormatNames(missed)}.");
    }

    // Groups may overlap. A node belongs to the first group that lists it.
    private static string? DescribeOverlappingGroups(PlannedFault fault, ScenarioFile file)
    {
        if (fault.What is not PlannedAction.Partition partition)
        {
            return null;
        }

        var groupCounts = partition.Groups.SelectMany(group => ResolveNodes(group, file).Distinct()).CountBy(node => node);
        string[] shared = [.. groupCounts.Where(node => node.Value > 1).Select(node => node.Key.Value)];
        return shared.Length == 0 ? null
            : $"Fault '{fault.Id}' lists {FormatNames(shared)} in more than one group, and only the first group applies. "
                + "To let a node reach both sides of the partition, omit it from all groups.";
    }

    private static IEnumerable<NodeId> ResolveNodes(NodeSelector selector, ScenarioFile file) => selector switch
    {
        NodeSelector.All => file.Cluster.Nodes,
        NodeSelector.One one => [one.Node],
        NodeSelector.Rack rack => file.Cluster.NodesOf(rack.Name),
        NodeSelector.Several several => several.Parts.SelectMany(part => ResolveNodes(part, file)),
        _ => [],
    };

    private static string? DescribeSkippedSteps(ImmutableArray<ScriptStep> script, IEnumerable<LogEntry> log)
    {
        if (script.IsEmpty)
        {
            return null;
        }

        var taken = log.Select(entry => entry.What).OfType<WorldEvent.OfClient>().Select(what => what.Intent).ToHashSet(StringComparer.Ordinal);
        ScriptStep[] idle = [.. script.Where(step => !taken.Contains(step.Id))];
        var groups = idle.GroupBy(step => step.Start is ScriptStart.After after ? $"waited for {after.AwaitedOutcome}" : "did not start before the run ended", StringComparer.Ordinal);
        var count = string.Create(CultureInfo.InvariantCulture, $"{idle.Length:N0} {(idle.Length == 1 ? "step" : "steps")} never ran");
        return idle.Length == 0 ? null : $"{count}: {string.Join("; ", groups.Select(group => $"{FormatNames([.. group.Select(step => step.Id)])} {group.Key}"))}.";
    }

    private static string FormatNames(string[] ids) =>
        ids.Length > MaxListedNames ? $"{ids[0]} to {ids[^1]}" : ids.Length == 1 ? ids[0] : $"{string.Join(", ", ids[..^1])} and {ids[^1]}";
}
