namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>
/// Generates a random scenario with bulk puts and digest reads enabled, as on real nodes. Many clients and slow disks
/// cause requests to queue up and be batched. Every fifth run adds bursts of deletes and puts-if-absent. In every
/// fourth run, some nodes have the oldest wire version.
/// </summary>
internal static class BulkScenarioGenerator
{
    private const int BurstCount = 16;
    private const int BurstSize = 8;
    private const int FirstOperationNumber = 1000; // Above the numbers that the standard run uses.

    public static bool HasBursts(ulong seed) => seed % 5 == 2;

    public static SwarmPlan Generate(ulong seed)
    {
        var plan = SwarmPlan.Generate(seed, VersionMode.Dotted);
        var disk = new DiskOptions { CommitLatency = Latency.Constant(TimeSpan.FromMilliseconds(30)) };
        var profile = new ProtocolProfile(
            ProtocolFeatures.RequestBatching | ProtocolFeatures.BulkPuts | ProtocolFeatures.RowDigests
            | ProtocolFeatures.EncodedRows | ProtocolFeatures.SendBeforeCommit);
        var workload = plan.Scenario.Workload! with { Clients = 12, OperationsPerSecond = 300, GetShare = 0.2 };
        var scenario = plan.Scenario with { Disk = disk, Workload = workload, Profile = profile };
        if (seed % 4 == 3)
        {
            var random = new SwarmRandom(new DeterministicRandom(seed).Stream("wire versions"));
            NodeId[] old = [random.Pick(scenario.Members).Id, random.Pick(scenario.Members).Id];
            scenario = scenario with { NodesWithOldestWireVersion = [.. old] };
        }

        return HasBursts(seed)
            ? plan with
            {
                Scenario = scenario with { Timeline = [.. scenario.Timeline, .. GenerateBursts(scenario)] },
                RequiredFeatures = profile.Features | ProtocolFeatures.BulkDeletes,
            }
            : plan with { Scenario = scenario };
    }

    // The workload overwrites its own keys too often for a put-if-absent to succeed, so each burst adds a key.
    private static IEnumerable<TimedAction> GenerateBursts(Scenario scenario)
    {
        var random = new SwarmRandom(new DeterministicRandom(scenario.Seed).Stream("bursts"));
        var (keys, number) = (scenario.Workload!.Keys.ToList(), FirstOperationNumber);
        for (var burst = 0; burst < BurstCount; burst++)
        {
            keys.Add(Key.Of(string.Create(CultureInfo.InvariantCulture, $"burst:{burst}")));
            var (at, via) = (random.NextTimeAfter(Instant.Zero), random.Pick(scenario.Members).Id);
            for (var index = 0; index < BurstSize; index++)
            {
                var (id, key) = (new OperationId(via, ++number), random.Pick(keys));
                var value = WriteContent.Text(string.Create(CultureInfo.InvariantCulture, $"b{number}"));
                ClientRequest request = random.NextBool(0.5)
                    ? new ClientRequest.Delete(id, key, RequestOptions.None, Context: null)
                    : new ClientRequest.Put(id, key, RequestOptions.None, value, Context: null, OnlyIfAbsent: true)
                    {
                        OnlyIfNew = random.NextBool(0.3),
                    };
                yield return new TimedAction(at, new RequestAction(via, request));
            }
        }
    }
}
