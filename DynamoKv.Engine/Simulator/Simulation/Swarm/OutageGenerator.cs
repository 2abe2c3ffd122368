namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>Generates the faults of a long run, which end before <paramref name="calm"/>.</summary>
/// <param name="nodes">The nodes that may fail. The operator stops and starts the others.</param>
/// <param name="others">The nodes that are on the other side of every partition.</param>
internal sealed class OutageGenerator(
    SwarmRandom random, ImmutableArray<NodeId> nodes, ImmutableArray<NodeId> others, Instant calm)
{
    /// <summary>Takes some nodes away for longer than the hint lifetime and the grace period.</summary>
    public IEnumerable<TimedAction> GenerateLongOutage(string name)
    {
        var absent = random.PickSubset(nodes);
        var (start, end) = PickPeriod(1200, 2500);
        if (random.NextBool(0.3))
        {
            var partition = new PartitionAction(name, [[.. absent], [.. nodes.Except(absent), .. others]]);
            return [new(start, partition), new(end, new HealAction(name))];
        }

        return absent.SelectMany(node => new TimedAction[]
        {
            new(start, new CrashAction(node, CrashLoss.Unsynced)),
            new(end + random.NextMilliseconds(-200, 0), new RestartAction(node)),
        });
    }

    /// <summary>Erases one disk. Every acknowledged write is on two, whatever has happened to its hints.</summary>
    public IEnumerable<TimedAction> GenerateDiskLoss()
    {
        var (node, (start, end)) = (random.Pick(nodes), PickPeriod(20, 1000));
        return [new(start, new CrashAction(node, CrashLoss.Disk)), new(end, new RestartAction(node))];
    }

    public IEnumerable<TimedAction> GenerateShortFault(string name)
    {
        var (node, (start, end)) = (random.Pick(nodes), PickPeriod(20, 300));
        var (inject, heal) = random.NextBelow(5) switch
        {
            0 => (new CrashAction(node, (CrashLoss)random.NextBelow(2)), new RestartAction(node)),
            1 => (new PauseAction(node), new ResumeAction(node)),
            2 => (FullDiskGenerator.Create(name, node, start), new HealAction(name)),
            3 => (new SlowDiskAction(name, node, random.NextLatency()), new HealAction(name)),
            _ => ((ScenarioAction)new LinkAction(name, node, null, random.NextLatency(), 0.3, 0.1),
                (ScenarioAction)new HealAction(name)),
        };
        return [new(start, inject), new(end, heal)];
    }

    private (Instant Start, Instant End) PickPeriod(int minMilliseconds, int maxMilliseconds)
    {
        var length = random.NextMilliseconds(minMilliseconds, maxMilliseconds);
        var latestStart = calm - Instant.Zero - length;
        var start = Instant.After(random.NextMilliseconds(200, (int)latestStart.TotalMilliseconds));
        return (start, start + length);
    }
}
