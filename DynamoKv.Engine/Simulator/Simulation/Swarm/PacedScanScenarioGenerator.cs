using DynamoKv.Engine.Node.Background;

namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>
/// Generates a random scenario with limited scan page sizes and pauses between scans, as on real nodes. The limits are
/// low enough that short test values reach them.
/// </summary>
internal static class PacedScanScenarioGenerator
{
    public static SwarmPlan Generate(ulong seed)
    {
        var plan = SwarmPlan.Generate(seed, VersionMode.Dotted);
        var random = new SwarmRandom(new DeterministicRandom(seed).Stream("pace"));
        var routine = new ScanLimits(random.Pick([1, 3]), random.Pick([20, 200]));
        var scans = new ScanThrottle(random.Pick([1, 40, 200]), routine, random.NextMilliseconds(1, 20));
        var profile = new ProtocolProfile(ProtocolFeatures.ScanThrottling) { ScanThrottle = scans };
        return plan with { Scenario = plan.Scenario with { Profile = profile } };
    }
}
