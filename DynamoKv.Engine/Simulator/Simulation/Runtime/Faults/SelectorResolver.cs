using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Simulation.Runtime.Faults;

/// <summary>Resolves node selectors using the newest known ring and the current state of the nodes.</summary>
internal static class SelectorResolver
{
    /// <summary>Returns the distinct nodes that match the selector. The result may be empty.</summary>
    public static ImmutableArray<NodeId> Resolve(SimulationWorld world, NodeSelector selector, NodeId? eventNode, DeterministicRandom random) =>
        selector switch
        {
            NodeSelector.One one => world.Nodes.Contains(one.Node) ? [one.Node] : [],
            NodeSelector.Rack rack => [.. GetNewestRing(world).Members.Where(member => member.Rack == rack.Name).Select(member => member.Id)],
            NodeSelector.Primary primary => GetPreferenceListNode(world, primary.Key, 1),
            NodeSelector.Replica replica => replica.Index <= GetReplicationFactor(world) ? GetPreferenceListNode(world, replica.Key, replica.Index) : [],
            NodeSelector.Fallback fallback => GetPreferenceListNode(world, fallback.Key, GetReplicationFactor(world) + fallback.Index),
            NodeSelector.Coordinator coordinator => world.Clients.NamedClients?.ScriptRunner.GetCoordinator(coordinator.Step) is { } node ? [node] : [],
            NodeSelector.Random randomSelector =>
                [.. random.Shuffled(GetRunningNodes(world)).Take(randomSelector.Count)],
            NodeSelector.All => GetAllNodes(world),
            NodeSelector.AllExcept except => [.. GetAllNodes(world).Except(except.Others.SelectMany(one => Resolve(world, one, eventNode, random)))],
            NodeSelector.Clients => [],
            NodeSelector.OfEvent => eventNode is { } node ? [node] : [],
            NodeSelector.Several several => [.. several.Parts.SelectMany(part => Resolve(world, part, eventNode, random)).Distinct()],
        };

    /// <summary>Returns all nodes in the order in which they were added.</summary>
    public static ImmutableArray<NodeId> GetAllNodes(SimulationWorld world) => [.. world.Processes.Select(process => process.Id)];

    private static ImmutableArray<NodeId> GetRunningNodes(SimulationWorld world) =>
        [.. world.Processes.Where(process => process is { IsUp: true, IsPaused: false }).Select(process => process.Id)];

    // Request N nodes first, because the first lookup fixes the length of the ring's cached preference lists.
    private static ImmutableArray<NodeId> GetPreferenceListNode(SimulationWorld world, Key key, int index)
    {
        var (ring, position) = (GetNewestRing(world), RingPosition.OfKey(key));
        var list = ring.PreferenceList(position, GetReplicationFactor(world));
        if (index > list.Length)
        {
            list = ring.PreferenceList(position, index);
        }

        return index <= list.Length ? [list[index - 1]] : [];
    }

    private static int GetReplicationFactor(SimulationWorld world) => world.Scenario.Node.Quorum.N;

    private static HashRing GetNewestRing(SimulationWorld world) => world.Membership.GetNewestPlacement()?.Current ?? world.Ring;
}
