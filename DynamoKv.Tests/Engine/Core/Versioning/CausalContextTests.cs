// Tests the encoding of the opaque causal context that clients receive.
using System.Buffers.Text;
using CsCheck;

namespace DynamoKv.Tests.Versioning;

public sealed class CausalContextTests
{
    private const string MalformedMessage = "malformed";

    private static readonly Gen<CausalContext> ContextGenerator =
        Gen.Select(TestVersions.ClockGenerator, TestVersions.ActorGenerator, Gen.Bool, (clock, actor, isKnown) =>
            new CausalContext(clock, isKnown ? actor.Node : null));

    [Fact]
    public void Context_round_trips_through_its_text_encoding() =>
        ContextGenerator.ForAll(
            context =>
            {
                Assert.True(CausalContext.TryDecode(context.Encode(), out var decoded, out var error), error);
                Assert.Equal(context, decoded);
            },
            iter: PropertyIterations.Default);

    [Fact]
    public void Encoded_context_is_safe_for_headers_and_urls() =>
        ContextGenerator.ForAll(
            context => Assert.Matches("^[A-Za-z0-9_-]+$", context.Encode()),
            iter: PropertyIterations.Expensive);

    [Fact]
    public void Mutated_context_is_accepted_only_if_it_is_canonical() =>
        ByteMutationGenerator.Create(ContextGenerator.Select(context => Base64Url.DecodeFromChars(context.Encode()))).ForAll(
            bytes => AssertCanonicalOrRejected(Base64Url.EncodeToString(bytes)),
            iter: PropertyIterations.Fuzz);

    [Fact]
    public void TryDecode_does_not_throw_for_random_text() => Gen.String[0, 60].ForAll(AssertCanonicalOrRejected, iter: PropertyIterations.Fuzz);

    [Fact]
    public void Largest_valid_context_fits_within_the_length_limit()
    {
        var longest = new NodeId(new string('z', NodeId.MaxLength));
        var entries = Enumerable.Range(0, CausalContext.MaxEntries)
            .Select(i => new VersionActor(longest, long.MaxValue - i))
            .Select(actor => new ClockEntry(actor, long.MaxValue, new Instant(long.MinValue)));

        var text = new CausalContext(VectorClock.Of(entries), longest).Encode();

        Assert.InRange(text.Length, CausalContext.MaxTextLength - 1024, CausalContext.MaxTextLength);
        Assert.True(CausalContext.TryDecode(text, out _, out _));
    }

    [Fact]
    public void Encode_throws_for_a_context_with_too_many_entries()
    {
        var entries = Enumerable.Range(0, CausalContext.MaxEntries + 1)
            .Select(i => new ClockEntry(TestVersions.CreateActor("A", i), 1));
        var context = new CausalContext(VectorClock.Of(entries), FastestReplica: null);

        Assert.Throws<InvalidOperationException>(context.Encode);
    }

    [Fact]
    public void TryDecode_rejects_a_context_with_too_many_entries()
    {
        var writer = new CanonicalWriter(new byte[CausalContext.MaxTextLength]);
        writer.WriteByte(1);
        writer.WriteShortAscii("");
        writer.WriteClock(VectorClock.Of(
            Enumerable.Range(0, CausalContext.MaxEntries + 1).Select(i => new ClockEntry(TestVersions.CreateActor("A", i), 1))));

        AssertRejected(Base64Url.EncodeToString(writer.WrittenSpan), MalformedMessage);
    }

    [Fact]
    public void Oversized_context_is_rejected_before_decoding() =>
        AssertRejected(
            new string('A', CausalContext.MaxTextLength + 1),
            $"longer than {CausalContext.MaxTextLength:N0} characters");

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    public void Rejects_a_null_or_empty_context_string(string? text) =>
        AssertRejected(text, "empty");

    [Theory]
    [InlineData("AQAA=")]
    [InlineData(" AQAA")]
    [InlineData("AQ+/")]
    [InlineData("AgAA")]
    [InlineData("käse")]
    public void Rejects_non_canonical_base64_and_unknown_format_versions(string text) => AssertRejected(text, MalformedMessage);

    [Fact]
    public void Empty_context_has_a_stable_encoding() =>
        Assert.Equal("AQAA", new CausalContext(VectorClock.Empty, FastestReplica: null).Encode());

    private static void AssertRejected(string? text, string expected)
    {
        Assert.False(CausalContext.TryDecode(text, out var context, out var error));
        Assert.Null(context);
        Assert.Contains(expected, error, StringComparison.Ordinal);
        Assert.Contains("Read the key again", error, StringComparison.Ordinal);
    }

    private static void AssertCanonicalOrRejected(string text)
    {
        if (CausalContext.TryDecode(text, out var context, out var error))
        {
            Assert.Equal(text, context.Encode());
        }
        else
        {
            Assert.StartsWith("The context is ", error, StringComparison.Ordinal);
        }
    }
}
