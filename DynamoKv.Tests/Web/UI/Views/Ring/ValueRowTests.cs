using DynamoKv.Web.UI.Shared.Drawings;

namespace DynamoKv.Tests.UI.Views.Ring;

/// <summary>Checks how a row of values is shortened.</summary>
public sealed class ValueRowTests
{
    [Theory]
    [InlineData(200, "milk, tea", "milk, jam")]
    [InlineData(115, "…tea", "…jam")]
    public void Values_that_start_alike_stay_distinct(double width, string first, string second)
    {
        var drawing = new Drawing();

        drawing.Values(default, width, ("milk, tea", ""), ("milk, jam", ""));

        Assert.Equal([first, second], drawing.Children.Select(label => label.Children[^1].Content));
    }
}
