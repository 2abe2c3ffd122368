namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>
/// Generates runs that outlast the hint lifetime and the grace period several times, on clusters that run every
/// background role, as real nodes do. Most keys are written only once or twice, so no later write hides a loss.
/// </summary>
internal sealed class LongRunGenerator
{
    private const int KeyCount = 36;

    private static readonly Instant Calm = Instant.After(TimeSpan.FromSeconds(5));

    private static readonly Procedure[] Removals = [Procedure.Leave, Procedure.Forget, Procedure.Replace];

    private readonly ulong _seed;
    private readonly SwarmRandom _random;
    private readonly SwarmCluster _cluster;
    private long _lastOperationNumber;

    private LongRunGenerator(ulong seed, string stream, ImmutableArray<Quorum> quorums)
    {
        _seed = seed;
        _random = new SwarmRandom(new DeterministicRandom(seed).Stream(stream));
        var tokens = _random.Pick([1, 4, 16]);
        var members = Enumerable.Range(1, _random.NextInRange(4, 6))
            .Select(number => new RingMember(new NodeId($"n{number}"), tokens));
        var ring = new RingOptions((PartitionStrategy)_random.NextInRange(1, 3), Partitions: 32);
        _cluster = new SwarmCluster([.. members], ring, _random.Pick(quorums), []);
    }

    /// <summary>Generates long outages, often with full hint stores, and sometimes with one lost disk.</summary>
    public static SwarmPlan GenerateOutages(ulong seed) =>
        new LongRunGenerator(seed, "outages", SimulatedOperator.Quorums).PlanOutages();

    /// <summary>Generates up to three of the manual's procedures, with faults on the other members.</summary>
    public static SwarmPlan GenerateProcedures(ulong seed) =>
        new LongRunGenerator(seed, "procedures", SimulatedOperator.Quorums).PlanProcedures();

    /// <summary>Generates only a cluster with one of the given quorums, and its requests.</summary>
    public static SwarmPlan GenerateWithoutFaults(ulong seed, ImmutableArray<Quorum> quorums) =>
        new LongRunGenerator(seed, "without faults", quorums).CreatePlan(faults: []);

    private SwarmPlan PlanOutages()
    {
        var faults = new OutageGenerator(_random, _cluster.InitialNodeIds, others: [], Calm);
        return CreatePlan(
        [
            .. faults.GenerateLongOutage("outage-1"),
            .. _random.NextBool(0.4) ? faults.GenerateLongOutage("outage-2") : [],
            .. _random.NextBool(0.4) ? faults.GenerateDiskLoss() : [],
            .. GenerateShortFaults(faults),
        ]);
    }

    private SwarmPlan PlanProcedures()
    {
        var nodes = _cluster.InitialNodeIds;
        var faults = new OutageGenerator(_random, nodes[..^1], others: [nodes[^1]], Calm);
        var procedures = PickProcedures();

        // An empty member could copy deleted keys from a snapshot (Exemption.OldSnapshots).
        var losesDisk = _random.NextBool(0.3) && !procedures.Contains(Procedure.RestoreSnapshot);
        var plan = CreatePlan(
        [
            .. _random.NextBool(0.4) ? faults.GenerateLongOutage("outage") : [],
            .. losesDisk ? faults.GenerateDiskLoss() : [],
            .. GenerateShortFaults(faults),
        ]);
        return plan with
        {
            Procedures = procedures,
            Expectations = plan.Expectations with { HasVariableQuorum = true },
        };
    }

    // The procedures apply to one member, so nothing follows its final removal.
    private ImmutableArray<Procedure> PickProcedures()
    {
        var picked = new List<Procedure>();
        for (var count = _random.NextInRange(1, 3); count > 0 && !picked.Exists(Removals.Contains); count--)
        {
            picked.Add(_random.Pick([.. Enum.GetValues<Procedure>().Except(picked)]));
        }

        return [.. picked];
    }

    private IEnumerable<TimedAction> GenerateShortFaults(OutageGenerator faults) =>
        Enumerable.Range(1, _random.NextBelow(4)).SelectMany(number => faults.GenerateShortFault($"f{number}"));

    private SwarmPlan CreatePlan(ImmutableArray<TimedAction> faults)
    {
        var node = GenerateNodeOptions();
        var workload = new RandomWorkloadGenerator(_random, _cluster).GenerateWorkload();
        var scenario = new Scenario
        {
            Name = $"long run {_seed}",
            Seed = _seed,
            Members = [.. _cluster.Members],
            Ring = _cluster.Ring,
            Node = node,
            Network = SwarmPlan.GenerateNetworkOptions(_random),
            Disk = SwarmPlan.GenerateDiskOptions(_random),
            Workload = workload with { OperationsPerSecond = _random.NextInRange(5, 25), Stop = Calm },
            Timeline = [.. faults, .. Enumerable.Range(1, KeyCount).SelectMany(GenerateRequests)],
        };
        return new SwarmPlan(scenario, SwarmPlan.GetExpectations(node))
        {
            Calm = Calm,
            RequiredFeatures = ProtocolFeatures.ReplicaRebuild | ProtocolFeatures.ClockChecks
                | ProtocolFeatures.RejoinAudit,
        };
    }

    private NodeOptions GenerateNodeOptions() => NodeOptionsGenerator.Generate(_random, _cluster) with
    {
        Gossip = new() { Every = _random.NextMilliseconds(60, 100), Fanout = 2, Seeds = _cluster.InitialNodeIds[..2] },
        AntiEntropy = new() { Every = _random.NextMilliseconds(300, 600), AnswerWithin = Milliseconds(250) },
        Reaping = new()
        {
            Grace = _random.NextMilliseconds(200, 800),
            Every = Milliseconds(200),
            Settle = Milliseconds(400),
        },
        Handoff = GenerateHandoffOptions(),
    };

    private HandoffOptions GenerateHandoffOptions() => new()
    {
        IsSloppy = _random.NextBool(0.85),
        FallbackAfter = _random.NextMilliseconds(30, 120),
        DeliverEvery = _random.NextMilliseconds(100, 400),
        Window = _random.Pick([1, 4, 32]),
        MaxAge = _random.NextMilliseconds(200, 800),
        MaxHints = _random.Pick([1, 3, 1000, 1000]),
        MaxBytes = _random.Pick([40, 1 << 30, 1 << 30, 1 << 30]),
    };

    // Each key is written and read once. Every other key is also deleted.
    private IEnumerable<TimedAction> GenerateRequests(int number)
    {
        var key = Key.Of(string.Create(CultureInfo.InvariantCulture, $"cold:{number}"));
        var (value, options) = (WriteContent.Text(key.Text), RequestOptions.None);
        var isDeleted = number % 2 == 0;
        var written = Instant.After(_random.NextMilliseconds(20, isDeleted ? 2000 : 4900));
        yield return Send(written, id => new ClientRequest.Put(id, key, options, value, null, OnlyIfAbsent: false));
        if (isDeleted)
        {
            var deleted = written + _random.NextMilliseconds(100, 2900);
            yield return Send(deleted, id => new ClientRequest.Delete(id, key, options, Context: null));
        }

        var read = Instant.After(_random.NextMilliseconds(2000, 4990));
        yield return Send(read, id => new ClientRequest.Get(id, key, options));
    }

    private TimedAction Send(Instant at, Func<OperationId, ClientRequest> create)
    {
        var via = _random.Pick(_cluster.InitialNodeIds);
        return new TimedAction(at, new RequestAction(via, create(new OperationId(via, ++_lastOperationNumber))));
    }

    private static TimeSpan Milliseconds(int count) => TimeSpan.FromMilliseconds(count);
}
