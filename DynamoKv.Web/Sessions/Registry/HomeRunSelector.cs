using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Sessions.Registry;

/// <summary>
/// Chooses the run for the home page. A local server shows the main run, which the API also uses, until the tab has a
/// run of its own. A shared server gives each visitor a separate run at once, so that faults do not affect other
/// visitors. There is one instance per browser tab. Not thread-safe.
/// </summary>
public sealed class HomeRunSelector(IRunRegistry registry, PageRunTracker runs, HostingMode hostingMode)
{
    /// <summary>The run name in a Lab URL that redirects to the visitor's own run.</summary>
    public const string OwnRunAlias = "own";

    private string? _visitorRunName;
    private string? _createdRunName;

    public bool IsMultiUser => hostingMode.AllowsRemoteClients;

    /// <summary>Why the visitor got the shared run instead of a private one. Null without a fallback.</summary>
    public string? FallbackReason { get; private set; }

    /// <summary>The run that receives the local user's API requests, or null on a shared server.</summary>
    internal IClusterSession? LocalMainRun => IsMultiUser ? null : registry.Main;

    /// <summary>Returns the run to show.</summary>
    /// <param name="runName">The run name in the URL, or null.</param>
    /// <param name="linksToEvent">
    /// True if the URL links to a specific event. Without a run name, such a URL refers to the main run.
    /// </param>
    public IClusterSession SelectRun(string? runName, bool linksToEvent)
    {
        FallbackReason = null;
        if (registry.Main.Mode == SessionMode.Live || runName == RunRegistry.MainName)
        {
            return registry.Main;
        }

        if (runName is not null && runs.Find(runName) is { } requested && !runs.IsOwnedByAnotherVisitor(runName))
        {
            RememberVisitorRun(requested); // Resume the visitor's run after a page reload.
            return requested;
        }

        if (runName is not null && linksToEvent && runs.Find(runName) is { } others)
        {
            return others;
        }

        if (linksToEvent && runName is null)
        {
            return registry.Main;
        }

        return IsMultiUser
            ? Find(_visitorRunName ?? runs.Owner?.HomeRunName) ?? TryCreateVisitorRun() ?? registry.Main
            : Find(_visitorRunName) ?? registry.Main;
    }

    /// <summary>Returns true if other visitors can open the same run. The static site has no other visitors.</summary>
    internal bool IsShared(IRunInfo run) => hostingMode.HasServer && run.Name == RunRegistry.MainName;

    /// <summary>
    /// Opens a new run for the visitor, and closes the one that this class opened before. Returns null, and sets
    /// <see cref="FallbackReason"/>, if the visitor cannot get a new run.
    /// </summary>
    internal IClusterSession? TryReplaceVisitorRun()
    {
        var previous = Find(_createdRunName);
        var run = TryCreateVisitorRun();
        if (run is not null && previous is not null)
        {
            TryClose(previous.Name);
        }

        return run;
    }

    /// <summary>Returns the named simulation, or else the run that was last shown, or else the home run.</summary>
    internal IClusterSession SelectLastShown(string? runName = null)
    {
        if (runName is not null && runs.Find(runName) is { } requested)
        {
            runs.RememberShown(requested);
        }

        var last = registry.Main.Mode != SessionMode.Live && runs.LastShownName is { } name ? runs.Find(name) : null;
        return last ?? SelectRun(null, linksToEvent: false);
    }

    private IClusterSession? Find(string? name) => name is null ? null : runs.Find(name);

    private IClusterSession? TryCreateVisitorRun()
    {
        try
        {
            var run = runs.Open(() => registry.Create(null));
            RememberVisitorRun(run);
            _createdRunName = run.Name;
            return run;
        }
        catch (Exception exception) when (exception is RunLimitException or ScopeMissingException)
        {
            FallbackReason = exception.Message;
            return null;
        }
    }

    private void TryClose(string name)
    {
        try
        {
            runs.Close(name);
        }
        catch (Exception error) when (error is RunReservedException or ScopeMissingException or ArgumentException)
        {
            // A class has taken the run over, or the tab's limit has already closed it.
        }
    }

    private void RememberVisitorRun(IRunInfo run)
    {
        _visitorRunName = run.Name;
        if (runs.Owner is { } owner)
        {
            owner.HomeRunName = run.Name; // Other tabs in the same browser reuse this run.
        }
    }
}
