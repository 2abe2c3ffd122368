namespace DynamoKv.Web.UI.Player.Runs;

/// <summary>Keeps the browser's URL in sync with the displayed run, so that the URL can be shared.</summary>
internal sealed class PageUrl(
    DisplayedRun run, NavigationManager navigation, BrowserUrlSync addressBar, Func<long?, string> buildUrl)
{
    /// <summary>
    /// True if the browser has navigated away. With a slow browser, this page stays alive briefly, and changing the URL
    /// during that time would bring the user back.
    /// </summary>
    public bool HasLeftPage =>
        !string.Equals(GetPath(buildUrl(null)), GetPath(navigation.Uri), StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether this page set the current URL. If so, the page's own state may be newer than the URL.</summary>
    public bool IsSelfNavigation => addressBar.IsOwnUpdate;

    /// <summary>Parses the <c>e</c> query parameter. Returns null if it is missing or not a number.</summary>
    public static long? ParseEvent(string? text) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;

    public static string GetLabUrl(IClusterRun run) => TextTemplate.Format("lab/{0}", Uri.EscapeDataString(run.Name));

    public string GetEventUrl(long eventNumber) => buildUrl(eventNumber);

    public void NavigateTo(string address, bool replace = false) => navigation.NavigateTo(address, replace: replace);

    /// <summary>
    /// Refreshes the run and updates the URL, which includes the event number while paused. Skips an unchanged URL,
    /// because rewriting it could override a link that the user just followed.
    /// </summary>
    public void Sync()
    {
        run.Refresh();
        var address = buildUrl(run.State.IsPlaying ? null : run.State.Cursor);
        if (!HasLeftPage && navigation.ToAbsoluteUri(address).AbsoluteUri != addressBar.LatestUrl)
        {
            addressBar.ReplaceUrl(address);
        }
    }

    private string GetPath(string address) =>
        Uri.UnescapeDataString(navigation.ToAbsoluteUri(address).AbsolutePath).TrimEnd('/');
}
