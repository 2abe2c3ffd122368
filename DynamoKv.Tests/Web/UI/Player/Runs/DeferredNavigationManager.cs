using Microsoft.AspNetCore.Components;

namespace DynamoKv.Tests.UI.Player.Runs;

/// <summary>A fake navigation manager that defers each navigation until the test completes it.</summary>
internal sealed class DeferredNavigationManager : NavigationManager
{
    public DeferredNavigationManager(string address) => Initialize("http://localhost/", address);

    /// <summary>Whether navigations are deferred. If false, they complete at once and are not recorded.</summary>
    public bool IsDeferring { get; set; } = true;

    public List<string> RequestedUrls { get; } = [];

    public void CompleteNavigation(string address, bool isLink = false)
    {
        Uri = ToAbsoluteUri(address).AbsoluteUri;
        NotifyLocationChanged(isLink);
    }

    protected override void NavigateToCore(string uri, NavigationOptions options)
    {
        if (IsDeferring)
        {
            RequestedUrls.Add(uri);
        }
        else
        {
            CompleteNavigation(uri);
        }
    }
}
