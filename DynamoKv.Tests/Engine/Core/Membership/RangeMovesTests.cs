// Tests which ranges move between nodes when the ring changes.
using CsCheck;
using DynamoKv.Tests.Ring;

namespace DynamoKv.Tests.Membership;

public sealed class RangeMovesTests
{
    private static readonly NodeId JoiningNode = new("joiner");

    private static Gen<(HashRing Current, HashRing Next, int N)> RingChanges { get; } =
        Gen.Select(NaiveRing.MemberGenerator, NaiveRing.OptionsGenerator, Gen.Int[0, 3], Gen.Int[1, 5]).Select((members, options, kind, n) =>
        {
            var ring = HashRing.Build(members, options);
            var grown = ring.Join(new RingMember(JoiningNode, 5, "r2"));
            return kind switch
            {
                0 => (ring, grown, n),
                1 => (grown, ring, n),
                2 => (ring, grown.Leave(members[0].Id), n),
                _ => (ring, grown.Join(new RingMember(new NodeId("second"), 2)), n),
            };
        });

    [Fact]
    public void Moves_match_a_naive_comparison_of_the_two_rings() =>
        Gen.Select(RingChanges, NaiveRing.PositionGenerator.Array[1, 20]).ForAll((change, positions) =>
        {
            var moves = RangeMoves.Of(change.Current, change.Next, change.N);
            var edges = moves.SelectMany(move => move.Ranges).SelectMany(range => new[]
            {
                range.Start, range.End, new RingPosition(unchecked(range.Start.Value + 1)), new RingPosition(unchecked(range.End.Value + 1)),
            });
            foreach (var position in positions.Concat(edges))
            {
                var found = moves.Where(move => move.Contains(position)).Select(move => (move.Source, move.Target));
                Assert.Equal(ComputeMovesNaively(change.Current, change.Next, change.N, position), found);
            }
        });

    [Fact]
    public void A_move_contains_exactly_the_positions_in_its_ranges() =>
        Gen.Select(RingChanges, NaiveRing.PositionGenerator).ForAll((change, position) =>
            Assert.All(RangeMoves.Of(change.Current, change.Next, change.N), move =>
                Assert.Equal(move.Ranges.Count(range => range.Contains(position)), move.Contains(position) ? 1 : 0)));

    [Fact]
    public void Moves_are_sorted_and_adjacent_ranges_are_merged() =>
        RingChanges.ForAll(change =>
        {
            var moves = RangeMoves.Of(change.Current, change.Next, change.N);
            Assert.Equal(moves.OrderBy(move => move.Source).ThenBy(move => move.Target), moves);
            Assert.All(moves, move =>
            {
                Assert.Equal(move.Ranges.OrderBy(range => range.End), move.Ranges);
                var starts = move.Ranges.Select(range => range.Start).ToHashSet();
                Assert.True(move.Ranges.Length == 1 || !move.Ranges.Any(range => starts.Contains(range.End)));
            });
        });

    [Fact]
    public void A_join_moves_ranges_only_to_the_new_node() =>
        Gen.Select(NaiveRing.MemberGenerator, NaiveRing.OptionsGenerator, Gen.Int[1, 5])
            .Where((_, options, _) => options.Strategy != PartitionStrategy.EqualPartitionsEqualTokens)
            .ForAll((members, options, n) =>
            {
                var current = HashRing.Build(members, options);
                var next = current.Join(new RingMember(JoiningNode, 5));
                var moves = RangeMoves.Of(current, next, n);
                Assert.All(moves, move => Assert.Equal(JoiningNode, move.Target));

                var share = next.Partitions().Where(range => next.PreferenceList(range.End, n).Contains(JoiningNode)).Sum(range => range.Length);
                // If no node loses the range, the new node copies it from every replica.
                var copies = members.Length < n ? members.Length : 1;
                Assert.Equal(share * copies, moves.Sum(move => move.Length));
            });

    [Fact]
    public void Nothing_moves_between_equal_rings() =>
        RingChanges.ForAll(change => Assert.Empty(RangeMoves.Of(change.Current, change.Current, change.N)));

    [Fact]
    public void A_move_lists_the_other_replicas_as_alternative_sources() =>
        RingChanges.ForAll(change =>
            Assert.All(RangeMoves.Of(change.Current, change.Next, change.N), move =>
            {
                var held = GetRangeEnds(change.Current, change.Next).Where(move.Contains).SelectMany(end => change.Current.PreferenceList(end, change.N));
                Assert.Equal(held.Distinct().Order().Where(node => node != move.Source), move.Others);
            }));

    [Fact]
    public void Move_digest_is_deterministic_and_depends_on_the_ranges()
    {
        var ring = HashRing.Build([.. "ABC".Select(name => new RingMember(new NodeId(name.ToString()), 4))], new RingOptions());
        var first = RangeMoves.Of(ring, ring.Join(new RingMember(JoiningNode, 4)), 3);
        var again = RangeMoves.Of(ring, ring.Join(new RingMember(JoiningNode, 4)), 3);
        var other = RangeMoves.Of(ring, ring.Join(new RingMember(JoiningNode, 5)), 3);
        Assert.Equal(first.Select(move => move.Digest), again.Select(move => move.Digest));
        Assert.Contains(other, move => !first.Any(known => known.Digest == move.Digest));
        Assert.All(first.Join(other, move => move.Digest, move => move.Digest, (one, two) => (one, two)), pair =>
            Assert.Equal(pair.one.Ranges, pair.two.Ranges));
    }

    private static IEnumerable<RingPosition> GetRangeEnds(HashRing current, HashRing next) =>
        current.Partitions().Concat(next.Partitions()).Select(range => range.End).Distinct();

    private static IEnumerable<(NodeId, NodeId)> ComputeMovesNaively(HashRing current, HashRing next, int n, RingPosition position)
    {
        var before = NaiveRing.GetPreferenceList(current, position, n);
        var after = NaiveRing.GetPreferenceList(next, position, n);
        var losers = before.Except(after).ToImmutableArray();
        var gainers = after.Except(before).ToImmutableArray();
        return gainers
            .SelectMany((gainer, i) => i < losers.Length ? [(losers[i], gainer)] : before.Select(source => (source, gainer)))
            .OrderBy(pair => pair.Item1).ThenBy(pair => pair.Item2);
    }
}
