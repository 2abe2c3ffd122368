using Bunit;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Views.Catalog;

namespace DynamoKv.Tests.UI.Lab;

/// <summary>Tests that menus and tabs name a view as its heading does.</summary>
public sealed class ViewHeadingTests : LabTestBase
{
    [Theory]
    [InlineData("lab-views")]
    [SlowData("lab-share")]
    public void With_last_write_wins_a_menu_offers_timestamps(string menu)
    {
        Open($"/lab/{CreateRun().Name}?v=versions");
        Page.OpenMenu(menu);

        Assert.Contains(ViewText.Timestamps, Page.Find($"#{menu}").TextContent, StringComparison.Ordinal);
        Assert.DoesNotContain(ViewText.Versions, Page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public void With_last_write_wins_the_tabs_offer_timestamps()
    {
        var tabs = BunitContext.Render<ViewSelectorBar>(with => with.Add(it => it.Session, CreateRun()));

        Assert.Contains(ViewText.Timestamps, tabs.Markup, StringComparison.Ordinal);
        Assert.DoesNotContain(ViewText.Versions, tabs.Markup, StringComparison.Ordinal);
    }

    private IClusterSession CreateRun() => Harness.Runs.Create(
        ScenarioReader.Require("dynamokv: 1\nname: lww\ncluster: { versions: { mode: last_write_wins } }"),
        seed: null);
}
