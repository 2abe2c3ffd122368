// Tests that membership views merge correctly even when gossip reorders or duplicates them.
using CsCheck;

namespace DynamoKv.Tests.Membership;

public sealed class MembershipViewTests
{
    private static readonly Gen<MemberRecord> RecordGenerator = Gen.Select(
        Gen.Int[0, 4], Gen.Int[1, 3], Gen.Int[0, 2], Gen.Enum<MemberPhase>(), Gen.Int[0, 3], Gen.Int[0, 2],
        (node, tokens, generation, phase, changed, rack) => new MemberRecord(
            new NodeId($"n{node}"), "", tokens, rack == 0 ? null : $"r{rack}", generation, phase, new Instant(changed), CreateMembershipPeriods(generation, phase, changed)));

    private static readonly Gen<MembershipView> ViewGenerator =
        Gen.Select(RecordGenerator.Array[0, 6], Gen.Select(Gen.Int[0, 4], Gen.Int[0, 3], Gen.Int[0, 3]).Array[0, 6], (records, pulses) =>
            pulses.Aggregate(
                MembershipView.Of(records.DistinctBy(record => record.Id)),
                (view, pulse) => view.With(new NodeId($"n{pulse.Item1}"), new MemberHeartbeat(pulse.Item2, pulse.Item3, (ulong)pulse.Item3))));

    [Fact]
    public void Merging_is_commutative_associative_and_idempotent() =>
        Gen.Select(ViewGenerator, ViewGenerator, ViewGenerator).ForAll((a, b, c) =>
        {
            AssertSameMembers(a.Merge(b), b.Merge(a));
            AssertSameMembers(a.Merge(b).Merge(c), a.Merge(b.Merge(c)));
            Assert.Same(a, a.Merge(a));
            var both = a.Merge(b);
            Assert.Same(both, both.Merge(b));
        });

    [Fact]
    public void Merging_never_reverts_to_older_state() =>
        Gen.Select(ViewGenerator, ViewGenerator).ForAll((a, b) =>
        {
            var merged = a.Merge(b);
            Assert.True(merged.Epoch >= Math.Max(a.Epoch, b.Epoch));
            foreach (var (record, pulse) in a.Members)
            {
                var found = merged.Find(record.Id)!.Value;
                Assert.True(found.Record.Step >= record.Step);
                Assert.False(pulse.IsNewerThan(found.Pulse));
            }
        });

    [Fact]
    public void Digests_are_equal_exactly_when_the_member_records_are_equal() =>
        Gen.Select(ViewGenerator, ViewGenerator).ForAll((a, b) => Assert.Equal(
            a.Members.Select(member => member.Record).SequenceEqual(b.Members.Select(member => member.Record)), a.Digest == b.Digest));

    [Fact]
    public void Member_records_round_trip_through_the_storage_format() =>
        ViewGenerator.ForAll(view => Assert.Equal(view.Members.Select(member => member.Record), MembershipFormat.Decode(MembershipFormat.Encode(view))));

    [Fact]
    public void Decoding_rejects_corrupt_data_and_reports_the_line()
    {
        Assert.Throws<FormatException>(() => MembershipFormat.Decode("members/2\n"u8));
        Assert.Throws<FormatException>(() => MembershipFormat.Decode("members/1\nA\t"u8));
        var exception = Assert.Throws<FormatException>(() => MembershipFormat.Decode("members/1\nA\t\tx\t-\t0\t1\t0\t\n"u8));
        Assert.Contains("Line 2 ", exception.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(PartitionStrategy.RandomTokens)]
    [InlineData(PartitionStrategy.RandomTokensEqualPartitions)]
    [InlineData(PartitionStrategy.EqualPartitionsEqualTokens)]
    public void Next_ring_becomes_the_current_ring_when_a_change_completes(PartitionStrategy strategy)
    {
        var founders = Enumerable.Range(0, 4).Select(number => new RingMember(new NodeId($"n{number}"), 4)).ToArray();
        var rings = new RingFactory(HashRing.Build(founders, new RingOptions(strategy, 32)));
        var view = MembershipView.Of(founders.Select(MemberRecord.Founder));
        view = view.With(new MemberRecord(new NodeId("m"), "", 4, null, 0, MemberPhase.Joining, new Instant(5), []));
        view = view.With(view.Find(new NodeId("n1"))!.Value.Record with { Phase = MemberPhase.Leaving, ChangedAt = new Instant(5) });

        var next = view.Place(rings)!.Next!;
        var after = view.Completed().Place(rings)!;
        Assert.Null(after.Next);
        Assert.Equal(next.Tokens, after.Current.Tokens);
        Assert.DoesNotContain(after.Current.Members, member => member.Id == new NodeId("n1"));
    }

    private static ImmutableArray<MembershipPeriod> CreateMembershipPeriods(int generation, MemberPhase phase, int changed)
    {
        var past = Enumerable.Range(0, generation).Select(number => new MembershipPeriod(new Instant(number), new Instant(number)));
        return phase == MemberPhase.Joining ? [.. past]
            : [.. past, new MembershipPeriod(new Instant(changed), phase == MemberPhase.Removed ? new Instant(changed) : null)];
    }

    private static void AssertSameMembers(MembershipView left, MembershipView right) =>
        Assert.Equal(left.Members.AsEnumerable(), right.Members);
}
