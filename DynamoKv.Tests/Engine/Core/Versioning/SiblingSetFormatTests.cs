// Tests the canonical binary encoding of a sibling set.
using CsCheck;

namespace DynamoKv.Tests.Versioning;

public sealed class SiblingSetFormatTests
{
    [Fact]
    public void Sibling_set_round_trips_through_its_binary_encoding() =>
        TestVersions.SiblingSetGenerator.ForAll(set => Assert.Equal(set, SiblingSet.Decode(set.Encode())), iter: PropertyIterations.Default);

    [Fact]
    public void Sibling_sets_are_equal_if_and_only_if_their_encodings_are_equal() =>
        Gen.Select(TestVersions.SiblingSetGenerator, TestVersions.SiblingSetGenerator).ForAll(
            (left, right) => Assert.Equal(left.Equals(right), left.Encode().SequenceEqual(right.Encode())),
            iter: PropertyIterations.Default);

    [Fact]
    public void Encoding_is_independent_of_the_input_order_of_siblings() =>
        TestVersions.SiblingGenerator.Array[0, 6].ForAll(
            siblings => Assert.Equal(SiblingSet.Of(siblings).Encode(), SiblingSet.Of(siblings.Reverse()).Encode()),
            iter: PropertyIterations.Default);

    [Fact]
    public void Mutated_bytes_are_accepted_only_when_canonical() =>
        ByteMutationGenerator.Create(TestVersions.SiblingSetGenerator.Select(set => set.Encode()))
            .ForAll(AssertCanonicalOrRejected, iter: PropertyIterations.Fuzz);

    [Fact]
    public void Random_bytes_are_accepted_only_when_canonical() =>
        Gen.Byte.Array[0, 60].ForAll(AssertCanonicalOrRejected, iter: PropertyIterations.Fuzz);

    [Slow]
    [Fact]
    public void Decode_rejects_every_truncated_encoding() =>
        TestVersions.SiblingSetGenerator.ForAll(
            set =>
            {
                var bytes = set.Encode();
                Assert.All(
                    Enumerable.Range(0, bytes.Length),
                    length => Assert.Throws<FormatException>(() => SiblingSet.Decode(bytes.AsSpan(0, length))));
            },
            iter: PropertyIterations.Expensive);

    [Fact]
    public void Empty_sibling_set_encodes_to_two_bytes() => Assert.Equal([1, 0], SiblingSet.Empty.Encode());

    [Fact]
    public void Blind_put_of_a_text_value_has_a_stable_encoding()
    {
        var set = VersionRules.For(VersionMode.Dotted).Put(SiblingSet.Empty, null, TestVersions.CreateDot("A", 1));

        // The four parts are the format version and sibling count; the dot; the causal past, timestamp and content
        // type; and the 5-byte value.
        Assert.Equal("0101" + "01410101" + "000002" + "05412f313a31", Convert.ToHexStringLower(set.Encode()));
    }

    private static void AssertCanonicalOrRejected(byte[] bytes)
    {
        try
        {
            Assert.Equal(bytes, SiblingSet.Decode(bytes).Encode());
        }
        catch (FormatException refused)
        {
            Assert.Contains("at byte", refused.Message, StringComparison.Ordinal);
        }
    }
}
