using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Links;

/// <summary>
/// Finds or recreates the run that a shared link describes. The link may come from another server, the static site, or
/// a run that has since closed. There is one instance per browser tab.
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
        return (existing ?? runs.Open(() => registry.CreateAtEvent(file, eventNumber, monitor))).Name;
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
        var isSame = RunRecipeConverter.HaveSameSetup(current, file) && file.ManualActions.Length <= current.ManualActions.Length
            && file.ManualActions.Zip(current.ManualActions).All(pair => FormatAction(pair.First) == FormatAction(pair.First.AfterStep is null ? pair.Second with { AfterStep = null } : pair.Second));
        if (!isSame || run.Current.Playback.LastEvent < eventNumber)
        {
            return false;
        }

        return current.ManualActions.Length == file.ManualActions.Length || eventNumber == 0 || run.ReadLog(eventNumber, 1)[0].At < current.ManualActions[file.ManualActions.Length].At;
    }

    // A scheduled action has no simulation step number until it is applied.
    private static string FormatAction(ManualAction action) => action.ToScenarioLine();
}
