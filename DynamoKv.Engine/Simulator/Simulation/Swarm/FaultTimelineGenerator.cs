namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>Generates random faults and heals all of them by the end of the fault phase.</summary>
/// <remarks>
/// A run loses or corrupts at most one disk, and only if every acknowledged write is on two disks: W is at least 2
/// (<see cref="Checking.Exemption.LostDisks"/>), writes are not buffered, and no hints are evicted. The plan is the
/// same for every profile, so <see cref="LongRunGenerator"/> combines a lost disk with full hint stores.
/// </remarks>
internal sealed class FaultTimelineGenerator(SwarmRandom random, SwarmCluster cluster, NodeOptions options, ImmutableArray<Key> keys)
{
    private readonly List<TimedAction> _timeline = [];
    private readonly RandomPartitionGenerator _partitions = new(random, cluster.InitialNodeIds);
    private bool _mayLoseDisk = cluster.Quorum.W >= 2 && options.BufferedWrites is null && options.Handoff is null or { MaxHints: > 100 };

    public List<TimedAction> Generate()
    {
        var nodes = new List<NodeId>(cluster.InitialNodeIds);
        if (options.Gossip is not null && random.NextBool(0.7))
        {
            AddMembershipChanges(nodes);
        }

        var faults = random.NextInRange(2, 10);
        for (var fault = 1; fault <= faults; fault++)
        {
            AddFault($"f{fault}");
        }

        foreach (var node in nodes)
        {
            _timeline.Add(new TimedAction(SwarmScenario.Calm, new RestartAction(node)));
            _timeline.Add(new TimedAction(SwarmScenario.Calm, new ResumeAction(node)));
        }

        return _timeline;
    }

    private void AddFault(string name)
    {
        var start = random.NextTimeAfter(Instant.Zero);
        var end = random.NextTimeAfter(start);
        var node = random.Pick(cluster.InitialNodeIds);
        switch (random.NextBelow(13))
        {
            case 0 or 1 or 2: ScheduleFault(start, new CrashAction(node, PickCrashLoss()), end, new RestartAction(node)); break;
            case 3: ScheduleFault(start, new PauseAction(node), end, new ResumeAction(node)); break;
            case 4 or 5: ScheduleFault(start, _partitions.GeneratePartition(name), end, new HealAction(name)); break;
            case 6: ScheduleFault(start, _partitions.GenerateOneWayCut(name), end, new HealAction(name)); break;
            case 7: ScheduleFault(start, new LinkAction(name, node, null, random.NextLatency(), 0.2, 0.2), end, new HealAction(name)); break;
            case 8: ScheduleFault(start, new SlowDiskAction(name, node, random.NextLatency()), end, new HealAction(name)); break;
            case 9: ScheduleFault(start, FullDiskGenerator.Create(name, node, start), end, new HealAction(name)); break;
            case 10: AddCommitFailure(node, start, end); break;
            case 11: AddBitFlips(node); break;
            default: AddSwizzleClog(name, start, end); break;
        }
    }

    private CrashLoss PickCrashLoss()
    {
        var loss = (CrashLoss)random.NextBelow(_mayLoseDisk ? 3 : 2);
        _mayLoseDisk &= loss != CrashLoss.Disk;
        return loss;
    }

    // Corrupt rows are lost data, so they count as the run's single disk loss.
    private void AddBitFlips(NodeId node)
    {
        foreach (var key in _mayLoseDisk ? keys : [])
        {
            _timeline.Add(new TimedAction(random.NextTimeAfter(Instant.Zero), new BitFlipAction(node, key)));
        }

        _mayLoseDisk = false;
    }

    private void AddCommitFailure(NodeId node, Instant start, Instant end)
    {
        var failing = new FailCommitAction(node);
        ScheduleFault(start, failing, end, new RestartAction(node));
        _timeline.Add(new TimedAction(SwarmScenario.Calm, new HealAction(failing.Fault)));
    }

    // The "swizzle-clog" fault blocks links at different times, then restores them in a different order.
    private void AddSwizzleClog(string name, Instant start, Instant end)
    {
        foreach (var node in random.PickSubset(cluster.InitialNodeIds))
        {
            var begin = random.NextTimeAfter(start);
            var clog = $"{name}-{node}";
            ScheduleFault(begin, new LinkAction(clog, null, node, random.NextLatency(), 1, 0), begin < end ? end : random.NextTimeAfter(begin), new HealAction(clog));
        }
    }

    private void AddMembershipChanges(List<NodeId> nodes)
    {
        foreach (var newcomer in cluster.JoinCandidates.Take(random.NextBelow(3)))
        {
            var join = random.NextTimeAfter(Instant.Zero);
            _timeline.Add(new TimedAction(Instant.Zero, new StartNodeAction(newcomer.Id)));
            _timeline.Add(new TimedAction(join, new JoinAction(newcomer.Id, newcomer.Tokens, newcomer.Rack)));
            if (random.NextBool(0.5))
            {
                ScheduleFault(random.NextTimeAfter(join), new CrashAction(newcomer.Id, (CrashLoss)random.NextBelow(2)), random.NextTimeAfter(join), new RestartAction(newcomer.Id));
            }

            nodes.Add(newcomer.Id);
        }

        if (cluster.Members.Length > cluster.Quorum.N && random.NextBool(0.6))
        {
            _timeline.Add(new TimedAction(random.NextTimeAfter(Instant.Zero), new LeaveAction(random.Pick(cluster.InitialNodeIds))));
        }
    }

    private void ScheduleFault(Instant start, ScenarioAction inject, Instant end, ScenarioAction heal)
    {
        _timeline.Add(new TimedAction(start, inject));
        _timeline.Add(new TimedAction(end <= start ? SwarmScenario.Calm : end, heal));
    }
}
