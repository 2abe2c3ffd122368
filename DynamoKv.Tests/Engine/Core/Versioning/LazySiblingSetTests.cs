// Tests that lazily decoded sibling sets behave the same as fully decoded sets.
using System.Buffers;
using CsCheck;

namespace DynamoKv.Tests.Versioning;

public sealed class LazySiblingSetTests
{
    public static TheoryData<VersionMode> Modes => [.. Enum.GetValues<VersionMode>()];

    [Theory]
    [MemberData(nameof(Modes))]
    public void Merge_and_put_give_the_same_results_for_lazy_and_decoded_sets(VersionMode mode) =>
        CausalHistoryModel.StepsGenerator.ForAll(
            steps =>
            {
                var rules = VersionRules.For(mode);
                var held = CausalHistoryModel.FromSteps(mode, steps).ReplicaVersions;
                AssertLazyMergeMatches(rules, held[0], held[1]);
                AssertLazyMergeMatches(rules, held[0], rules.Put(held[0], null, TestVersions.CreateDot("Z", 1), TestVersions.AtSecond(1)));
                Assert.Equal(rules.Put(held[0], null, TestVersions.CreateDot("Z", 1)), rules.Put(ToLazySet(held[0]), null, TestVersions.CreateDot("Z", 1)));
                Assert.Equal(rules.Put(held[0], held[1].Context, TestVersions.CreateDot("Z", 1)), rules.Put(ToLazySet(held[0]), held[1].Context, TestVersions.CreateDot("Z", 1)));
            },
            iter: PropertyIterations.Histories);

    [Theory]
    [MemberData(nameof(Modes))]
    public void Arbitrary_versions_merge_identically_whether_lazy_or_decoded(VersionMode mode) =>
        Gen.Select(TestVersions.SiblingGenerator, TestVersions.SiblingGenerator).ForAll(
            (left, right) => AssertLazyMergeMatches(VersionRules.For(mode), SiblingSet.Of([left]), SiblingSet.Of([right])), iter: PropertyIterations.Default);

    [Fact]
    public void Lazy_set_has_the_same_context_digest_and_siblings_as_a_decoded_set() =>
        TestVersions.SiblingSetGenerator.ForAll(
            set =>
            {
                Assert.Equal(set.Context, ToLazySet(set).Context);
                Assert.Equal(set.Digest, ToLazySet(set).Digest);
                Assert.Equal(set.IsEmpty, ToLazySet(set).IsEmpty);
                Assert.Equal(set.Siblings, ToLazySet(set).Siblings);
                Assert.Equal(set, ToLazySet(set));
            },
            iter: PropertyIterations.Default);

    [Fact]
    public void Lazy_decoding_rejects_the_same_corrupted_bytes_as_full_decoding() =>
        Gen.Select(TestVersions.SiblingGenerator, ContentGenerator, Gen.Int[0, 999], Gen.Byte).ForAll(
            (any, content, at, changed) =>
            {
                var bytes = SiblingSet.Of([Sibling.Create(any.Dot, any.Past, content, isTombstone: false, TestVersions.AtSecond(1))]).Encode();
                bytes[at % bytes.Length] = changed;
                Assert.Equal(
                    DescribeResult(() => SiblingSet.FromSorted(SiblingSetFormat.DecodeSiblings(bytes))),
                    DescribeResult(() => SiblingSet.Decode(bytes)));
            },
            iter: PropertyIterations.Fuzz);

    [Fact]
    public void Blind_put_supersedes_a_lazily_decoded_version() =>
        SingleVersionSetGenerator.ForAll(
            held => Assert.Equal(held.Context, VersionRules.For(VersionMode.Dotted).Put(ToLazySet(held), null, TestVersions.CreateDot("Z", 1)).Siblings.Single().Past),
            iter: PropertyIterations.Default);

    [Fact]
    public void Write_response_encodes_the_same_context_for_lazy_and_decoded_sets() =>
        Gen.OneOf(SingleVersionSetGenerator, TestVersions.SiblingSetGenerator.Where(set => !set.IsEmpty)).ForAll(
            set =>
            {
                var written = new ClientResponse.Written(default, new NodeId("B"), Participation.None, set, set.Siblings[0].Dot);
                var text = new ArrayBufferWriter<byte>();
                (written with { Versions = ToLazySet(set) }).EncodeContext(text);
                Assert.Equal(written.Context.Encode(), Encoding.ASCII.GetString(text.WrittenSpan));
            },
            iter: PropertyIterations.Default);

    [Fact]
    public void Put_produces_the_same_bytes_for_lazy_and_decoded_sets() =>
        Gen.Select(SingleVersionSetGenerator, ContentGenerator).ForAll(
            (held, content) =>
            {
                SiblingSet PutOver(SiblingSet set) =>
                    VersionRules.For(VersionMode.Dotted).Put(set, null, content, isTombstone: false, TestVersions.CreateDot("Z", 1), TestVersions.AtSecond(1));
                Assert.Equal(PutOver(held).Encode(), PutOver(ToLazySet(held)).Encode());
                Assert.Equal(DescribeResult(() => PutOver(held)), DescribeResult(() => PutOver(ToLazySet(held))));
            },
            iter: PropertyIterations.Default);

    private static Gen<WriteContent> ContentGenerator => Gen.Select(
        Gen.Byte.Array[0, 20],
        OneOfValues(WriteContent.TextContentType, "", "application/json", new string('t', WriteContent.MaxContentTypeLength)),
        OneOfValues<TimeSpan?>(null, WriteContent.MaxTimeToLive),
        OneOfValues("", "käse", new string('€', 400)),
        (value, type, life, metadata) => new WriteContent(value, type) { TimeToLive = life, Metadata = metadata });

    // Generates versions whose causal past varies in length and may include timestamps or the version's own actor.
    private static Gen<SiblingSet> SingleVersionSetGenerator =>
        Gen.Select(
            TestVersions.SiblingGenerator, TestVersions.SiblingGenerator.Array[0, 30], Gen.Bool,
            (sole, before, hasTimes) =>
        SiblingSet.Of([hasTimes ? sole : sole.WithPast(before.Aggregate(VectorClock.Empty, (past, one) => past.Including(one.Dot)))]));

    private static Gen<T> OneOfValues<T>(params T[] values) => Gen.Int[0, values.Length - 1].Select(index => values[index]);

    private static string DescribeResult(Func<SiblingSet> read)
    {
        try
        {
            var set = read();
            return $"{set.Count} {set.LiveCount} {set.TotalValueBytes} {set.Context}";
        }
        catch (FormatException bad)
        {
            return bad.Message;
        }
    }

    private static void AssertLazyMergeMatches(VersionRules rules, SiblingSet held, SiblingSet next)
    {
        Assert.Equal(rules.Merge(held, next), rules.Merge(ToLazySet(held), next));
        Assert.Equal(rules.Merge(held, next), rules.Merge(ToLazySet(held), ToLazySet(next)));
    }

    private static SiblingSet ToLazySet(SiblingSet set) => SiblingSet.FromTrustedBytes(set.Encode());
}
