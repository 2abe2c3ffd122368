namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>
/// Generates a random scenario with bulk puts and digest reads enabled, as on real nodes. Many clients and slow disks
/// cause requests to queue up and be batched.
/// </summary>
internal static class BulkScenarioGenerator
{
    public static SwarmPlan Generate(ulong seed)
    {
        var plan = SwarmPlan.Generate(seed, VersionMode.Dotted);
        var disk = new DiskOptions { CommitLatency = Latency.Constant(TimeSpan.FromMilliseconds(30)) };
        var profile = new ProtocolProfile(
            ProtocolFeatures.RequestBatching | ProtocolFeatures.BulkPuts | ProtocolFeatures.RowDigests
            | ProtocolFeatures.EncodedRows | ProtocolFeatures.SendBeforeCommit);
        var workload = plan.Scenario.Workload! with { Clients = 12, OperationsPerSecond = 300, GetShare = 0.2 };
        return plan with { Scenario = plan.Scenario with { Disk = disk, Workload = workload, Profile = profile } };
    }
}
