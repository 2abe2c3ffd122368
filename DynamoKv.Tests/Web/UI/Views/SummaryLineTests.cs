using Bunit;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Tests.UI.Views;

/// <summary>Checks how a summary is divided, so that a heading can drop whole sentences.</summary>
public sealed class SummaryLineTests : ViewTestBase
{
    [Theory]
    [InlineData("The read took 1.5 ms. B is down. C has a stale value.", "The read took 1.5 ms.", 3)]
    [InlineData("D and B: 1 key differs", "D and B: 1 key differs", 1)]
    public void The_sentences_add_up_to_the_whole_summary(string text, string first, int count)
    {
        var line = BunitContext.Render<SummaryLine>(with => with.Add(it => it.Text, text)).Find("p");

        Assert.Equal((text, first, count), (line.TextContent, line.Children[0].TextContent, line.Children.Length));
    }
}
