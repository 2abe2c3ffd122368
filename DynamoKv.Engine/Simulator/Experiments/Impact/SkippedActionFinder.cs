using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Finds the faults and commands of a finished run that did not happen as the scenario states them.</summary>
internal static class SkippedActionFinder
{
    public static List<SkippedAction> Find(SimulationRun run, ScenarioFile file)
    {
        var refused =
            from refusal in run.RefusedCommands
            select new SkippedAction(
                $"Node {refusal.Node} refused the command '{NodeCommandFormatter.Format(refusal.Command)}'",
                $". {refusal.Reason}");
        var unstarted =
            from fault in file.Faults.IntersectBy(run.UnstartedFaults, fault => fault.Id)
            select new SkippedAction(
                $"The fault '{fault.Id}' did not start",
                fault.Start is FaultStart.On
                    ? ", because its event did not occur."
                    : ", because the workload ended first.");
        var skipped =
            from skip in run.SkippedFaults
            select new SkippedAction($"An action of the fault '{skip.Fault}' was skipped", $". {skip.Reason}");
        var shortened =
            from fault in run.ShortenedFaults
            select new SkippedAction(
                $"The fault '{fault}' ended early", ", because another action crashed, restarted or resumed its node.");
        var changes = run.PlannedChanges
            .Select(change => change.DescribeProblem() is var (what, why) ? new SkippedAction(what, why) : null)
            .OfType<SkippedAction>();
        return [.. refused.Union([.. unstarted, .. skipped, .. shortened, .. changes, .. FindUnremoved(run, file)])];
    }

    // A declaration that was refused or skipped already has a warning, and a lost node may join again.
    private static IEnumerable<SkippedAction> FindUnremoved(SimulationRun run, ScenarioFile file) =>
        from fault in file.Faults.ExceptBy(run.SkippedFaults.Select(skip => skip.Fault), fault => fault.Id)
        let node = ForgetFault.Read(fault.What)?.Node
        where node is not null && run.Ring.HasMember(node.Value)
        where !run.RefusedCommands.Any(refusal => (refusal.Command as NodeCommand.ForgetMember)?.Node == node)
        where !run.PlannedChanges.Any(
            change => change.IsJoin && change.Node == node && change.EndedAt > fault.EarliestStart)
        select new SkippedAction(
            $"Node {node} was not removed (fault '{fault.Id}')",
            ", because the change had not finished when the run ended.");
}
