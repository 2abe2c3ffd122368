namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>
/// Generates a recovery in the production profile that copies several seconds of data over slow links, which is much
/// longer than the request timeout and the pause between the rounds of reaping.
/// </summary>
/// <remarks>
/// Half of the runs have no other fault, so they must deliver few rows twice. The others add message loss, kill either
/// side, or delete keys whose values are still queued on a slow link.
/// </remarks>
internal sealed class SlowLinkScenarioGenerator
{
    private const int KeyCount = 80;
    private const int RepeatableRows = 8;
    private const int FillerCount = 4;
    private const int DoomedCount = 4;

    private static readonly Instant RecoveryStart = At(1_500);
    private static readonly Instant Calm = At(9_000);

    private readonly SwarmRandom _random;
    private readonly SwarmCluster _cluster;
    private readonly RecoveryKind _kind;
    private readonly int _valueBytes;
    private long _lastOperationNumber;

    private SlowLinkScenarioGenerator(ulong seed)
    {
        _random = new SwarmRandom(new DeterministicRandom(seed).Stream("slow links"));
        (_kind, _valueBytes) = (_random.Pick(Enum.GetValues<RecoveryKind>()), _random.Pick([2_000, 8_000, 20_000]));
        var tokens = _random.Pick([4, 16]);
        var members = Enumerable.Range(1, _random.NextInRange(4, 5))
            .Select(number => new RingMember(new NodeId($"n{number}"), tokens));
        var ring = new RingOptions((PartitionStrategy)_random.NextInRange(1, 3), Partitions: 32);
        _cluster = new SwarmCluster([.. members], ring, Quorum.Default, [new RingMember(new NodeId("x1"), tokens)]);
    }

    // The node that receives the rows, or that sends them if it leaves.
    private NodeId Subject => _kind == RecoveryKind.Join ? _cluster.JoinCandidates[0].Id : _cluster.Members[^1].Id;

    private ImmutableArray<NodeId> Peers => _cluster.InitialNodeIds.Remove(Subject);

    public static SwarmPlan Generate(ulong seed) => new SlowLinkScenarioGenerator(seed).CreatePlan(seed);

    private static Instant At(int milliseconds) => Instant.After(Milliseconds(milliseconds));

    private static TimeSpan Milliseconds(int count) => TimeSpan.FromMilliseconds(count);

    private static Key CreateKey(string prefix, int number) =>
        Key.Of(string.Create(CultureInfo.InvariantCulture, $"{prefix}:{number}"));

    private static TimedAction[] Limit(string name, NodeId? sender, NodeId? receiver, long rate, Instant start) =>
    [
        new(start, new LinkAction(name, sender, receiver, Latency.Constant(TimeSpan.Zero), 0, 0) { Bandwidth = rate }),
        new(Calm, new HealAction(name)),
    ];

    private SwarmPlan CreatePlan(ulong seed)
    {
        var (node, isUndisturbed) = (GenerateNodeOptions(), _random.NextBool(0.5));
        var network = new NetworkOptions { Latency = Latency.Constant(_random.NextMilliseconds(1, 10)) };
        var workload = new RandomWorkloadGenerator(_random, _cluster).GenerateWorkload();
        var scenario = new Scenario
        {
            Name = $"slow links {seed}",
            Seed = seed,
            Members = [.. _cluster.Members],
            Ring = _cluster.Ring,
            Node = node,
            Network = isUndisturbed || _random.NextBool(0.5) ? network : SwarmPlan.GenerateNetworkOptions(_random),
            Disk = isUndisturbed ? new DiskOptions() : SwarmPlan.GenerateDiskOptions(_random),
            Workload = workload with { OperationsPerSecond = _random.NextInRange(5, 15), Stop = Calm },
            Timeline =
            [
                .. GenerateRecovery(),
                .. GenerateSlowLinks(),
                .. Enumerable.Range(1, KeyCount).SelectMany(GenerateRequests),
                .. !isUndisturbed && _random.NextBool(0.6) ? GenerateKill() : [],
                .. !isUndisturbed && _random.NextBool(0.7) ? GenerateLateCopies() : [],
            ],
        };
        return new SwarmPlan(scenario, SwarmPlan.GetExpectations(node))
        {
            Calm = Calm,
            RequiredFeatures = ProtocolProfile.Production.Features,
            KeepsCopyLimits = true,
            ResendAllowance = isUndisturbed ? RepeatableRows * _valueBytes : null,
        };
    }

