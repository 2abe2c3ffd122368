using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Links;

/// <summary>
/// Finds, reopens or recreates the run that a link describes. The link may come from another server, the static site,
/// or a run that has since closed. There is one instance per browser tab.
/// </summary>
internal sealed class SharedLinkResolver(IRunRegistry registry, PageRunTracker runs, RunRecipeConverter recipes)
{
    /// <summary>Returns the name of a run that has reached the link's event, recreating the run if necessary.</summary>
    /// <exception cref="InvalidDataException">This version cannot recreate the run.</exception>
    /// <exception cref="RunLimitException">The maximum number of runs is already open.</exception>
    public string Open(RunLink link, ReplayMonitor monitor)
    {
        var file = recipes.ToScenario(link.Recipe);
        var eventNumber = link.Event ?? 0;
        var existing = link.Picture == PictureMode.Embed ? FindIdenticalRun(file, eventNumber)
            : registry.Find(link.Run) is { } open && UnwrapSimulation(open) is { } run
                && MatchesUpToEvent(run, file, eventNumber) ? run
            : null;
        existing ??= TryReopenSameRun(link, file, monitor);
        return (existing ?? runs.Open(() => registry.CreateAtEvent(file, eventNumber, monitor))).Name;
    }

    /// <summary>Returns the stored run with this name, or null if it is open or this user cannot see it.</summary>
    public StoredRun? FindClosedRun(string name)
    {
        try
        {
            return registry.Find(name) is null ? registry.StoredRuns?.Find(name) : null;
        }
        catch (StoreFailedException)
        {
            return null; // An unreadable archive is treated as empty.
        }
    }

    /// <inheritdoc cref="IRunRegistry.Open" path="/exception"/>
    public IClusterSession Reopen(StoredRun stored, ReplayMonitor? monitor) =>
        runs.Open(() => registry.Open(stored.Id, monitor));

    /// <summary>Reopens the run that the link names, unless only the name is the same, as on another server.</summary>
    private SimulationSession? TryReopenSameRun(RunLink link, ScenarioFile file, ReplayMonitor monitor)
    {
        var eventNumber = link.Event ?? 0;
        if (FindClosedRun(link.Run) is not { } stored || stored.Events < eventNumber
            || registry.StoredRuns?.GetScenarioText(stored.Id) is not { } text
            || ScenarioReader.ReadStored(text).File is not { } saved || !Continues(saved, file)
            || (link.Picture == PictureMode.Embed && saved.ManualActions.Length != file.ManualActions.Length))
        {
            return null;
        }

        try
        {
            var run = UnwrapSimulation(Reopen(stored, monitor));
            return run is not null && MatchesUpToEvent(run, file, eventNumber) ? run : null;
        }
        catch (Exception error) when (error is ScopeMissingException or RunReadOnlyException or KeyNotFoundException)
        {
            return null; // The link still has everything that a copy needs.
        }
    }

    /// <summary>
    /// Finds a run with exactly the linked actions, so that the readers of a course page share one run instead of
    /// exhausting the server's limit. Skips the main run and class runs, because other users act on those.
    /// </summary>
    private SimulationSession? FindIdenticalRun(ScenarioFile file, long eventNumber) => registry.All
        .Select(AuthorizedRun.Unwrap).OfType<SimulationSession>()
        .FirstOrDefault(run => run.Name != RunRegistry.MainName
            && run.GetScenarioWithInterventions().ManualActions.Length == file.ManualActions.Length
            && MatchesUpToEvent(run, file, eventNumber));

    /// <summary>Returns the underlying simulation, even if a classroom has reserved the run.</summary>
    private static SimulationSession? UnwrapSimulation(IClusterSession open) => AuthorizedRun.Unwrap(open) switch
    {
        ReservedRun reserved => reserved.Inner as SimulationSession,
        var run => run as SimulationSession,
    };

    /// <summary>Returns true if an open run has the same history as the linked run up to the given event.</summary>
    private static bool MatchesUpToEvent(SimulationSession run, ScenarioFile file, long eventNumber)
    {
        var current = run.GetScenarioWithInterventions();
        if (!Continues(current, file) || run.Current.Playback.LastEvent < eventNumber)
        {
            return false;
        }

        return current.ManualActions.Length == file.ManualActions.Length || eventNumber == 0 || run.ReadLog(eventNumber, 1)[0].At < current.ManualActions[file.ManualActions.Length].At;
    }

    /// <summary>Returns true if a scenario has the linked setup and begins with the linked actions.</summary>
    private static bool Continues(ScenarioFile current, ScenarioFile linked) =>
        RunRecipeConverter.HaveSameSetup(current, linked) && linked.ManualActions.Length <= current.ManualActions.Length
        && linked.ManualActions.Zip(current.ManualActions).All(pair => FormatAction(pair.First)
            == FormatAction(pair.First.AfterStep is null ? pair.Second with { AfterStep = null } : pair.Second));

    // A scheduled action has no simulation step number until it is applied.
    private static string FormatAction(ManualAction action) => action.ToScenarioLine();
}
