// Tests formatting and parsing of dots, which uniquely identify writes.
using CsCheck;

namespace DynamoKv.Tests.Versioning;

public sealed class DotTests
{
    [Fact]
    public void Dot_round_trips_through_its_string_form() =>
        Gen.Select(TestVersions.ActorGenerator, Gen.Long[1, long.MaxValue], (actor, counter) => new Dot(actor, counter))
            .ForAll(dot => Dot.TryParse(dot.ToString(), out var read) && read == dot);

    [Theory]
    [InlineData("")]
    [InlineData("A")]
    [InlineData("A/1")]
    [InlineData("A/1:0")]
    [InlineData("A/-1:1")]
    [InlineData("A/1:1 ")]
    [InlineData("A/1:1:1")]
    [InlineData("a b/1:1")]
    public void TryParse_rejects_malformed_dots(string text) => Assert.False(Dot.TryParse(text, out _));
}
