using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>Inspects node data by reading the stores directly rather than the event log.</summary>
internal static class StoreInspector
{
    public static FinalState CaptureState(SimulationRun run) => CaptureDisks(new ObservedSimulation(run)) with
    {
        MerkleRoots = CollectMerkleRoots(run),
        ForgottenKeys = run.ForgottenKeys,
    };

    /// <summary>Returns the rows and hints of the nodes that are up, without Merkle roots.</summary>
    public static FinalState CaptureDisks(IObservedCluster run) => new(
        [.. run.Nodes.Where(run.IsUp).Select(node => new DiskState(node, run.Rows(node), run.Hints(node)))],
        CapturePrimaryLookup(run), MerkleRoots: [], IsConverging: true);

    // Captures the current ring, so that later membership changes do not affect the result.
    private static Func<Key, ImmutableArray<NodeId>> CapturePrimaryLookup(IObservedCluster run)
    {
        var (ring, replicationFactor) = (run.Ring, run.Scenario.Node.Quorum.N);
        return key => ring.PreferenceListOf(key, replicationFactor);
    }

    public static ImmutableArray<NodeId> GetPrimaryReplicas(IObservedCluster run, Key key) =>
        run.Ring.PreferenceListOf(key, run.Quorum.N);

    public static ImmutableArray<Key> GetSortedKeys(FinalState disks) =>
        [.. disks.Nodes.SelectMany(node => node.Rows.Select(row => row.Key).Concat(node.Hints.Select(hint => hint.Key))).Distinct().Order()];

    /// <summary>Returns true if the node holds a version of the key that is neither deleted nor expired.</summary>
    public static bool HasLiveValue(IObservedCluster run, NodeId node, Key key) =>
        run.Nodes.Contains(node) && run.ReadRow(node, key).AsOf(run.Now).HasLiveValue;

    /// <summary>Returns the first sign that the replicas have not converged, or null if there is none.</summary>
    public static Divergence? FindDivergence(IObservedCluster run)
    {
        var disks = CaptureDisks(run);
        var rows = disks.Nodes.ToDictionary(node => node.Node);
        foreach (var key in GetSortedKeys(disks))
        {
            NodeId? first = null;
            var expected = SiblingSet.Empty;
            foreach (var primary in GetPrimaryReplicas(run, key))
            {
                if (!rows.TryGetValue(primary, out var held))
                {
                    return new Divergence($"{primary}, a primary replica of '{key}', is down.", key, [primary]);
                }

                var own = held.GetRow(key);
                if (first is null)
                {
                    (first, expected) = (primary, own);
                }
                else if (!own.Equals(expected))
                {
                    return new Divergence($"{first} and {primary} hold different versions of '{key}'.", key, [first.Value, primary]);
                }
            }
        }

        return FindUndeliveredHint(disks);
    }

    public static Divergence? FindUndeliveredHint(FinalState disks) => Checking.SwarmInvariants.HintsAreDrained.FindViolation(disks) is { } problem
        && disks.Nodes.First(node => node.Hints.Count > 0) is var holder
        ? new Divergence(problem, holder.Hints[0].Key, [holder.Node])
        : null;

    /// <summary>Returns the first Merkle tree mismatch and a key that differs, or null if all trees match.</summary>
    public static Divergence? FindMerkleRootMismatch(FinalState disks)
    {
        if (Checking.SwarmInvariants.MerkleRootsAreEqual.FindViolation(disks) is not { } problem)
        {
            return null;
        }

        var pair = disks.MerkleRoots.GroupBy(tree => tree.Range).First(trees => trees.Any(tree => tree.Root != trees.First().Root));
        var (one, other) = (pair.First(), pair.First(tree => tree.Root != pair.First().Root));
        var rows = disks.Nodes.ToDictionary(node => node.Node);
        var keys = GetSortedKeys(disks).Where(key => pair.Key.Contains(RingPosition.OfKey(key)) && !rows[one.Node].GetRow(key).Equals(rows[other.Node].GetRow(key))).ToArray();
        return new Divergence(problem, keys.Length == 0 ? null : keys[0], [one.Node, other.Node]);
    }

    private static ImmutableArray<TreeRoot> CollectMerkleRoots(SimulationRun run) =>
        [.. run.Ring.Members.SelectMany(member => run.IsUp(member.Id) && run.Inspect(member.Id)?.AntiEntropy is { IsReady: true } known
            ? known.Trees.Select(tree => new TreeRoot(member.Id, tree.Range, tree.Root))
            : [])];
}
