// Tests that quorums still overlap when the membership or the N, R and W settings change.
using System.Numerics;
using CsCheck;
using DynamoKv.Tests.Ring;

namespace DynamoKv.Tests.Membership;

public sealed class QuorumChangeTests
{
    private static readonly Gen<Quorum> OverlappingQuorums = Gen.Int[1, 5].SelectMany(n => Gen.Int[1, n].SelectMany(r =>
        Gen.Int[n - r + 1, n].Select(w => new Quorum(n, r, w))));

    private static readonly Gen<Placement> PlacementChanges =
        Gen.Select(
                NaiveRing.MemberGenerator, NaiveRing.OptionsGenerator, Gen.Int[0, 3],
                Gen.Select(OverlappingQuorums, OverlappingQuorums, Gen.Bool))
            .Select((members, options, kind, numbers) =>
        {
            var (before, after, isSame) = numbers;
            var ring = HashRing.Build(members, options);
            var grown = ring.Join(new RingMember(new NodeId("joiner"), 5, "r2"));
            var (current, next) = kind switch
            {
                0 => (ring, ring),
                1 => (ring, grown),
                2 => (ring, grown.Join(new RingMember(new NodeId("second"), 2))),
                _ => (grown, ring),
            };
            return new Placement(current, next, 7) { Quorum = before, NextQuorum = isSame ? before : after };
        })
        .Where(
            change =>
                change.Next!.Members.Length >= change.Current.Members.Length
                    || change.Next.Members.Length >= change.NextQuorum.N); // The cluster rejects any other change.

    [Fact]
    public void Every_read_quorum_sees_earlier_writes_once_transfers_complete() =>
        Gen.Select(PlacementChanges, NaiveRing.PositionGenerator).ForAll((change, position) =>
        {
            var (before, after) = (change.GroupOf(position).Primaries, change.GroupOf(position).Next);
            var (now, read) = (change.Quorum.LimitTo(change.Current.Members.Length), change.NextQuorum.LimitTo(change.Next!.Members.Length).R);
            // A write that every read quorum sees is on at least this many replicas, even after earlier quorum changes.
            var fewest = now.N - now.R + 1;
            var moves = RangeMoves.Of(change).Where(move => move.Contains(position)).ToList();
            foreach (var writers in GetCombinations(before, fewest))
            {
                var without = after.Count(node => !writers.Contains(node) && !moves.Any(move => move.Target == node && writers.Contains(move.Source)));
                Assert.True(without < read, $"{without} of {after.Length} new replicas have nothing of what {string.Join(", ", writers)} had stored, and {read} make a read.");
            }
        });

    [Fact]
    public void Every_transfer_goes_from_a_current_replica_to_a_different_future_replica() =>
        Gen.Select(PlacementChanges, NaiveRing.PositionGenerator).ForAll((change, position) =>
            Assert.All(RangeMoves.Of(change).Where(move => move.Contains(position)), move =>
            {
                Assert.NotEqual(move.Source, move.Target);
                Assert.DoesNotContain(move.Target, move.Others);
                Assert.Contains(move.Source, change.GroupOf(position).Primaries);
                Assert.Contains(move.Target, change.GroupOf(position).Next);
            }));

    [Fact]
    public void Write_during_a_change_overlaps_both_the_old_and_the_new_read_quorums() =>
        Gen.Select(PlacementChanges, NaiveRing.PositionGenerator, Gen.UInt).ForAll((change, position, succeeding) =>
        {
            var group = change.GroupOf(position);
            ImmutableArray<NodeId> contacted = [.. group.Primaries.Union(group.Next)];
            var (now, next) = (change.Quorum.LimitTo(change.Current.Members.Length), change.NextQuorum.LimitTo(change.Next!.Members.Length));
            var tally = new QuorumCounter(new AskedReplicas(contacted, group.Primaries, group.Next, []), now.W, next.W, primariesNeeded: 0);
            foreach (var node in contacted.Where((_, index) => ((succeeding >> index) & 1) == 1))
            {
                tally.Succeed(node);
            }

            if (tally.State != QuorumState.Reached)
            {
                return;
            }

            Assert.True(group.Primaries.Count(node => !tally.Succeeded.Contains(node)) < now.R);
            Assert.True(group.Next.Count(node => !tally.Succeeded.Contains(node)) < next.R);
        });

    private static IEnumerable<NodeId[]> GetCombinations(ImmutableArray<NodeId> all, int count) =>
        from bits in Enumerable.Range(0, 1 << all.Length)
        where BitOperations.PopCount((uint)bits) == count
        select all.Where((_, index) => ((bits >> index) & 1) == 1).ToArray();
}
