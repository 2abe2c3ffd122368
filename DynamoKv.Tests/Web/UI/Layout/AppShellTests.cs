// Tests the app shell: the loading screen, reconnect dialog, main layout and not-found page.
using Bunit;
using DynamoKv.Web.UI.Layout;

namespace DynamoKv.Tests.UI.Layout;

public sealed class AppShellTests : ComponentTestBase
{
    [Fact]
    public void The_loading_screen_says_that_the_cluster_is_starting() =>
        Assert.Contains("Starting the cluster", BunitContext.Render<StartupPlaceholder>().Markup, StringComparison.Ordinal);

    [Fact]
    public void The_reconnect_dialog_has_the_id_that_blazor_expects() =>
        Assert.NotNull(BunitContext.Render<ReconnectDialog>().Find("#components-reconnect-modal"));

    [Fact]
    public void The_layout_has_a_skip_link_and_a_main_region()
    {
        var layout = BunitContext.Render<MainLayout>();
        layout.WaitForElement("main#content");
        Assert.EndsWith("#content", layout.Find(".skip-link").GetAttribute("href"), StringComparison.Ordinal);
    }

    [Fact]
    public void The_not_found_page_links_to_the_home_page() =>
        Assert.Equal("./", BunitContext.Render<NotFound>().Find("a.mud-button-root").GetAttribute("href"));
}
