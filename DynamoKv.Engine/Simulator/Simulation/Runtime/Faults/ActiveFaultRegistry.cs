using DynamoKv.Engine.Simulation.Runtime.Network;
using DynamoKv.Engine.Simulation.Runtime.Nodes;

namespace DynamoKv.Engine.Simulation.Runtime.Faults;

/// <summary>Injects and heals faults by name.</summary>
internal sealed class ActiveFaultRegistry(SimulationWorld world)
{
    private readonly SortedDictionary<string, InjectedFault> _activeFaults = new(StringComparer.Ordinal);
    private readonly Dictionary<string, INetworkRule> _rules = [];

    /// <summary>The names of the active faults, in ordinal order.</summary>
    public ImmutableArray<string> ActiveFaultNames => [.. _activeFaults.Keys];

    public bool IsActive(string fault) => _activeFaults.ContainsKey(fault);

    /// <summary>Returns the number of the log event that injected the fault, or 0 if the fault is not active.</summary>
    public long GetInjectionEventNumber(string fault) => _activeFaults.TryGetValue(fault, out var active) ? active.EventNumber : 0;

    public void Inject(FaultAction action)
    {
        var undo = Apply(action);
        var entry = world.Log.Add(world.Now, null, 0, new WorldEvent.FaultInjected(action.Fault, action.Description)
        {
            Barriers = action.Barriers,
            Link = action.Link,
            Effect = action.Effect,
            Clock = GetClockReading(action),
            LinkEffect = (action as LinkAction)?.LinkEffect,
            OtherTargets = (action as ClientCutAction)?.Nodes ?? [],
        });
        _activeFaults.Add(action.Fault, new InjectedFault(entry, action, undo));
    }

    /// <summary>Heals a fault. Does nothing if no fault with this name is active.</summary>
    public void Heal(string fault)
    {
        if (!_activeFaults.Remove(fault, out var active))
        {
            return;
        }

        active.Undo();
        _rules.Remove(fault);
        var healed = new WorldEvent.FaultHealed(fault) { Clock = GetClockReading(active.Fault) };
        world.Log.Add(world.Now, null, active.EventNumber, healed);
    }

    /// <summary>Counts the messages that an action, which was just applied, affects from now on.</summary>
    public void Attribute(ScenarioAction action, FaultActivity activity)
    {
        if (action is FaultAction fault && _rules.TryGetValue(fault.Fault, out var rule))
        {
            world.Network.Attribute(rule, activity);
        }

        if (action is LinkAction { Bandwidth: not null } link)
        {
            world.Links!.Bandwidths.Attribute(link, activity);
        }

        if (((action as CrashAction)?.Node ?? (action as PauseAction)?.Node) is { } node)
        {
            world.GetProcess(node).Outage = activity;
        }
    }

    private ClockReading? GetClockReading(FaultAction action) =>
        action is ClockAction { Node: var node } ? new(node, world.GetProcess(node).Clock.LastReading) : null;

    private Action Apply(FaultAction action)
    {
        switch (action)
        {
            case PartitionAction partition:
                return Apply(action, BlockedLinksRule.CreatePartition(BuildGroupTable(partition)));
            case CutAction cut:
                return Apply(action, BlockedLinksRule.CreateOneWayCut(world.Nodes[cut.Sender], BuildReceiverTable(cut)));
            case CutsAction cuts:
                return Apply(action, BlockedLinksRule.FromMatrix(BuildCutMatrix(cuts)));
            case LinkAction link:
                return ApplyLink(link);
            case SlowDiskAction slow:
                GetDiskFaults(slow.Node).AddDelay(slow.Delay);
                return () => GetDiskFaults(slow.Node).RemoveDelay(slow.Delay);
            case FullDiskAction full:
                GetDiskFaults(full.Node).AddFullDisk(full.Level);
                return () => GetDiskFaults(full.Node).RemoveFullDisk(full.Level);
            case SlowNodeAction slow:
                return world.GetProcess(slow.Node).ServiceQueue.SlowDown(slow.Times, slow.By);
            case ClientCutAction cut:
                return world.Clients.InjectCut(cut);
            case FailCommitAction failing:
                GetDiskFaults(failing.Node).CommitFaultName = failing.Fault;
                return () => GetDiskFaults(failing.Node).CommitFaultName = null;
            case RollbackAction rollback:
                var snapshot = world.GetProcess(rollback.Node).TakeSnapshot();
                return () => world.GetProcess(rollback.Node).Restore(snapshot);
            case ClockAction clock:
                return world.GetProcess(clock.Node).Clock.AddSkew(clock, world.Now);
            default:
                throw new InvalidOperationException($"The simulator does not support the fault type {action.GetType().Name}.");
        }
    }

    private Action ApplyLink(LinkAction link)
    {
        var sender = world.Nodes.GetIndexOrWildcard(link.Sender);
        var receiver = world.Nodes.GetIndexOrWildcard(link.Receiver);
        var rule = new DegradedLinkRule(sender, receiver, link.Delay, link.Loss, link.Duplicate);
        if (link.Bandwidth is null)
        {
            return Apply(link, rule);
        }

        // Only the first rule that matches applies, so a rule without an effect would hide other faults.
        var lift = (world.Links ??= new LinkScheduler(world)).Bandwidths.Limit(link);
        return link is { Delay.IsZero: true, Loss: 0, Duplicate: 0 } ? lift : lift + Apply(link, rule);
    }

    private Action Apply(FaultAction action, INetworkRule rule)
    {
        _rules[action.Fault] = rule;
        world.Network.AddRule(rule);
        return () => world.Network.RemoveRule(rule);
    }

    private DiskFaults GetDiskFaults(NodeId node) => world.GetProcess(node).DiskFaults;

    private int[] BuildGroupTable(PartitionAction partition)
    {
        var groupOfNode = new int[world.Nodes.Count];
        Array.Fill(groupOfNode, -1);
        for (var group = 0; group < partition.Groups.Length; group++)
        {
            foreach (var node in partition.Groups[group])
            {
                groupOfNode[world.Nodes[node]] = group;
            }
        }

        return groupOfNode;
    }

    private bool[] BuildReceiverTable(CutAction cut)
    {
        var isReceiver = new bool[world.Nodes.Count];
        foreach (var node in cut.Receivers)
        {
            isReceiver[world.Nodes[node]] = true;
        }

        return isReceiver;
    }

    private bool[,] BuildCutMatrix(CutsAction cuts)
    {
        var isCut = new bool[world.Nodes.Count, world.Nodes.Count];
        foreach (var cut in cuts.Cuts)
        {
            foreach (var sender in cut.Senders)
            {
                foreach (var receiver in cut.Receivers)
                {
                    isCut[world.Nodes[sender], world.Nodes[receiver]] = true;
                }
            }
        }

        return isCut;
    }

    private readonly record struct InjectedFault(long EventNumber, FaultAction Fault, Action Undo);
}
