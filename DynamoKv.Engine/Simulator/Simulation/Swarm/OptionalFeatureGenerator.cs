namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>Randomly enables reaping, TTLs, buffered writes, admission control and clock skew.</summary>
internal sealed class OptionalFeatureGenerator(SwarmRandom random)
{
    /// <summary>Call this before generating faults, because buffered writes leave only one durable copy.</summary>
    public NodeOptions ApplyTo(NodeOptions node) => node with
    {
        Reaping = GenerateReapingOptions(),
        Admission = GenerateAdmissionOptions(),
        BufferedWrites = GenerateBufferedWriteOptions(),
    };

    /// <summary>
    /// Skews some clocks and later corrects them. Does nothing if a disk is lost, because a wiped node derives its new
    /// incarnation number from its clock (<see cref="Checking.Exemption.WrongClock"/>).
    /// </summary>
    public IEnumerable<TimedAction> GenerateClockSkews(SwarmCluster cluster, bool isDiskLost)
    {
        foreach (var node in random.NextBool(0.4) && !isDiskLost ? random.PickSubset(cluster.InitialNodeIds) : [])
        {
            var start = random.NextTimeAfter(Instant.Zero);
            var end = random.NextTimeAfter(start);
            var offset = TimeSpan.FromMilliseconds(random.Pick([-3000, -150, -20, 20, 150, 3000]));
            var fault = $"clock-{node}";
            yield return new TimedAction(start, new ClockAction(fault, node, offset, random.Pick([0, -500, 500])));
            yield return new TimedAction(end <= start ? SwarmScenario.Calm : end, new HealAction(fault));
        }
    }

    public IEnumerable<TimedAction> AddRandomTtls(IEnumerable<TimedAction> planned)
    {
        foreach (var (at, action) in planned)
        {
            yield return action is RequestAction { Request: ClientRequest.Put put } request && random.NextBool(0.3)
                ? new TimedAction(at, request with { Request = put with { Content = put.Content with { TimeToLive = random.NextMilliseconds(100, 2000) } } })
                : new TimedAction(at, action);
        }
    }

    private ReapingOptions? GenerateReapingOptions()
    {
        var options = new ReapingOptions
        {
            Grace = random.NextMilliseconds(150, 500),
            Every = random.NextMilliseconds(150, 500),
            Settle = random.NextMilliseconds(150, 400),
            BatchKeys = random.Pick([1, 3, 100]),
        };
        return random.NextBool(0.7) ? options : null;
    }

    private AdmissionOptions? GenerateAdmissionOptions()
    {
        var options = new AdmissionOptions
        {
            P99Threshold = random.NextMilliseconds(1, 50),
            Window = random.NextMilliseconds(500, 2000),
            AdjustEvery = random.NextMilliseconds(50, 200),
            MinSlicesPerSecond = random.Pick([5, 50]),
            RetryAfter = random.NextMilliseconds(10, 50),
        };
        return random.NextBool(0.25) ? options : null;
    }

    private BufferedWriteOptions? GenerateBufferedWriteOptions()
    {
        var options = new BufferedWriteOptions { FlushEvery = random.NextMilliseconds(50, 1000), MaxRows = random.Pick([2, 100]) };
        return random.NextBool(0.15) ? options : null;
    }
}
