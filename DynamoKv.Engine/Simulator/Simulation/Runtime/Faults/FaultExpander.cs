// Expands a planned fault into concrete actions when the fault starts.
using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Simulation.Runtime.Faults;

/// <summary>One concrete action of a planned fault.</summary>
/// <param name="UndoAction">The action that undoes this part, or null if the part cannot be undone.</param>
/// <param name="Duration">The duration, or null if the part does not end automatically.</param>
/// <param name="StartDelay">The delay from the start of the whole fault.</param>
internal sealed record FaultPart(string Name, ScenarioAction StartAction, ScenarioAction? UndoAction, TimeSpan? Duration, TimeSpan StartDelay = default)
{
    /// <summary>The scheduled end, or null if the part has not started or has no duration.</summary>
    public Instant? EndsAt { get; init; }
}

/// <summary>Expands a planned fault into actions on specific nodes.</summary>
internal sealed class FaultExpander(
    SimulationWorld world, string name, DeterministicRandom random, Func<NodeSelector, ImmutableArray<NodeId>> resolve)
{
    /// <summary>Returns the event class that determines the fault's order among simultaneous events.</summary>
    public static EventClass GetEventClass(PlannedAction action) => action switch
    {
        PlannedAction.Do plain => SimulationWorld.GetEventClass(plain.Action),
        PlannedAction.Leave => EventClass.Membership,
        _ => EventClass.Inject,
    };

    public IEnumerable<FaultPart> Expand(PlannedAction action, TimeSpan? duration) => action switch
    {
        PlannedAction.Crash crash => ExpandPerNode(crash.Node, duration, (_, node) => new CrashAction(node, crash.Loss)),
        PlannedAction.Pause pause => ExpandPerNode(pause.Node, duration, (_, node) => new PauseAction(node)),
        PlannedAction.SlowDisk slow => ExpandPerNode(slow.Node, duration, (part, node) => new SlowDiskAction(part, node, slow.Delay)),
        PlannedAction.SlowNode slow => ExpandPerNode(
            slow.Node, duration, (part, node) => new SlowNodeAction(part, node, slow.By) { Times = slow.Times }),
        PlannedAction.FullDisk full => ExpandPerNode(full.Node, duration, (part, node) => new FullDiskAction(part, node)),
        PlannedAction.FailCommit failing => ExpandPerNode(failing.Node, duration, (_, node) => new FailCommitAction(node)),
        PlannedAction.Clock clock => ExpandPerNode(clock.Node, duration, (part, node) => new ClockAction(part, node, clock.Offset, clock.DriftPpm)),
        PlannedAction.Rollback rollback =>
            ExpandPerNode(rollback.Node, duration, (part, node) => new RollbackAction(part, node)),
        PlannedAction.Leave leave => ExpandPerNode(leave.Node, duration, (_, node) => new LeaveAction(node)),
        PlannedAction.BitFlip flip => ExpandBitFlips(flip),
        PlannedAction.Partition partition => [CreatePart(CreatePartition(partition), duration)],
        PlannedAction.ShapedPartition shaped => CreatePartitionBuilder(shaped).BuildParts(shaped.Shape, duration),
        PlannedAction.Cut { From: NodeSelector.Clients clients } cut => [CreatePart(new ClientCutAction(name, clients.Names, resolve(cut.To)), duration)],
        PlannedAction.Cut { To: NodeSelector.Clients clients } cut => [CreatePart(new ClientCutAction(name, clients.Names, resolve(cut.From), IsOfAnswers: true), duration)],
        PlannedAction.Cut cut => ExpandCuts(cut, duration),
        PlannedAction.Link link => ExpandLinks(link, duration),
        PlannedAction.Do plain => [CreatePart(plain.Action, duration)],
    };

    private IEnumerable<FaultPart> ExpandPerNode(NodeSelector selector, TimeSpan? duration, Func<string, NodeId, ScenarioAction> createAction)
    {
        var nodes = resolve(selector);
        return nodes.Select(node => CreatePart(createAction(nodes.Length == 1 ? name : $"{name}/{node}", node), duration));
    }

    // List the rows before corrupting any, so that each bit flip affects a different row.
    private IEnumerable<FaultPart> ExpandBitFlips(PlannedAction.BitFlip flip)
    {
        foreach (var node in resolve(flip.Node))
        {
            if (flip.Key is { } key)
            {
                yield return CreatePart(new BitFlipAction(node, key), null);
                continue;
            }

            var rows = world.GetProcess(node).Disk.ReadRows().Select(row => row.Key).ToList();
            for (var left = Math.Min(flip.Rows, rows.Count); left > 0; left--)
            {
                var drawn = random.NextInt32(rows.Count);
                yield return CreatePart(new BitFlipAction(node, rows[drawn]), null);
                rows.RemoveAt(drawn);
            }
        }
    }

    private PartitionAction CreatePartition(PlannedAction.Partition partition)
    {
        var seen = new HashSet<NodeId>();
        var groups = ImmutableArray.CreateBuilder<ImmutableArray<NodeId>>();
        foreach (var selector in partition.Groups)
        {
            ImmutableArray<NodeId> group = [.. resolve(selector).Where(seen.Add)];
            if (!group.IsEmpty)
            {
                groups.Add(group);
            }
        }

        return new PartitionAction(name, groups.ToImmutable());
    }

    private PartitionBuilder CreatePartitionBuilder(PlannedAction.ShapedPartition shaped)
    {
        var all = SelectorResolver.GetAllNodes(world);
        var chosen = shaped.Node is { } selector ? resolve(selector) : [];
        return new PartitionBuilder(name, [.. chosen, .. random.Shuffled(all).Except(chosen)], random);
    }

    private IEnumerable<FaultPart> ExpandCuts(PlannedAction.Cut cut, TimeSpan? duration)
    {
        var (senders, receivers) = (resolve(cut.From), resolve(cut.To));
        foreach (var sender in senders)
        {
            ImmutableArray<NodeId> others = [.. receivers.Where(receiver => receiver != sender)];
            yield return CreatePart(new CutAction(senders.Length == 1 ? name : $"{name}/{sender}", sender, others), duration);
        }
    }

    private IEnumerable<FaultPart> ExpandLinks(PlannedAction.Link link, TimeSpan? duration)
    {
        NodeId?[] senders = link.From is null ? [null] : [.. resolve(link.From).Select(node => (NodeId?)node)];
        NodeId?[] receivers = link.To is null ? [null] : [.. resolve(link.To).Select(node => (NodeId?)node)];
        var isSingleLink = senders.Length == 1 && receivers.Length == 1;
        foreach (var sender in senders)
        {
            foreach (var receiver in receivers)
            {
                var part = isSingleLink ? name : $"{name}/{sender?.Value ?? "any"}-{receiver?.Value ?? "any"}";
                if (sender is null || sender != receiver)
                {
                    var action = new LinkAction(part, sender, receiver, link.Delay, link.Loss, link.Duplicate);
                    yield return CreatePart(action with { Bandwidth = link.Bandwidth }, duration);
                }
            }
        }
    }

    private FaultPart CreatePart(ScenarioAction action, TimeSpan? duration) => action switch
    {
        FaultAction fault => new FaultPart(fault.Fault, action, new HealAction(fault.Fault), duration),
        CrashAction crash => new FaultPart(name, action, new RestartAction(crash.Node), duration),
        PauseAction pause => new FaultPart(name, action, new ResumeAction(pause.Node), duration),
        _ => new FaultPart(name, action, null, null),
    };
}
