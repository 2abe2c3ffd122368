namespace DynamoKv.Engine.Projections.Merkle;

/// <summary>
/// Compares the rows of two replicas in a snapshot. Builds the Merkle trees for their shared ranges and estimates the
/// cost of anti-entropy versus a full copy (Dynamo paper, section 4.7).
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ReplicaComparison
{
    private readonly MerkleForest _leftForest;
    private readonly MerkleForest _rightForest;

    private ReplicaComparison(MerkleForest left, MerkleForest right, ImmutableArray<SharedRange> ranges)
    {
        (_leftForest, _rightForest, Ranges) = (left, right, ranges);
        ImmutableArray<int> all = [.. Enumerable.Range(0, ranges.Length)];
        var (mine, theirs) = (new MerkleView(left, all), new MerkleView(right, all));
        var descent = new MerkleDescent(mine);
        while (!descent.IsOver)
        {
            descent.Take(MerkleDescent.Answer(theirs, descent.Next(100)));
        }

        (Hashes, DifferingLeaves) = (descent.HashesCompared, descent.Leaves.Count);
    }

    /// <summary>The ranges that both nodes replicate, sorted by end position.</summary>
    public ImmutableArray<SharedRange> Ranges { get; }

    public int Leaves => _leftForest.Trees.Sum(tree => tree.LeafCount);

    /// <summary>The number of hashes that both sides compare to find all differing leaves.</summary>
    public long Hashes { get; }

    public int DifferingLeaves { get; }

    public int DifferingKeys => Ranges.Sum(range => range.DifferingKeys);

    /// <summary>The expected number of differing leaves if the differing keys are distributed randomly.</summary>
    public double ExpectedLeaves => Expected(Leaves, DifferingKeys);

    public required long FullCopyKeys { get; init; }

    /// <summary>The estimated size of a full copy, based on the left replica's average row size.</summary>
    public required long FullCopyBytes { get; init; }

    /// <summary>Returns the expected differing leaves, L(1-(1-1/L)^d), for L leaves and d random keys.</summary>
    public static double Expected(int leaves, int differing) =>
        leaves == 0 ? 0 : leaves * (1 - Math.Pow(1 - (1.0 / leaves), differing));

    /// <summary>Finds the differing leaves in a shared range, visiting a limited number of tree nodes.</summary>
    public MerkleMatch DescentOf(int range, int mostCells) =>
        MerkleMatch.Of(_leftForest.Trees[range], _rightForest.Trees[range], mostCells);

    /// <summary>Returns the index of the shared range that contains the position, or -1 if there is none.</summary>
    public int IndexOf(RingPosition position) => _leftForest.IndexOf(position);

    /// <summary>Compares two replicas, with the left replica as the initiator.</summary>
    /// <param name="count">The replication factor (N).</param>
    /// <param name="leaves">The number of Merkle tree leaves for the whole ring.</param>
    public static ReplicaComparison Of(ClusterSnapshot snapshot, Placement placement, NodeId left, NodeId right, int count, int leaves)
    {
        ImmutableArray<RingRange> ranges = [.. placement.Current.Partitions().Where(range => IsShared(placement.Current, range, left, right, count))];
        var (mine, theirs) = (new MerkleForest(ranges, leaves), new MerkleForest(ranges, leaves));
        var differing = new int[ranges.Length];
        var (rows, others) = (GetRows(snapshot, left), GetRows(snapshot, right));
        var keys = new long[ranges.Length];
        foreach (var key in rows.Keys.Union(others.Keys))
        {
            var position = RingPosition.OfKey(key);
            var index = mine.IndexOf(position);
            if (index < 0)
            {
                continue;
            }

            var (held, other) = (rows.GetValueOrDefault(key), others.GetValueOrDefault(key));
            mine.Set(position, key, held?.Digest ?? 0);
            theirs.Set(position, key, other?.Digest ?? 0);
            differing[index] += held?.Digest == other?.Digest ? 0 : 1;
            keys[index]++;
        }

        var sampleRows = rows.IsEmpty ? others : rows;
        var stored = sampleRows.Sum(row => Encoding.UTF8.GetByteCount(row.Key.Text) + row.Value.TotalValueBytes);
        var shared = ranges.Select((range, index) =>
            new SharedRange(range, mine.Trees[index].KeyCount, theirs.Trees[index].KeyCount, differing[index])
            {
                CopyBytes = EstimateBytes(keys[index]),
                DifferingBytes = EstimateBytes(differing[index]),
            });
        return new ReplicaComparison(mine, theirs, [.. shared])
        {
            FullCopyKeys = keys.Sum(),
            FullCopyBytes = EstimateBytes(keys.Sum()),
        };

        long EstimateBytes(long count) => sampleRows.IsEmpty ? 0 : count * stored / sampleRows.Count;
    }

    private static bool IsShared(HashRing ring, RingRange range, NodeId left, NodeId right, int count)
    {
        var replicas = ring.PreferenceList(range.End, count);
        return replicas.Contains(left) && replicas.Contains(right);
    }

    private static ImmutableSortedDictionary<Key, SiblingSet> GetRows(ClusterSnapshot snapshot, NodeId node) =>
        snapshot.Nodes.TryGetValue(node, out var view) ? view.Rows : ImmutableSortedDictionary<Key, SiblingSet>.Empty;
}
