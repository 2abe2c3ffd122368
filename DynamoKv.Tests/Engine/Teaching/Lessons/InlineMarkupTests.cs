using DynamoKv.Engine.Lessons;

namespace DynamoKv.Tests.Lessons;

/// <summary>Tests which asterisks in a lesson's text mark emphasis.</summary>
public sealed class InlineMarkupTests
{
    [Theory]
    [InlineData("2*3*64")]
    [InlineData("3*150 tokens and 2*64 keys")]
    [InlineData("N * R and R * W")]
    [InlineData("a *b * c")]
    public void An_asterisk_between_spaces_letters_or_digits_is_text(string text)
    {
        Assert.Equal(text, InlineMarkup.ToHtml(text));
        Assert.Equal(text, InlineMarkup.ToPlainText(text));
    }

    [Theory]
    [InlineData("A *hint*, or (*two words*)", "A <em>hint</em>, or (<em>two words</em>)")]
    [InlineData("*2*64 keys* in `a*`", "<em>2*64 keys</em> in <code>a*</code>")]
    public void Other_asterisks_mark_emphasis(string text, string html) => Assert.Equal(html, InlineMarkup.ToHtml(text));
}
