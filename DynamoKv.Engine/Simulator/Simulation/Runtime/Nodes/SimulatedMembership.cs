using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>Starts new nodes during a run and submits joins and leaves through an existing member.</summary>
internal sealed class SimulatedMembership
{
    private readonly SimulationWorld _world;
    private readonly RingFactory _rings;
    private readonly Dictionary<NodeId, RingFactory> _standaloneRings = [];
    private readonly List<(long Event, Placement Placement)> _placements;

    public SimulatedMembership(SimulationWorld world)
    {
        _world = world;
        _rings = new RingFactory(world.Ring);
        _placements = [(0, new Placement(world.Ring, Next: null, Epoch: 0) { Quorum = world.Scenario.Node.Quorum })];
        foreach (var island in world.Scenario.Islands)
        {
            var members = world.Scenario.Members.Where(member => island.Contains(member.Id));
            var islandRings = _rings.For(HashRing.Build(members, world.Scenario.Ring));
            foreach (var node in island)
            {
                _standaloneRings.Add(node, islandRings);
            }
        }
    }

    public bool HaveAllMembersIdentity => _world.Scenario.Members.All(member =>
        _world.GetProcess(member.Id).DiskFaults.Metadata.Notes.TryGetValue(DiskRegistryTracker.StorageKey, out var note)
        && DiskRegistry.Decode(note).ClusterId != 0);

    /// <summary>Returns a node's initial rings. A node that is added during the run starts with no ring.</summary>
    public RingFactory GetInitialRings(NodeId node) =>
        _standaloneRings.GetValueOrDefault(node) ?? (IsInitialMember(node) ? _rings : _rings.For(null));

    /// <summary>True if a node was started with its own founders list, so its ring is not the cluster's.</summary>
    public bool HasOtherFounders(NodeId node) => _standaloneRings.ContainsKey(node) && !IsInitialMember(node);

    public void StartNode(NodeId node, ImmutableArray<RingMember>? founders = null)
    {
        if (founders is { } members)
        {
            _standaloneRings.Add(node, _rings.For(HashRing.Build(members, _world.Scenario.Ring)));
        }

        var position = _world.Nodes.Add(node);
        var process = new SimulatedNode(_world, position, node) { IsDiskErased = founders is not null };
        _world.Processes.Add(process);
        _world.Clients.AddNode(node);
        process.Start(process.Log(0, new WorldEvent.NodeRestarted(node)));
    }

    public void StartIfNew(NodeId node)
    {
        if (!_world.Nodes.Contains(node))
        {
            StartNode(node);
        }
    }

    public void Join(JoinAction join)
    {
        StartIfNew(join.Node);
        Send(GetOtherLiveMember(join.Node), CreateCommands(join));
    }

    public void Leave(LeaveAction leave) => Send(GetOtherLiveMember(leave.Node), CreateCommands(leave));

    /// <summary>Returns the commands that carry out a join or a leave, with the next two command numbers.</summary>
    public (NodeCommand Stage, NodeCommand Commit) CreateCommands(ScenarioAction change)
    {
        var number = _world.Commands.NextCommandNumber;
        NodeCommand stage = change is JoinAction join
            ? new NodeCommand.StageJoin(number, join.Node, "", join.Tokens, join.Rack)
            : new NodeCommand.StageLeave(number, ((LeaveAction)change).Node);
        return (stage, new NodeCommand.CommitPlan(number + 1));
    }

    public void Send(NodeId member, (NodeCommand Stage, NodeCommand Commit) commands)
    {
        _world.Commands.SubmitAttempt(new CommandAction(member, commands.Stage));
        _world.Commands.SubmitAttempt(new CommandAction(member, commands.Commit));
    }

    /// <summary>Returns the newest placement known to any live node, or null if no live node has a placement.</summary>
    public Placement? GetNewestPlacement()
    {
        Placement? newest = null;
        foreach (var process in _world.Processes)
        {
            if (process.Placement is { } known && (newest is null || known.Epoch > newest.Epoch)
                && !HasOtherFounders(process.Id))
            {
                newest = known;
            }
        }

        return newest;
    }

    /// <summary>Records a placement if its epoch is higher than that of every earlier placement.</summary>
    public void RecordPlacement(long eventNumber, Placement placement)
    {
        if (placement.Epoch > _placements[^1].Placement.Epoch)
        {
            _placements.Add((eventNumber, placement));
        }
    }

    /// <summary>The event that ended the last transfer of ranges, 0 if none began, or null during one.</summary>
    public long? TransfersEndedAt
    {
        get
        {
            var next = _placements.FindLastIndex(known => known.Placement.Next is not null) + 1;
            return next < _placements.Count ? _placements[next].Event : null;
        }
    }

    /// <summary>Returns the newest placement that any node knew at the given log event.</summary>
    public Placement GetPlacementAt(long eventNumber) =>
        _placements.FindLast(known => known.Event <= Math.Max(0, eventNumber)).Placement;

    /// <summary>Returns an error if no other member is up to handle the membership change, or null otherwise.</summary>
    public string? ValidateOtherMemberIsUp(NodeId excluded) =>
        FindOtherLiveMember(excluded) is null ? "No other cluster member is up. Restart a member first." : null;

    private NodeId GetOtherLiveMember(NodeId node) => FindOtherLiveMember(node) ?? throw new InvalidOperationException($"No member is up to handle the membership change for node {node}.");

    public NodeId? FindOtherLiveMember(NodeId excluded)
    {
        foreach (var process in _world.Processes)
        {
            if (process.Id != excluded && process is { IsUp: true, IsPaused: false } && process.GetSnapshot()!.IsMember)
            {
                return process.Id;
            }
        }

        return null;
    }

    private bool IsInitialMember(NodeId node)
    {
        foreach (var member in _world.Scenario.Members)
        {
            if (member.Id == node)
            {
                return true;
            }
        }

        return false;
    }
}
