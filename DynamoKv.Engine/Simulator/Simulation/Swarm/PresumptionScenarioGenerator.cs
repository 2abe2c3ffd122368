namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>
/// Generates a planned membership change during which nodes wrongly presume healthy peers lost. A timeout may affect
/// speed but never safety, so the run may not lose any write.
/// </summary>
/// <remarks>Transfers and anti-entropy are slow, so a change that finishes too early leaves keys behind.</remarks>
internal sealed class PresumptionScenarioGenerator(SwarmRandom random, Scenario scenario, Instant calm)
{
    private const int MaxJoiningCount = 3;

    // With N > 1 and W = 1, the other replicas cannot supply every write (Exemption.KeyMovedWithoutWrite).
    private static readonly ImmutableArray<Quorum> Quorums = [new(1, 1, 1), new(2, 1, 2), new(3, 2, 2)];

    private readonly ImmutableArray<NodeId> _members = [.. scenario.Members.Select(member => member.Id)];
    private readonly Instant _commit = Instant.After(random.NextMilliseconds(1500, 2500));

    public static SwarmPlan Generate(ulong seed)
    {
        var plan = LongRunGenerator.GenerateWithoutFaults(seed, Quorums);
        var random = new SwarmRandom(new DeterministicRandom(seed).Stream("presumptions"));
        var changed = new PresumptionScenarioGenerator(random, plan.Scenario, plan.Calm).AddChange();
        var expectations = SwarmPlan.GetExpectations(changed.Node);
        return plan with
        {
            Scenario = changed,
            Expectations = expectations with { HasVariableQuorum = true, RefusesExemptions = true },
            RequiredFeatures = ProtocolProfile.Production.Features,
        };
    }

    private Scenario AddChange()
    {
        var joining = Enumerable.Range(1, random.NextBelow(MaxJoiningCount + 1))
            .Select(number => new NodeId($"x{number}")).ToImmutableArray();
        var maxLeaving = Math.Min(_members.Length, _members.Length + joining.Length - scenario.Node.Quorum.N);
        var leaving = _members[^random.NextInRange(joining.IsEmpty ? 1 : 0, maxLeaving)..];
        var isCommittedInSilence = !leaving.Contains(_members[0]) && random.NextBool(0.3);
        var faults = isCommittedInSilence ? GenerateOutage(leaving) : GeneratePartition(leaving);
        var node = SlowDownRepair(scenario.Node);
        return scenario with
        {
            // The commit gives up the hints of a silent member, so they must not count toward W.
            Node = isCommittedInSilence ? node with { Handoff = node.Handoff! with { IsSloppy = false } } : node,
            Timeline = [.. scenario.Timeline, .. GenerateChange(joining, leaving), .. faults],
            WrongPresumptions = [.. GeneratePresumptions(_members.AddRange(joining))],
        };
    }

    private NodeOptions SlowDownRepair(NodeOptions node) => node with
    {
        ReadRepair = ReadRepairMode.Async,
        AntiEntropy = node.AntiEntropy! with { Every = TimeSpan.FromSeconds(2) },
        Transfers = node.Transfers with { BatchKeys = 1, KeysPerSecond = random.NextInRange(5, 20) },
    };

    private IEnumerable<TimedAction> GenerateChange(ImmutableArray<NodeId> joining, ImmutableArray<NodeId> leaving)
    {
        NodeCommand[] commands =
        [
            .. joining.Select(node => new NodeCommand.StageJoin(0, node, "", scenario.Members[0].Tokens, null)),
            .. leaving.Select(node => new NodeCommand.StageLeave(0, node)),
            new NodeCommand.CommitPlan(0),
        ];
        return joining.Select(node => new TimedAction(Instant.Zero, new StartNodeAction(node)))
            .Concat(commands.Select(command => new TimedAction(_commit, new CommandAction(_members[0], command))));
    }

    // The leaving members are presumed lost at the commit, but return with their disks.
    private IEnumerable<TimedAction> GenerateOutage(ImmutableArray<NodeId> leaving) =>
        leaving.SelectMany(node => new TimedAction[]
        {
            new(_commit + random.NextMilliseconds(-1400, -1200), new CrashAction(node, CrashLoss.Unsynced)),
            new(calm, new RestartAction(node)),
        });

    // In some runs, the leaving members really are silent for a while after the commit.
    private IEnumerable<TimedAction> GeneratePartition(ImmutableArray<NodeId> leaving)
    {
        if (leaving.IsEmpty || leaving.Length == _members.Length || random.NextBool(0.7))
        {
            return [];
        }

        var partition = new PartitionAction("partition", [leaving, _members.RemoveRange(leaving)]);
        return [new(_commit + random.NextMilliseconds(1, 500), partition), new(calm, new HealAction(partition.Fault))];
    }

    private IEnumerable<WrongPresumption> GeneratePresumptions(ImmutableArray<NodeId> nodes)
    {
        var probability = random.Pick([0.2, 0.6, 1]);
        return from observer in nodes
               from peer in nodes.Remove(observer)
               where random.NextBool(probability)
               let start = _commit + random.NextMilliseconds(-1000, 500)
               let end = random.NextBool(0.7) ? calm : start + random.NextMilliseconds(100, 2000)
               select new WrongPresumption(observer, peer, start, end);
    }
}
