using DynamoKv.Engine.Node.Background;

namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>Chooses the protocol features of a random run and their parameters, and changes nothing else.</summary>
internal static class ProfileGenerator
{
    private static readonly TimeSpan[] HedgeDelays =
        [TimeSpan.Zero, TimeSpan.Zero, TimeSpan.FromMilliseconds(15), TimeSpan.MaxValue];

    public static SwarmPlan Apply(SwarmPlan plan, SwarmProfile choice)
    {
        var isDrawn = choice == SwarmProfile.Mixed && plan.Scenario.Seed % 2 == 0;
        var scenario = isDrawn ? DrawHedgeDelay(plan.Scenario) : plan.Scenario;
        var features = plan.RequiredFeatures | choice switch
        {
            SwarmProfile.Plain => scenario.Profile.Features,
            SwarmProfile.Mixed when isDrawn => DrawFeatures(scenario.Seed),
            _ => ProtocolProfile.Production.Features,
        };
        var drawsLimits = features.HasFlag(ProtocolFeatures.PipelinedRecovery) && !plan.KeepsCopyLimits;
        scenario = drawsLimits ? DrawCopyLimits(scenario) : scenario;
        var rebuilds = features.HasFlag(ProtocolFeatures.ReplicaRebuild) && scenario.Node.AntiEntropy is not null;
        return plan with
        {
            Scenario = scenario with { Profile = scenario.Profile with { Features = features } },
            Expectations = plan.Expectations with
            {
                RebuildsReplicas = rebuilds,
                KeepsUnsafeHints = features.HasFlag(ProtocolFeatures.SafeHints),
            },
        };
    }

    private static Scenario DrawHedgeDelay(Scenario scenario)
    {
        // Without anti-entropy, a run must converge through read repair, which skips a replica that was not asked.
        if (scenario.Node.AntiEntropy is null)
        {
            return scenario;
        }

        var index = new DeterministicRandom(scenario.Seed).Stream("profile/hedge").NextInt32(HedgeDelays.Length);
        return scenario with { Node = scenario.Node with { HedgeAfter = HedgeDelays[index] } };
    }

    // A run has few and short values, so only small limits put several messages in flight.
    private static Scenario DrawCopyLimits(Scenario scenario)
    {
        var random = new SwarmRandom(new DeterministicRandom(scenario.Seed).Stream("profile/copies"));
        var limits = new CopyLimits(
            Keys: random.Pick([1, 2, 5]), Bytes: random.Pick([1, 40, 1_000]), Window: random.Pick([2, 4, 8]),
            WindowBytes: random.Pick([60, 1_000, 1_000]));
        return scenario with
        {
            Profile = scenario.Profile with { CopyLimits = limits },
            AssumedInputTime = TimeSpan.FromMicroseconds(random.Pick([0, 0, 300, 3_000])),
        };
    }

    // Each feature has its own stream, so adding or removing one does not change the others.
    private static ProtocolFeatures DrawFeatures(ulong seed) => ProtocolProfile.AllFeatures
        .Where(feature => new DeterministicRandom(seed).Stream($"profile/{feature}").NextBool(0.5))
        .Aggregate(ProtocolFeatures.None, (features, feature) => features | feature);
}
