using System.Numerics;

namespace DynamoKv.Engine.Projections.Merkle;

/// <summary>A step-by-step comparison of two Merkle trees for one range (Dynamo paper, section 4.7).</summary>
/// <param name="Cells">The tree nodes in heap order: either all nodes or only the nodes visited.</param>
/// <param name="Steps">The comparison requests in order. The first request compares the roots.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record MerkleMatch(ImmutableArray<MerkleCell> Cells, ImmutableArray<MerkleStep> Steps)
{
    private const int RequestBytes = 16; // The size of one tree address and one hash.
    private const int ResponseBytes = 24; // The size of one tree address and two child hashes.

    /// <summary>The number of levels below the root.</summary>
    public int Depth => Cells.Length == 0 ? 0 : Cells[^1].Level;

    public int LeafCount { get => field > 0 ? field : Cells.Count(cell => cell.IsLeaf); private init; }

    public IEnumerable<MerkleCell> DifferingLeaves => Cells.Where(cell => cell.IsLeaf && !cell.IsEqual);

    /// <summary>True if the comparison stopped before reaching all differing leaves.</summary>
    public bool IsCut => Cells.Any(cell => cell.Level == Depth && cell is { IsLeaf: false, IsEqual: false });

    /// <summary>
    /// Compares two trees down to the differing leaves, skipping subtrees with equal hashes. Stops before any level
    /// that would exceed <paramref name="mostCells"/> tree nodes. Both trees must have the same range and depth.
    /// </summary>
    public static MerkleMatch Of(MerkleTree left, MerkleTree right, int mostCells)
    {
        ArgumentNullException.ThrowIfNull(left);
        ArgumentNullException.ThrowIfNull(right);
        var cells = new SortedDictionary<int, MerkleCell> { [1] = PairNodes(left, right, 1) };
        for (int[] above = [1]; above.Length > 0;)
        {
            var differing = above.Where(place => cells[place] is { IsEqual: false, IsLeaf: false });
            int[] next = [.. differing.SelectMany(place => new[] { 2 * place, (2 * place) + 1 })];
            above = cells.Count + next.Length <= mostCells ? next : [];
            foreach (var place in above)
            {
                cells.Add(place, PairNodes(left, right, place));
            }
        }

        return new MerkleMatch([.. cells.Values], [.. SimulateDescent(cells)]) { LeafCount = left.LeafCount };
    }

    /// <summary>Compares two trees of the same range and depth. The left tree belongs to the initiator.</summary>
    public static MerkleMatch Of(MerkleNode left, MerkleNode right)
    {
        var cells = new SortedDictionary<int, MerkleCell>();
        PairNodes(left, right, 1, cells);
        return new MerkleMatch([.. cells.Values], [.. SimulateDescent(cells)]);
    }

    /// <summary>Returns the comparison result for a tree node after the given number of steps.</summary>
    public MerkleKnowledge KnowledgeOf(int place, int steps)
    {
        var isCompared = Steps.Take(steps).Any(step => step.Place == place || (step.Differs && step.Place == place / 2));
        return !isCompared ? MerkleKnowledge.NotCompared : Cell(place).IsEqual ? MerkleKnowledge.Equal : MerkleKnowledge.Differs;
    }

    /// <summary>Returns true if a tree node can be skipped because an ancestor's hashes matched.</summary>
    public bool IsSpared(int place, int steps)
    {
        for (var above = place / 2; above > 0; above /= 2)
        {
            if (KnowledgeOf(above, steps) == MerkleKnowledge.Equal)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns the tree node with the given heap index. Throws if the comparison lacks it.</summary>
    public MerkleCell Cell(int place) => Cells.First(cell => cell.Place == place);

    private static MerkleCell PairNodes(MerkleTree left, MerkleTree right, int place)
    {
        var level = BitOperations.Log2((uint)place);
        return new MerkleCell(
            place, level, place - (1 << level), left.RangeOf(place), left.IsLeaf(place),
            MerkleHash.ToHex(left.HashOf(place)), MerkleHash.ToHex(right.HashOf(place)),
            left.KeyCountOf(place), right.KeyCountOf(place));
    }

    private static void PairNodes(MerkleNode left, MerkleNode right, int place, SortedDictionary<int, MerkleCell> cells)
    {
        cells.Add(place, new MerkleCell(
            place, left.Level, left.Position, left.Range, left.IsLeaf, left.Hash, right.Hash, left.KeyCount, right.KeyCount));
        for (var child = 0; child < Math.Min(left.Children.Length, right.Children.Length); child++)
        {
            PairNodes(left.Children[child], right.Children[child], (2 * place) + child, cells);
        }
    }

    // Mirrors MerkleDescent: a response carries both child hashes, so the next requests are for grandchildren.
    private static IEnumerable<MerkleStep> SimulateDescent(SortedDictionary<int, MerkleCell> cells)
    {
        var pending = new Stack<int>([1]);
        var (hashes, bytes, leaves) = (0L, 0L, 0);
        while (pending.TryPop(out var place))
        {
            var cell = cells[place];
            hashes++;
            bytes += RequestBytes + (cell.IsEqual ? 0 : ResponseBytes);
            leaves += cell is { IsEqual: false, IsLeaf: true } ? 1 : 0;
            foreach (var child in GetChildren(cells, cell.IsEqual ? 0 : place))
            {
                hashes++;
                leaves += child is { IsEqual: false, IsLeaf: true } ? 1 : 0;
                foreach (var below in GetChildren(cells, child.IsEqual ? 0 : child.Place))
                {
                    pending.Push(below.Place);
                }
            }

            yield return new MerkleStep(place, !cell.IsEqual, hashes, bytes, leaves);
        }
    }

    /// <summary>Returns the children of a tree node, right child first. A leaf has no children.</summary>
    private static IEnumerable<MerkleCell> GetChildren(SortedDictionary<int, MerkleCell> cells, int place) =>
        place > 0 && cells.TryGetValue(2 * place, out var first) ? [cells[(2 * place) + 1], first] : [];
}
