namespace DynamoKv.Tests.Texts;

/// <summary>Tests that text in a Markdown report cannot become markup.</summary>
public sealed class MarkdownTextTests
{
    [Theory]
    [InlineData("<script>2*3*64</script>", @"\<script\>2\*3\*64\</script\>")]
    [InlineData("[a](b) | `c` &amp; \\", @"\[a\](b) \| \`c\` \&amp; \\")]
    [InlineData("one\r\n# two", @"one \# two")]
    [InlineData("_last_write_wins_", @"\_last_write_wins\_")]
    public void Markup_is_escaped(string text, string expected) => Assert.Equal(expected, MarkdownText.Escape(text));
}
