// Tests values that expire after a time to live.

namespace DynamoKv.Tests.Versioning;

public sealed class ExpiryTests
{
    private static readonly Dot FirstDot = new(new VersionActor(new NodeId("A"), 1), 1);

    [Theory]
    [InlineData(VersionMode.Dotted)]
    [InlineData(VersionMode.VectorClock)]
    [InlineData(VersionMode.LastWriteWins)]
    public void Expired_value_reads_as_a_tombstone_with_the_same_dot(VersionMode mode)
    {
        var content = WriteContent.Text("milk") with { TimeToLive = TimeSpan.FromSeconds(1) };
        var set = VersionRules.For(mode).Put(SiblingSet.Empty, null, content, isTombstone: false, FirstDot, new Instant(5));
        var due = new Instant(1_000_005);

        Assert.Same(set, set.AsOf(new Instant(due.Microseconds - 1)));
        var after = set.AsOf(due);
        Assert.False(after.HasLiveValue);
        Assert.Equal(FirstDot, after.Siblings[0].Dot);
        Assert.Equal(set.Context, after.Context);
        Assert.True(set.HasLiveValue);
    }

    [Fact]
    public void Expiry_time_is_serialized_only_for_values_that_have_one()
    {
        var plain = new Sibling(FirstDot, VectorClock.Empty, "milk"u8.ToArray(), "", Instant.Zero, false);
        var expiring = new Sibling(FirstDot, VectorClock.Empty, "milk"u8.ToArray(), "", Instant.Zero, false) { ExpiresAt = new Instant(9) };
        var (without, with) = (SiblingSet.Of([plain]), SiblingSet.Of([expiring]));

        Assert.Equal(with, SiblingSet.Decode(with.Encode()));
        Assert.NotEqual(without, with);
        Assert.NotEqual(without.Digest, with.Digest);
        Assert.Equal(new Instant(9), SiblingSet.Decode(with.Encode()).Siblings[0].ExpiresAt);
        Assert.Equal(without.Encode().Length + 1, with.Encode().Length);
    }

    [Fact]
    public void Tombstone_ignores_the_ttl()
    {
        var content = WriteContent.None with { TimeToLive = TimeSpan.FromSeconds(1) };
        var set = VersionRules.For(VersionMode.Dotted).Put(SiblingSet.Empty, null, content, isTombstone: true, FirstDot, Instant.Zero);
        Assert.Null(set.Siblings[0].ExpiresAt);
    }
}
