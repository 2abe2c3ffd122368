using DynamoKv.Web.Cli.Admin;

namespace DynamoKv.Tests.Cli;

/// <summary>Tests how a table fits a width.</summary>
public sealed class TextTableTests
{
    [Theory]
    [InlineData(null, "Key  One  Two\na    1 s  2 s\n")]
    [InlineData(13, "Key  One  Two\na    1 s  2 s\n")]
    [InlineData(12, "Key  One\na    1 s\n\nKey  Two\na    2 s\n")]
    [InlineData(1, "Key  One\na    1 s\n\nKey  Two\na    2 s\n")]
    public void Columns_that_do_not_fit_continue_below_with_their_key(int? maxWidth, string expected)
    {
        var table = new TextTable("Key", "One", "Two");
        table.Add("a", "1 s", "2 s");
        using var text = new StringWriter { NewLine = "\n" };

        table.Write(text, maxWidth);

        Assert.Equal(expected, text.ToString());
    }
}
