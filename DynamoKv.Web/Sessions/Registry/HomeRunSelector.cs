using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Sessions.Registry;

/// <summary>
/// Chooses the run for the home page. A local server shows the main run, which the API also uses. A shared server gives
/// each visitor a separate run, so that faults do not affect other visitors. There is one instance per browser tab. Not
/// thread-safe.
/// </summary>
public sealed class HomeRunSelector(IRunRegistry registry, PageRunTracker runs, HostingMode hostingMode)
{
    /// <summary>The run name in a Lab URL that redirects to the visitor's own run.</summary>
    public const string OwnRunAlias = "own";

    private string? _visitorRunName;

    public bool IsMultiUser => hostingMode.AllowsRemoteClients;

    /// <summary>Why the visitor got the shared run instead of a private one. Null without a fallback.</summary>
    public string? FallbackReason { get; private set; }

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

        if (!hostingMode.AllowsRemoteClients || (linksToEvent && runName is null))
        {
            return registry.Main;
        }

        return ((_visitorRunName ?? runs.Owner?.HomeRunName) is { } own ? runs.Find(own) : null) ?? CreateVisitorRun();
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

    private IClusterSession CreateVisitorRun()
    {
        try
        {
            var run = runs.Open(() => registry.Create(null));
            RememberVisitorRun(run);
            return run;
        }
        catch (Exception exception) when (exception is RunLimitException or ScopeMissingException)
        {
            FallbackReason = exception.Message;
            return registry.Main;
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
