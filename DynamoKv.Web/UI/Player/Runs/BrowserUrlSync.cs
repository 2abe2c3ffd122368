using Microsoft.AspNetCore.Components.Routing;

namespace DynamoKv.Web.UI.Player.Runs;

/// <summary>
/// Keeps the browser URL in sync with the page state. URL updates are asynchronous, so an update can override a link
/// that the user just followed. This class then navigates to that link again.
/// </summary>
public sealed class BrowserUrlSync : IDisposable
{
    private readonly NavigationManager _navigation;
    private readonly List<string> _pendingUrls = [];
    private string? _lastAppliedUrl;
    private string? _updatedPagePath;
    private string? _userTargetUrl;

    public BrowserUrlSync(NavigationManager navigation)
    {
        _navigation = navigation;
        _navigation.LocationChanged += HandleLocationChanged;
    }

    /// <summary>The URL that the browser will show after all pending updates are applied.</summary>
    public string LatestUrl => _pendingUrls is [.., var last] ? last : _navigation.Uri;

    /// <summary>Replaces the current history entry with another URL for the same page.</summary>
    public void ReplaceUrl(string url)
    {
        (_updatedPagePath, _userTargetUrl) = (GetPagePath(url), null);
        _pendingUrls.Add(_navigation.ToAbsoluteUri(url).AbsoluteUri);
        _navigation.NavigateTo(url, replace: true);
    }

    /// <summary>True if this class set the current URL, so the page state may be newer than the URL.</summary>
    public bool IsOwnUpdate => _navigation.Uri == _lastAppliedUrl || _pendingUrls.Contains(_navigation.Uri);

    /// <inheritdoc/>
    public void Dispose() => _navigation.LocationChanged -= HandleLocationChanged;

    private void HandleLocationChanged(object? sender, LocationChangedEventArgs args)
    {
        var index = args.IsNavigationIntercepted ? -1 : _pendingUrls.IndexOf(args.Location);
        _lastAppliedUrl = index < 0 ? null : args.Location;
        _pendingUrls.RemoveRange(0, index + 1);
        if (_updatedPagePath is null)
        {
            return;
        }

        if (args.IsNavigationIntercepted || GetPagePath(args.Location) != _updatedPagePath)
        {
            _userTargetUrl = args.Location; // The user followed a link or pressed Back.
            return;
        }

        var userTargetUrl = _userTargetUrl;
        (_updatedPagePath, _userTargetUrl) = (null, null);
        if (userTargetUrl is not null)
        {
            _navigation.NavigateTo(userTargetUrl, replace: true);
        }
    }

    private string GetPagePath(string url) => _navigation.ToAbsoluteUri(url).AbsolutePath;
}
