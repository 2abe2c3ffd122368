// Tests the spelling suggestions that are offered for unknown keywords.

namespace DynamoKv.Tests.Texts;

public sealed class NearestWordTests
{
    [Theory]
    [InlineData("N", "n", "n r w")]
    [InlineData("R", "r", "n r w")]
    [InlineData("W", "w", "n r w")]
    [InlineData("q", null, "n r w")]
    [InlineData("rr", "r", "n r w")]
    [InlineData("KEY", "key", "hey key kez")]
    [InlineData("mod", "mode", "mop mode")]
    [InlineData("form", "from", "for from fork")]
    [InlineData("aync", "async", "async sync off")]
    [InlineData("partiton", "partition", "cut link partition pause")]
    [InlineData("crossing", null, "cut link partition pause")]
    public void Find_returns_the_closest_known_word_or_null_if_none_is_close(string unknown, string? expected, string known) =>
        Assert.Equal(expected, NearestWord.Find(unknown, known.Split(' ')));

    [Fact]
    public void Suggestion_lists_all_options_when_no_word_is_close() => Assert.Equal("Expected one of: n, r, w.", NearestWord.Advice("quorum", ["n", "r", "w"]));

    /// <summary>Computing the edit distance takes memory proportional to the product of the two lengths.</summary>
    [Fact]
    public void Find_returns_null_for_a_1_MiB_input() => Assert.Null(NearestWord.Find(new string('n', 1 << 20), ["n"]));
}
