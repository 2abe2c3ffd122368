using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.Hosting.Configuration;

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

        if (file.StatesPlacementPerSeed)
        {
            yield return "Real nodes derive their tokens from their names, so every run uses the 'fixed' placement of "
                + "the keys instead of 'per_seed'.";
        }

        if (file.Network.Options.Bandwidth is not null && !DefaultedField.Bandwidth.IsImplied(file))
        {
            yield return "Real nodes use loopback, so no run is limited to the 1 Gbit/s of network.bandwidth.";
        }

        if (file.StatesPreload)
        {
            yield return "Real nodes start empty, so every run ignores workload.keys.preload.";
        }

        if (FindUndeployableFields(file.Cluster).ToList() is [_, ..] fields)
        {
            yield return $"This run applies {string.Join(", ", fields)} in a way that 'dynamokv node' has no option "
                + "for, so a deployed cluster can behave differently.";
        }

        PlannedAction[] actions = [.. file.ListActions()];
        foreach (var note in actions.SelectMany(Describe).Distinct())
        {
            yield return note;
        }

        if (!file.Cluster.Features.ApplyTo(ProtocolProfile.Production).Has(ProtocolFeatures.DiskReserve)
            && actions.Any(one => one is PlannedAction.FullDisk or PlannedAction.Do { Action: FullDiskAction }))
        {
            yield return "Without disk_reserve, a real node with a full disk fails the whole commit and stops serving "
                + "until it has recovered. A simulated node rejects only the writes.";
        }

        if (actions.Any(IsLifecycleChange) && actions.Any(RealRunSupport.IsHeldByNodes))
        {
            yield return "A node that starts or resumes receives the current faults just after it responds again. "
                + "Until then, only its peers enforce partitions and cuts, and its other faults are out of date.";
        }
    }

    private static IEnumerable<string> FindUndeployableFields(ClusterPart cluster)
    {
        var node = cluster.Node;
        var real = ReplicationSection.From(node).ApplyTo(NodeOptions.AllFeatures);
        (string Field, bool Differs)[] checks =
        [
            ("ring", cluster.Ring.Strategy != new RingOptions().Strategy),
            ("quorum", node.Quorum is not { PrimariesRead: 0, PrimariesWrite: 0 }),
            ("versions", node.VersionMode != real.VersionMode),
            ("hints", node.Handoff != real.Handoff),
            ("anti_entropy", node.AntiEntropy != real.AntiEntropy),
            ("gossip", node.Gossip is { } gossip && gossip with { Seeds = real.Gossip!.Seeds } != real.Gossip),
            ("transfers", node.Transfers != real.Transfers),
            ("reaping", node.Reaping != real.Reaping),
            ("buffered_writes", node.BufferedWrites is not null),
            ("admission", node.Admission is not null),
            ("coordinator", node.ExplicitCoordinator is not null),
            ("hedge_after", node.HedgeAfter != real.HedgeAfter),
            ("timeout", node.RequestTimeout != real.RequestTimeout),
            ("suspicion", node.SuspicionPeriod != real.SuspicionPeriod),
            ("max_siblings", node.MaxSiblings != real.MaxSiblings),
            ("features", cluster.Features.ApplyTo(ProtocolProfile.Production) != ProtocolProfile.Production),
        ];
        return checks.Where(check => check.Differs).Select(check => $"cluster.{check.Field}");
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

        if (action is PlannedAction.Clock or PlannedAction.Do { Action: ClockAction })
        {
            yield return "A clock fault shifts only the wall clock of a real node, not its monotonic clock.";
        }
    }

    private static bool IsLifecycleChange(PlannedAction action) => action
        is PlannedAction.Crash or PlannedAction.Pause
        or PlannedAction.Do { Action: CrashAction or PauseAction or JoinAction };
}
