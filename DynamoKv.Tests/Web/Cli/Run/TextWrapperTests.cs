using DynamoKv.Web.Cli.Run;

namespace DynamoKv.Tests.Cli.Run;

/// <summary>Tests how text is wrapped for a terminal.</summary>
public sealed class TextWrapperTests
{
    [Theory]
    [InlineData("a    b  cd\n\n", "a    b  cd\n\n")]
    [InlineData("one two 33 four", "one two 33\nfour")]
    [InlineData("  one two three", "  one two\n  three")]
    [InlineData("see results/runs/first now", "see\nresults/runs/first\nnow")]
    public void Only_long_lines_change_and_words_stay_whole(string text, string expected) =>
        Assert.Equal(expected, TextWrapper.Wrap(text, 10));
}
