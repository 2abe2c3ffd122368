namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>
/// The storm of a seed over nodes that bound their pages and rest between looks, as real ones do; at so few bytes that
/// the short values of a storm reach the bounds.
/// </summary>
internal static class SwarmPace
{
    public static SwarmPlan Draw(ulong seed)
    {
        var plan = SwarmPlan.Draw(seed, VersionMode.Dotted);
        var chance = new SwarmChance(new DeterministicRandom(seed).Stream("pace"));
        var routine = new ScanSize(chance.Among([1, 3]), chance.Among([20, 200]));
        var scans = new ScanPace(chance.Among([1, 40, 200]), routine, chance.Milliseconds(1, 20));
        return plan with { Scenario = plan.Scenario with { Disk = plan.Scenario.Disk with { Scans = scans } } };
    }
}
