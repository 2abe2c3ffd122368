namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>Generates node options with short intervals and a random set of enabled subsystems.</summary>
internal static class NodeOptionsGenerator
{
    private static readonly CoordinatorChoice?[] Coordinators =
        [null, CoordinatorChoice.AnyReplica, CoordinatorChoice.FastestOfLastRead];

    public static NodeOptions Generate(SwarmRandom random, SwarmCluster cluster) => new()
    {
        Quorum = cluster.Quorum,
        RequestTimeout = TimeSpan.FromMilliseconds(250),
        ForwardGrace = TimeSpan.FromMilliseconds(100),
        StragglerWait = random.NextMilliseconds(60, 160),
        SuspicionPeriod = random.NextMilliseconds(150, 500),
        ReadRepair = (ReadRepairMode)random.NextBelow(3),
        ExplicitCoordinator = Coordinators[random.NextBelow(Coordinators.Length)],
        MaxSiblings = random.NextBool(0.15) ? 3 : 100,
        Handoff = GenerateHandoffOptions(random),
        AntiEntropy = GenerateAntiEntropyOptions(random),
        Gossip = GenerateGossipOptions(random, cluster),
        Transfers = GenerateTransferOptions(random),
    };

    private static HandoffOptions? GenerateHandoffOptions(SwarmRandom random)
    {
        var options = new HandoffOptions
        {
            IsSloppy = random.NextBool(0.85),
            FallbackAfter = random.NextMilliseconds(30, 120),
            DeliverEvery = random.NextMilliseconds(200, 800),
            Window = random.Pick([1, 4, 32]),
            MaxHints = random.NextBool(0.15) ? 1 : 1000,
        };
        return random.NextBool(0.7) ? options : null;
    }

    private static AntiEntropyOptions? GenerateAntiEntropyOptions(SwarmRandom random)
    {
        var options = new AntiEntropyOptions
        {
            Every = random.NextMilliseconds(150, 500),
            BatchKeys = random.Pick([1, 3, 100]),
            BuildRows = random.Pick([1, 1000]),
            BuildEvery = random.NextMilliseconds(1, 20),
            ScrubEvery = random.NextMilliseconds(300, 1000),
            Leaves = random.Pick([1, 64, 1024]),
            BatchesPerStep = random.Pick([1, 8]),
            AnswerWithin = random.NextMilliseconds(80, 250),
            Retries = random.NextBelow(3),
        };
        return random.NextBool(0.6) ? options : null;
    }

    private static GossipOptions? GenerateGossipOptions(SwarmRandom random, SwarmCluster cluster)
    {
        var options = new GossipOptions
        {
            Every = random.NextMilliseconds(60, 200),
            Fanout = random.NextInRange(1, 2),
            Seeds = [.. cluster.InitialNodeIds.Take(random.NextInRange(1, 2))],
            DownAfter = random.NextBool(0.5) ? random.NextMilliseconds(400, 900) : null,
        };
        return random.NextBool(0.6) ? options : null;
    }

    private static TransferOptions GenerateTransferOptions(SwarmRandom random) => new()
    {
        BatchKeys = random.Pick([1, 3, 100]),
        RetryAfter = random.NextMilliseconds(100, 300),
        PatienceRetries = random.NextInRange(1, 3),
        ScanRows = random.Pick([1, 1000]),
        BusyWait = TimeSpan.FromMilliseconds(50),
        StraysEvery = random.NextMilliseconds(500, 1000),
    };
}
