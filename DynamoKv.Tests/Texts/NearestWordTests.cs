// The word that was meant.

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
    public void It_is_the_nearest_one(string unknown, string? meant, string known) =>
        Assert.Equal(meant, NearestWord.Find(unknown, known.Split(' ')));

    [Fact]
    public void Without_a_near_one_all_are_named() => Assert.Equal("Expected one of: n, r, w.", NearestWord.Advice("quorum", ["n", "r", "w"]));

    /// <summary>The table of distances grows with the length of both.</summary>
    [Fact]
    public void A_text_of_a_mebibyte_is_near_to_nothing() => Assert.Null(NearestWord.Find(new string('n', 1 << 20), ["n"]));
}
