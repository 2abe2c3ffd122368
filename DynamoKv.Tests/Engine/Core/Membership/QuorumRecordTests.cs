// Tests the gossiped record of the cluster's N, R and W settings.
using CsCheck;

namespace DynamoKv.Tests.Membership;

public sealed class QuorumRecordTests
{
    private static readonly Gen<Quorum> QuorumGenerator = Gen.Int[1, 4].SelectMany(n => Gen.Select(Gen.Int[1, n], Gen.Int[1, n], (r, w) => new Quorum(n, r, w)));

    private static readonly Gen<QuorumRecord?> RecordGenerator = Gen.Select(
        QuorumGenerator, QuorumGenerator, Gen.Int[-2, 4], Gen.Int[0, 2],
        (now, next, step, at) => step == -2 ? null : new QuorumRecord(now, step > 0 && step % 2 == 1 ? next : null, step, new Instant(at)));

    private static readonly Gen<MembershipView> ViewGenerator = Gen.Select(
        Gen.Int[0, 3], RecordGenerator, Gen.Int[0, 2], (members, numbers, incarnation) => MembershipView
        .Of(Enumerable.Range(0, members).Select(number => MemberRecord.Founder(new RingMember(new NodeId($"n{number}"), 4))))
        .With(numbers)
        .With(new NodeId("n0"), new MemberHeartbeat(incarnation, 1, 0)));

    [Fact]
    public void Merging_quorum_records_is_commutative_associative_and_idempotent() =>
        Gen.Select(ViewGenerator, ViewGenerator, ViewGenerator).ForAll((a, b, c) =>
        {
            AssertSameView(a.Merge(b), b.Merge(a));
            AssertSameView(a.Merge(b).Merge(c), a.Merge(b.Merge(c)));
            Assert.Same(a, a.Merge(a));
            var both = a.Merge(b);
            Assert.Same(both, both.Merge(b));
            Assert.True(both.Epoch >= Math.Max(a.Epoch, b.Epoch));
        });

    [Fact]
    public void Quorum_record_round_trips_through_the_storage_format() => RecordGenerator.ForAll(record =>
        Assert.Equal(record, record is null ? null : QuorumFormat.Decode(QuorumFormat.Encode(record))));

    [Theory]
    [InlineData("")]
    [InlineData("quorum/2\n0\t0\t3:2:2:0:0\t-\n")]
    [InlineData("quorum/1\n0\t0\t3:2:2:0:0\t-")]
    [InlineData("quorum/1\n0\t0\t3:2:4:0:0\t-\n")]
    [InlineData("quorum/1\n0\t0\t0:0:0:0:0\t-\n")]
    [InlineData("quorum/1\n1\t0\t3:2:2:0:0\t99:1:1:0:0\n")]
    [InlineData("quorum/1\nx\t0\t3:2:2:0:0\t-\n")]
    public void Decoding_rejects_corrupt_data_and_invalid_quorums(string bytes) =>
        Assert.Contains("N, R and W", Assert.Throws<FormatException>(() => QuorumFormat.Decode(Encoding.UTF8.GetBytes(bytes))).Message, StringComparison.Ordinal);

    [Fact]
    public void Initial_quorum_does_not_change_the_digest_or_epoch()
    {
        var plain = MembershipView.Of([MemberRecord.Founder(new RingMember(new NodeId("a"), 4))]);
        var founded = plain.With(QuorumRecord.Founded(Quorum.Default));
        var changing = founded.With(founded.Numbers!.Changing(new Quorum(2, 2, 1), new Instant(9)));

        Assert.Equal((plain.Digest, plain.Epoch), (founded.Digest, founded.Epoch));
        Assert.NotEqual(founded.Digest, changing.Digest);
        Assert.Equal((founded.Epoch + 1, founded.Epoch + 2), (changing.Epoch, changing.Completed().Epoch));
        Assert.Equal((true, false, new Quorum(2, 2, 1)), (changing.IsChanging, changing.Completed().IsChanging, changing.Completed().Numbers!.Current));
    }

    [Fact]
    public void Conflicting_initial_quorums_resolve_to_the_larger_N()
    {
        var (three, one) = (QuorumRecord.Founded(Quorum.Default), QuorumRecord.Founded(new Quorum(1, 1, 1)));
        Assert.Equal(three, QuorumRecord.Later(one, three));
        Assert.Equal(one, QuorumRecord.Later(one, QuorumRecord.Assumed(new Quorum(5, 3, 3))));
        Assert.Equal(one, QuorumRecord.Later(null, one));
    }

    private static void AssertSameView(MembershipView expected, MembershipView actual)
    {
        Assert.Equal(expected.Members, actual.Members);
        Assert.Equal((expected.Numbers, expected.Digest), (actual.Numbers, actual.Digest));
    }
}
