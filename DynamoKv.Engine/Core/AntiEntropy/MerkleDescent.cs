namespace DynamoKv.Engine.AntiEntropy;

/// <summary>Finds the leaves that differ between two replicas' Merkle trees (Dynamo paper, section 4.7).</summary>
/// <remarks>
/// The initiator sends hashes, the peer returns the tree nodes that differ, and the descent continues only below those
/// nodes. Traversal is depth-first to keep the set of pending tree nodes small.
/// </remarks>
/// <param name="mine">The initiator's trees.</param>
internal sealed class MerkleDescent(MerkleView mine)
{
    private readonly Stack<MerkleAddress> _addressesToCompare = new([mine.Root]);
    private readonly List<MerkleAddress> _differingLeaves = [];

    public bool IsOver => _addressesToCompare.Count == 0;

    public long HashesCompared { get; private set; }

    /// <summary>The leaves that differ, in the order in which they were found.</summary>
    public IReadOnlyList<MerkleAddress> Leaves => _differingLeaves;

    /// <summary>Selects the ranges whose differences are ignored. By default, there are none.</summary>
    internal Func<RingRange, bool>? SkipsRange { get; init; }

    /// <summary>True if an ignored range differs.</summary>
    internal bool HasSkippedDifferences { get; private set; }

    /// <summary>Dequeues the next batch of hashes to send to the peer.</summary>
    public ImmutableArray<MerkleHashAt> Next(int limit)
    {
        var batch = ImmutableArray.CreateBuilder<MerkleHashAt>(Math.Min(limit, _addressesToCompare.Count));
        while (batch.Count < limit && _addressesToCompare.TryPop(out var address))
        {
            batch.Add(new MerkleHashAt(address, mine.HashOf(address)));
        }

        HashesCompared += batch.Count;
        return batch.DrainToImmutable();
    }

    /// <summary>Compares the initiator's hashes with the peer's trees and returns the tree nodes that differ.</summary>
    /// <param name="view">The peer's trees, which must have the same <see cref="MerkleView.Shape"/>.</param>
    public static ImmutableArray<MerkleDifference> Answer(MerkleView view, ImmutableArray<MerkleHashAt> asked)
    {
        var differing = ImmutableArray.CreateBuilder<MerkleDifference>();
        foreach (var (address, hash) in asked)
        {
            if (view.HashOf(address) == hash)
            {
                continue;
            }

            var (left, right) = view.IsLeaf(address) ? default : view.ChildrenOf(address);
            differing.Add(view.IsLeaf(address)
                ? new MerkleDifference(address, 0, 0)
                : new MerkleDifference(address, view.HashOf(left), view.HashOf(right)));
        }

        return differing.DrainToImmutable();
    }

    /// <summary>Processes the peer's response to the last batch of hashes.</summary>
    public void Take(ImmutableArray<MerkleDifference> differing)
    {
        for (var index = differing.Length - 1; index >= 0; index--)
        {
            var (address, left, right) = differing[index];
            if (TrySkip(address))
            {
                continue;
            }

            if (mine.IsLeaf(address))
            {
                _differingLeaves.Add(address);
                continue;
            }

            var children = mine.ChildrenOf(address);
            Compare(children.Right, right);
            Compare(children.Left, left);
        }
    }

    private void Compare(MerkleAddress address, ulong peerHash)
    {
        HashesCompared++;
        if (mine.HashOf(address) == peerHash || TrySkip(address))
        {
            return;
        }

        if (mine.IsLeaf(address))
        {
            _differingLeaves.Add(address);
            return;
        }

        var (left, right) = mine.ChildrenOf(address);
        _addressesToCompare.Push(right);
        _addressesToCompare.Push(left);
    }

    private bool TrySkip(MerkleAddress differing)
    {
        var isSkipped = SkipsRange is not null && mine.FindRange(differing) is { } range && SkipsRange(range);
        HasSkippedDifferences |= isSkipped;
        return isSkipped;
    }
}
