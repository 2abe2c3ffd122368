namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>Chooses the protocol features and the hedge delay of a random run, and changes nothing else.</summary>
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

    // Each feature has its own stream, so adding or removing one does not change the others.
    private static ProtocolFeatures DrawFeatures(ulong seed) => ProtocolProfile.AllFeatures
        .Where(feature => new DeterministicRandom(seed).Stream($"profile/{feature}").NextBool(0.5))
        .Aggregate(ProtocolFeatures.None, (features, feature) => features | feature);
}
