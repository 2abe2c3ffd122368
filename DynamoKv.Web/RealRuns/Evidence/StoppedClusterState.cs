using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Node.AntiEntropy;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.RealRuns.Evidence;

/// <summary>Combines the disks of the stopped nodes into the final state that the checkers expect.</summary>
internal sealed class StoppedClusterState
{
    private readonly Scenario _scenario;
    private readonly ImmutableArray<StoppedNodeDisk> _disks;
    private readonly RingFactory _rings;

    public StoppedClusterState(Scenario scenario, IEnumerable<ObservedNode> nodes)
    {
        (_scenario, _disks) = (scenario, [.. nodes.Select(node => node.Disk).OfType<StoppedNodeDisk>()]);
        var founders = HashRing.Build(scenario.Members, scenario.Ring);
        _rings = new RingFactory(founders);
        InitialPlacement = new Placement(founders, Next: null, Epoch: 0) { Quorum = scenario.Node.Quorum };
        FinalPlacement = _disks.Select(FindPlacement).OfType<Placement>().MaxBy(known => known.Epoch)
            ?? InitialPlacement;
    }

    public Placement InitialPlacement { get; }

    /// <summary>The newest placement that any node had stored.</summary>
    public Placement FinalPlacement { get; }

    /// <summary>Returns the tokens and rack with which a node joined, or null if no node stored them.</summary>
    public RingMember? FindMember(NodeId node) => _disks.Select(disk => disk.Membership.Find(node))
        .FirstOrDefault(member => member is not null)?.Record.ToRingMember();

    public FinalState ToFinalState()
    {
        var (ring, replicationFactor) = (FinalPlacement.Current, FinalPlacement.Quorum.N);
        return new FinalState(
            [.. _disks.Select(disk => disk.Data)], key => ring.PreferenceListOf(key, replicationFactor),
            [.. _disks.Where(disk => ring.HasMember(disk.Data.Node)).SelectMany(ComputeMerkleRoots)],
            IsConverging: true);
    }

    private Placement? FindPlacement(StoppedNodeDisk disk) => disk.Membership.Place(_rings, _scenario.Node.Quorum);

    // Nodes keep their trees only in memory, so this builds the trees that a node would build after a restart.
    private IEnumerable<TreeRoot> ComputeMerkleRoots(StoppedNodeDisk disk)
    {
        if (_scenario.Node.AntiEntropy is not { } options)
        {
            return [];
        }

        var node = disk.Data.Node;
        var ranges = SharedRanges.FromPlacement(FindPlacement(disk) ?? InitialPlacement, node).LocalRanges;
        var forest = new MerkleForest(ranges, options.Leaves);
        foreach (var (key, versions) in disk.Data.Rows)
        {
            forest.Set(RingPosition.OfKey(key), key, versions.Digest);
        }

        return forest.Trees.Select(tree => new TreeRoot(node, tree.Range, MerkleHash.ToHex(tree.Root)));
    }
}
