// Tests which ranges two nodes share, including during a membership change.
using CsCheck;
using DynamoKv.Engine.Node.AntiEntropy;

namespace DynamoKv.Tests.Node.AntiEntropy;

public sealed class SharedRangesTests
{
    private const int N = 3;

    private static readonly NodeId[] NodeIds = [.. "ABCDEF".Select(name => new NodeId(name.ToString()))];
    private static readonly HashRing FiveNodeRing = HashRing.Build(NodeIds.Take(5).Select(name => new RingMember(name, 8)), new RingOptions());
    private static readonly Placement StablePlacement = new(FiveNodeRing, Next: null, Epoch: 1);
    private static readonly Placement JoiningPlacement = new(FiveNodeRing, FiveNodeRing.Join(new RingMember(NodeIds[5], 8)), Epoch: 2);

    [Fact]
    public void Node_has_a_Merkle_tree_for_exactly_the_positions_it_replicates() =>
        Gen.Select(Gen.UInt, Gen.Bool, Gen.Int[0, 5]).ForAll(
            (value, isJoining, node) =>
            {
                var placement = isJoining ? JoiningPlacement : StablePlacement;
                var position = new RingPosition(value);
                var forest = new MerkleForest(SharedRanges.FromPlacement(placement, NodeIds[node]).LocalRanges, 64);
                return forest.IndexOf(position) >= 0 == placement.IsReplica(NodeIds[node], position, N);
            }, iter: 500);

    [Fact]
    public void Node_shares_a_range_only_with_the_other_replicas_of_that_range() =>
        Gen.Select(Gen.UInt, Gen.Bool, Gen.Int[0, 5]).ForAll(
            (value, isJoining, node) =>
            {
                var placement = isJoining ? JoiningPlacement : StablePlacement;
                var position = new RingPosition(value);
                var shared = SharedRanges.FromPlacement(placement, NodeIds[node]);
                var index = new MerkleForest(shared.LocalRanges, 64).IndexOf(position);
                return index < 0 || NodeIds.Where(name => name != NodeIds[node]).All(peer =>
                    placement.IsReplica(peer, position, N) == (shared.IndexesByPeer.TryGetValue(peer, out var ranges) && ranges.Contains(index)));
            }, iter: 500);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Both_nodes_of_a_pair_compute_the_same_Merkle_tree_shape(bool isJoining)
    {
        var placement = isJoining ? JoiningPlacement : StablePlacement;
        foreach (var left in placement.Current.Members)
        {
            foreach (var right in placement.Current.Members.Where(member => member.Id != left.Id))
            {
                Assert.Equal(CreateMerkleView(placement, left.Id, right.Id).Shape, CreateMerkleView(placement, right.Id, left.Id).Shape);
            }
        }
    }

    private static MerkleView CreateMerkleView(Placement placement, NodeId self, NodeId peer)
    {
        var shared = SharedRanges.FromPlacement(placement, self);
        return new MerkleView(new MerkleForest(shared.LocalRanges, 1024), shared.IndexesByPeer[peer]);
    }
}
