// Tests that a delayed URL update does not undo a more recent navigation by the user.
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Tests.UI.Player.Runs;

public sealed class BrowserUrlSyncTests : IDisposable
{
    private readonly DeferredNavigationManager _navigation = new("http://localhost/lab/main");
    private readonly BrowserUrlSync _urlSync;

    public BrowserUrlSyncTests() => _urlSync = new BrowserUrlSync(_navigation);

    public void Dispose() => _urlSync.Dispose();

    [Fact]
    public void A_url_update_that_arrives_in_order_causes_no_further_navigation()
    {
        _urlSync.ReplaceUrl("/lab/main?e=7");
        _navigation.CompleteNavigation("/lab/main?e=7");
        _navigation.CompleteNavigation("/lessons", isLink: true);

        Assert.Equal(["/lab/main?e=7"], _navigation.RequestedUrls);
    }

    [Fact]
    public void Following_a_link_overrides_a_pending_url_update()
    {
        _urlSync.ReplaceUrl("/lab/main?e=7");
        _urlSync.ReplaceUrl("/lab/main?e=8");
        _navigation.CompleteNavigation("/lessons", isLink: true);
        Assert.Equal(2, _navigation.RequestedUrls.Count);

        _navigation.CompleteNavigation("/lab/main?e=7");
        _navigation.CompleteNavigation("/lab/main?e=8");
        _navigation.CompleteNavigation("/lessons");

        Assert.Equal(["/lab/main?e=7", "/lab/main?e=8", "http://localhost/lessons"], _navigation.RequestedUrls);
    }

    [Fact]
    public void Navigating_within_the_page_overrides_a_pending_url_update()
    {
        _urlSync.ReplaceUrl("/lab/main?e=7");
        _navigation.CompleteNavigation("/lab/main?e=3", isLink: true);
        _navigation.CompleteNavigation("/lab/main?e=7");
        Assert.Equal("http://localhost/lab/main?e=3", _navigation.RequestedUrls[^1]);

        _navigation.CompleteNavigation("/lab/main?e=3");
        _urlSync.ReplaceUrl("/lab/main?e=4");
        _navigation.CompleteNavigation("/"); // Simulates the browser's Back button.
        _navigation.CompleteNavigation("/lab/main?e=4");
        Assert.Equal("http://localhost/", _navigation.RequestedUrls[^1]);
    }

    [Fact]
    public void Programmatic_url_updates_are_distinguished_from_user_navigation()
    {
        Assert.False(_urlSync.IsOwnUpdate); // The initial URL does not count as a programmatic update.
        _urlSync.ReplaceUrl("/lab/main?v=ring");
        _urlSync.ReplaceUrl("/lab/main?v=flow");
        _navigation.CompleteNavigation("/lab/main?v=ring");
        Assert.True(_urlSync.IsOwnUpdate);
        _navigation.CompleteNavigation("/lab/main?v=flow");
        Assert.True(_urlSync.IsOwnUpdate);

        _navigation.CompleteNavigation("/lab/main?v=log", isLink: true);
        Assert.False(_urlSync.IsOwnUpdate);
        _navigation.CompleteNavigation("/lab/main?v=flow"); // Simulates the browser's Back button.
        Assert.False(_urlSync.IsOwnUpdate);
    }
}
