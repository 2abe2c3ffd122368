namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>
/// Generates a scenario in which a small cluster grows and changes N, R and W during client traffic, crashes, pauses
/// and message loss. Quorums always overlap, so a strict read must see every earlier acknowledged write.
/// </summary>
internal sealed class GrowthScenarioGenerator(SwarmRandom random, ImmutableArray<RingMember> members)
{
    private const int RequestCount = 40;

    // W is at least 2 when N > 1, because a write's only replica could be unreachable during a transfer
    // (Exemption.KeyMovedWithoutWrite).
    private static readonly ImmutableArray<Quorum> OverlappingQuorums =
        [new(3, 2, 2), new(3, 2, 2), new(3, 1, 3), new(2, 1, 2), new(1, 1, 1), new(4, 3, 2), new(5, 3, 3)];

    /// <summary>Generates a plan from random streams that are independent of <see cref="SwarmPlan.Generate"/>.</summary>
    public static SwarmPlan Generate(ulong seed)
    {
        var root = new DeterministicRandom(seed).Stream("growth");
        var random = new SwarmRandom(root.Stream("cluster"));
        var tokens = random.Pick([1, 4, 16]);
        ImmutableArray<RingMember> members = [.. Enumerable.Range(1, random.NextInRange(3, 6)).Select(number => new RingMember(new NodeId($"n{number}"), tokens))];
        var initialCount = random.NextInRange(1, 2);
        var ring = new RingOptions((PartitionStrategy)random.NextInRange(1, 3), Partitions: 32);
        var cluster = new SwarmCluster(members[..initialCount], ring, random.Pick(OverlappingQuorums), members[initialCount..]);
        var node = GenerateNodeOptions(new SwarmRandom(root.Stream("roles")), cluster);
        var growth = new GrowthScenarioGenerator(new SwarmRandom(root.Stream("growth")), members);
        var workload = new RandomWorkloadGenerator(new SwarmRandom(root.Stream("workload")), cluster);
        var scenario = new Scenario
        {
            Name = $"growth {seed}",
            Seed = seed,
            Members = [.. cluster.Members],
            Ring = ring,
            Node = node,
            Network = new NetworkOptions { Latency = random.NextLatency(), Loss = random.NextBelow(3) * 0.01, Duplicate = random.NextBelow(3) * 0.01 },
            Workload = workload.GenerateWorkload(),
            Timeline = [.. growth.GenerateJoins(cluster), .. growth.GenerateQuorumChanges(), .. growth.GenerateFaults(), .. growth.GenerateRequests(workload.Keys)],
        };
        return new SwarmPlan(scenario, SwarmPlan.GetExpectations(node) with { HasVariableQuorum = true });
    }

    // Joins require gossip. Most runs use strict quorums because sloppy quorums give no read guarantee.
    private static NodeOptions GenerateNodeOptions(SwarmRandom random, SwarmCluster cluster)
    {
        var options = NodeOptionsGenerator.Generate(random, cluster);
        return options with
        {
            Gossip = new GossipOptions { Every = random.NextMilliseconds(40, 100), Fanout = 2, Seeds = [cluster.InitialNodeIds[0]] },
            Transfers = options.Transfers with { RetryAfter = TimeSpan.FromMilliseconds(100) },
            Handoff = options.Handoff is { } handoff ? handoff with { IsSloppy = random.NextBool(0.2) } : null,
            MaxSiblings = 1_000,
        };
    }

    // Space out the joins so that most start while no other membership change is in progress.
    private IEnumerable<TimedAction> GenerateJoins(SwarmCluster cluster)
    {
        var at = Instant.Zero + random.NextMilliseconds(50, 400);
        foreach (var newcomer in cluster.JoinCandidates)
        {
            yield return new TimedAction(Instant.Zero, new StartNodeAction(newcomer.Id));
            yield return new TimedAction(at, new JoinAction(newcomer.Id, newcomer.Tokens, newcomer.Rack));
            at += random.NextMilliseconds(300, 700);
        }
    }

    // A commit is rejected while another change is in progress, and its plan stays staged until the node's next commit.
    private IEnumerable<TimedAction> GenerateQuorumChanges()
    {
        for (var change = random.NextBelow(4); change > 0; change--)
        {
            var (node, at) = (random.Pick(members).Id, random.NextTimeAfter(Instant.Zero));
            yield return new TimedAction(at, new CommandAction(node, new NodeCommand.StageQuorum(0, random.Pick(OverlappingQuorums))));
            yield return new TimedAction(at + TimeSpan.FromMilliseconds(1), new CommandAction(node, new NodeCommand.CommitPlan(0)));
        }
    }

    private IEnumerable<TimedAction> GenerateFaults()
    {
        for (var fault = random.NextBelow(5); fault > 0; fault--)
        {
            var (node, start) = (random.Pick(members).Id, random.NextTimeAfter(Instant.Zero));
            var end = start + random.NextMilliseconds(20, 600);
            var (inject, heal) = random.NextBelow(3) switch
            {
                0 => ((ScenarioAction)new CrashAction(node, (CrashLoss)random.NextBelow(2)), (ScenarioAction)new RestartAction(node)),
                1 => (new PauseAction(node), new ResumeAction(node)),
                _ => (new LinkAction($"f{fault}", node, null, random.NextLatency(), 0.3, 0.1), new HealAction($"f{fault}")),
            };
            yield return new TimedAction(start, inject);
            yield return new TimedAction(end < SwarmScenario.Calm ? end : SwarmScenario.Calm, heal);
        }
    }

    // The workload uses only the initial members. These requests go to all nodes, including joining nodes.
    private IEnumerable<TimedAction> GenerateRequests(ImmutableArray<Key> keys)
    {
        for (var number = 1; number <= RequestCount; number++)
        {
            var (via, key) = (random.Pick(members).Id, random.Pick(keys));
            var operation = new OperationId(via, number);
            var value = WriteContent.Text(string.Create(CultureInfo.InvariantCulture, $"p{number}"));
            ClientRequest request = random.NextBool(0.5)
                ? new ClientRequest.Get(operation, key, RequestOptions.None)
                : new ClientRequest.Put(operation, key, RequestOptions.None, value, Context: null, OnlyIfAbsent: false);
            yield return new TimedAction(random.NextTimeAfter(Instant.Zero), new RequestAction(via, request));
        }
    }
}
