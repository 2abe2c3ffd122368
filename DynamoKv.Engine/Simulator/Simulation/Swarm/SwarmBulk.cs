namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>
/// The storm of a seed over nodes that send puts in bulk and digests, as real ones do: so many clients write, to disks
/// so slow, that their requests wait for a node together.
/// </summary>
internal static class SwarmBulk
{
    public static SwarmPlan Draw(ulong seed)
    {
        var plan = SwarmPlan.Draw(seed, VersionMode.Dotted);
        var disk = new DiskOptions
        {
            CommitLatency = Latency.Constant(TimeSpan.FromMilliseconds(30)),
            GathersRequests = true,
            SendsDigests = true,
            SendsAhead = true,
        };
        var workload = plan.Scenario.Workload! with { Clients = 12, OperationsPerSecond = 300, GetShare = 0.2 };
        return plan with { Scenario = plan.Scenario with { Disk = disk, Workload = workload } };
    }
}