    // The timeouts are a quarter of a real node's.
    private NodeOptions GenerateNodeOptions() => new()
    {
        RequestTimeout = Milliseconds(250),
        ForwardGrace = Milliseconds(100),
        StragglerWait = Milliseconds(100),
        SuspicionPeriod = Milliseconds(500),
        ExplicitCoordinator = CoordinatorChoice.AnyReplica,
        Gossip = new() { Every = _random.NextMilliseconds(100, 250), Fanout = 2, Seeds = Peers[..2] },
        AntiEntropy = new() { Every = _random.NextMilliseconds(600, 2_500), AnswerWithin = Milliseconds(250) },
        Transfers = new() { RetryAfter = Milliseconds(500), StraysEvery = Milliseconds(1_000) },
        Reaping = new() { Grace = Milliseconds(300), Every = Milliseconds(200), Settle = Milliseconds(400) },
        Handoff = _kind == RecoveryKind.CatchUp
            ? null
            : new() { FallbackAfter = Milliseconds(75), DeliverEvery = _random.NextMilliseconds(400, 2_500) },
    };

    private TimedAction[] GenerateRecovery() => _kind switch
    {
        RecoveryKind.Rebuild =>
            [new(At(1_400), new CrashAction(Subject, CrashLoss.Disk)), new(RecoveryStart, new RestartAction(Subject))],
        RecoveryKind.Join =>
        [
            new(Instant.Zero, new StartNodeAction(Subject)),
            new(RecoveryStart, new JoinAction(Subject, _cluster.JoinCandidates[0].Tokens)),
        ],
        RecoveryKind.Leave => [new(RecoveryStart, new LeaveAction(Subject))],
        _ => [new(At(400), new CrashAction(Subject, CrashLoss.Memory)), new(RecoveryStart, new RestartAction(Subject))],
    };

    // The subject has about two thirds of the keys, which take two to five seconds to copy.
    private TimedAction[] GenerateSlowLinks()
    {
        var rate = KeyCount * _valueBytes * 2L / 3 / _random.NextInRange(2, 5);
        return _random.NextBool(0.3) ? Limit("slow", null, null, rate, At(1_450))
            : _kind == RecoveryKind.Leave ? Limit("slow", Subject, null, rate, At(1_450))
            : Limit("slow", null, Subject, rate, At(1_450));
    }

    // Every fifth key is deleted while it may be copied.
    private IEnumerable<TimedAction> GenerateRequests(int number)
    {
        var key = CreateKey("large", number);
        yield return Put(At(_random.NextInRange(500, 1_200)), _random.Pick(Peers), key, _valueBytes);
        if (number % 5 == 0)
        {
            yield return Delete(RecoveryStart + _random.NextMilliseconds(0, 3_000), _random.Pick(Peers), key);
        }
    }

    private TimedAction[] GenerateKill()
    {
        var node = _random.NextBool(0.5) ? Subject : _random.Pick(Peers);
        var start = RecoveryStart + _random.NextMilliseconds(100, 4_000);
        return
        [
            new(start, new CrashAction(node, (CrashLoss)_random.NextBelow(2))),
            new(start + _random.NextMilliseconds(20, 1_500), new RestartAction(node)),
        ];
    }

    // Large writes fill the link between two replicas for seconds, and values wait behind them. A third replica then
    // deletes those values over fast links, so every member can confirm the tombstones before the values arrive.
    private List<TimedAction> GenerateLateCopies()
    {
        var first = _random.NextBelow(Peers.Length);
        NodeId[] replicas = [.. Enumerable.Range(first, 3).Select(index => Peers[index % Peers.Length])];
        var (sender, receiver, deleter) = (replicas[0], replicas[1], replicas[2]);
        var ring = HashRing.Build(_cluster.Members, _cluster.Ring);
        var keys = Enumerable.Range(1, 200).Select(number => CreateKey("late", number))
            .Where(key => ring.PreferenceListOf(key, _cluster.Quorum.N).All(replicas.Contains))
            .Take(FillerCount + DoomedCount).ToList();
        var start = RecoveryStart + _random.NextMilliseconds(500, 4_000);
        var rate = FillerCount * _valueBytes / _random.NextInRange(2, 4);
        return
        [
            .. Limit("clogged", sender, receiver, rate, start),
            .. keys.Take(FillerCount).Select(key => Put(start, sender, key, _valueBytes)),
            .. keys.Skip(FillerCount).Select(key => Put(start + Milliseconds(20), sender, key, 0)),
            .. keys.Skip(FillerCount).Select(key => Delete(start + Milliseconds(150), deleter, key)),
        ];
    }

    private TimedAction Put(Instant at, NodeId via, Key key, int bytes)
    {
        var value = WriteContent.Text(key.Text.PadRight(bytes, '.'));
        var put = new ClientRequest.Put(NextOperation(via), key, RequestOptions.None, value, null, OnlyIfAbsent: false);
        return new TimedAction(at, new RequestAction(via, put));
    }

    private TimedAction Delete(Instant at, NodeId via, Key key) =>
        new(at, new RequestAction(via, new ClientRequest.Delete(NextOperation(via), key, RequestOptions.None, null)));

    private OperationId NextOperation(NodeId via) => new(via, ++_lastOperationNumber);
}
