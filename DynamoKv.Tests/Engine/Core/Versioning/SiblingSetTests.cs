// Tests the value semantics of siblings and sibling sets.
using CsCheck;

namespace DynamoKv.Tests.Versioning;

public sealed class SiblingSetTests
{
    [Fact]
    public void Duplicate_siblings_are_stored_once() =>
        TestVersions.SiblingGenerator.ForAll(
            version => Assert.Equal(1, SiblingSet.Of([version, version.WithPast(version.Past)]).Count),
            iter: PropertyIterations.Expensive);

    [Fact]
    public void Equal_sibling_sets_have_equal_hash_codes() =>
        TestVersions.SiblingSetGenerator.ForAll(
            set => Assert.Equal(set.GetHashCode(), SiblingSet.Decode(set.Encode()).GetHashCode()),
            iter: PropertyIterations.Expensive);

    [Fact]
    public void Context_includes_every_sibling_and_its_causal_past() =>
        TestVersions.SiblingSetGenerator.ForAll(
            set => Assert.All(set.Siblings, version =>
                Assert.True(set.Context.Covers(version.Dot) && set.Context.Covers(version.Past))),
            iter: PropertyIterations.Default);

    [Fact]
    public void Empty_set_has_an_empty_context_and_no_live_value()
    {
        Assert.True(SiblingSet.Empty.Context.IsEmpty);
        Assert.False(SiblingSet.Empty.HasLiveValue);
        Assert.Same(SiblingSet.Empty, SiblingSet.Of([]));
    }

    [Fact]
    public void Sibling_rejects_a_dot_with_a_zero_counter() =>
        Assert.Throws<ArgumentException>(() =>
            new Sibling(TestVersions.CreateDot("A", 0), VectorClock.Empty, default, "", default, isTombstone: false));

    [Theory]
    [InlineData("text/plain\n")]
    [InlineData("grün")]
    public void Rejects_a_content_type_that_is_not_a_valid_header_value(string contentType) =>
        Assert.Throws<ArgumentException>(() => new WriteContent(default, contentType));

    [Fact]
    public void Text_value_round_trips_through_put_and_serialization() =>
        Gen.String.Where(text => !text.Any(char.IsSurrogate)).ForAll(
            text =>
            {
                var dot = TestVersions.CreateDot("A", 1);
                var set = VersionRules.For(VersionMode.Dotted)
                    .Put(SiblingSet.Empty, null, WriteContent.Text(text), isTombstone: false, dot, default);
                Assert.Equal([text], SiblingSet.Decode(set.Encode()).GetTextValues());
            },
            iter: PropertyIterations.Default);
}
