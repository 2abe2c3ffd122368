// Compares the share of the ring that each member owns with the theoretical distribution.
using CsCheck;

namespace DynamoKv.Tests.Ring;

public sealed class RingShareDistributionTests
{
    [Fact]
    public void Member_share_equals_the_total_size_of_the_partitions_it_owns() =>
        NaiveRing.RingAndPositionGenerator.ForAll(place =>
        {
            var ring = HashRing.Build(place.Members, place.Options);
            var expected = ring.Members.Select(member => (member.Id, ring.Partitions()
                .Where(partition => ring.PreferenceList(partition.End, 1)[0] == member.Id)
                .Sum(partition => partition.Length) / (double)RingPosition.Count));
            Assert.Equal(expected, ring.Shares());
        });

    [Fact]
    public void Ring_shares_sum_to_one() =>
        NaiveRing.RingAndPositionGenerator.ForAll(place =>
            Assert.Equal(1, HashRing.Build(place.Members, place.Options).Shares().Sum(share => share.Share), 1e-12));

    // With S members and V tokens each, a share follows Beta(V, S*V - V). A sample of 2,000 shares estimates the
    // coefficient of variation to within 1.6% (one sigma), so the tolerance is 6%.
    [Theory]
    [InlineData(10, 1)]
    [SlowData(10, 16)]
    [SlowData(10, 150)]
    [SlowData(40, 20)]
    public void Variation_of_ring_shares_matches_the_beta_distribution(int members, int tokens)
    {
        var deviations = Enumerable.Range(0, 2_000 / members).SelectMany(seed => ComputeShares(seed, members, tokens))
            .Select(share => Math.Pow((share * members) - 1, 2));
        var expected = Math.Sqrt((members - 1) / ((members * (double)tokens) + 1));
        Assert.InRange(Math.Sqrt(deviations.Average()) / expected, 0.94, 1.06);
    }

    // The largest of S random spacings has mean H_S/S, where H_S is the harmonic number. A sample of 2,000 rings
    // estimates this mean to within 0.9% (one sigma), so the tolerance is 3%.
    [Theory]
    [InlineData(5)]
    [InlineData(10)]
    public void Largest_share_matches_the_theoretical_value_with_one_token_per_node(int members)
    {
        var harmonic = Enumerable.Range(1, members).Sum(i => 1.0 / i);
        var mean = Enumerable.Range(0, 2_000).Average(seed => ComputeShares(seed, members, 1).Max() * members);
        Assert.InRange(mean / harmonic, 0.97, 1.03);
    }

    [Fact]
    public void Member_share_is_proportional_to_its_token_count()
    {
        var heavy = Enumerable.Range(0, 100).Average(seed => HashRing.Build(
            [new(new NodeId($"s{seed}-light"), 100), new(new NodeId($"s{seed}-heavy"), 300)], new()).Shares()[0].Share);
        Assert.InRange(heavy, 0.74, 0.76);
    }

    [Fact]
    public void Strategy_3_divides_the_ring_evenly() =>
        Gen.Select(Gen.Int[1, 12], Gen.Int[12, 99]).ForAll((members, partitions) =>
        {
            var options = new RingOptions(PartitionStrategy.EqualPartitionsEqualTokens, partitions);
            var shares = HashRing.Build(CreateMembers(1, members, 1), options).Shares().Select(share => share.Share);
            Assert.InRange(shares.Max() - shares.Min(), 0, (1.0 / partitions) + 1e-8);
        });

    private static IEnumerable<double> ComputeShares(int seed, int members, int tokens) =>
        HashRing.Build(CreateMembers(seed, members, tokens), new()).Shares().Select(share => share.Share);

    private static IEnumerable<RingMember> CreateMembers(int seed, int members, int tokens) =>
        Enumerable.Range(0, members).Select(i => new RingMember(new NodeId($"s{seed}-{i}"), tokens));
}
