using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Web.RealRuns.Faults;

/// <summary>Describes the accepted differences between a real run of a scenario and its simulation.</summary>
internal static class RealRunNotes
{
    public static IEnumerable<string> Find(ScenarioFile file)
    {
        if (file.Cluster.Profile != ProtocolProfile.Production)
        {
            yield return "Real nodes run the production profile. To simulate the same protocol, set cluster.profile "
                + "to production.";
        }

        PlannedAction[] actions =
        [
            .. file.Faults.Select(fault => fault.What),
            .. file.ManualActions.Select(line =>
                line.Action is PlanFaultAction plan ? plan.Fault.What : new PlannedAction.Do(line.Action)),
        ];
        foreach (var note in actions.SelectMany(Describe).Distinct())
        {
            yield return note;
        }

        if (actions.Any(IsLifecycleChange) && actions.Any(RealRunSupport.IsHeldByNodes))
        {
            yield return "A node that starts or resumes receives the current faults just after it responds again. "
                + "Until then, only its peers enforce partitions and cuts, and its other faults are out of date.";
        }
    }

    private static IEnumerable<string> Describe(PlannedAction action)
    {
        if (action is PlannedAction.Crash or PlannedAction.Do { Action: CrashAction or JoinAction })
        {
            yield return "A real node takes time to start. A simulated node starts instantly.";
        }

        if (action is PlannedAction.Crash { Loss: CrashLoss.Unsynced }
            or PlannedAction.Do { Action: CrashAction { Loss: CrashLoss.Unsynced } })
        {
            yield return "A crash kills the process, but the operating system keeps its page cache. As a result, "
                + "'lose: unsynced' acts like 'lose: memory' and does not test a power failure.";
        }

        if (action is PlannedAction.FullDisk or PlannedAction.Do { Action: FullDiskAction })
        {
            yield return "On a full disk, a real node fails the whole commit and stops serving until it has "
                + "recovered. A simulated node rejects only the writes.";
        }

        if (action is PlannedAction.Clock or PlannedAction.Do { Action: ClockAction })
        {
            yield return "A clock fault shifts only the wall clock of a real node, not its monotonic clock.";
        }
    }

    private static bool IsLifecycleChange(PlannedAction action) => action
        is PlannedAction.Crash or PlannedAction.Pause
        or PlannedAction.Do { Action: CrashAction or PauseAction or JoinAction };
}
