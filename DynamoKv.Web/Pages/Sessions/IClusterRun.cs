using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Web.Sessions;

/// <summary>A run as a whole: what it is called, what may be done to it, and whether it is kept. Thread-safe.</summary>
public interface IClusterRun
{
    /// <summary>"main", or the id of a run of one's own.</summary>
    string Name { get; }

    SessionMode Mode { get; }

    /// <summary>What the run is called in words, and its seed.</summary>
    string Title { get; }

    ulong? Seed { get; }

    /// <summary>The scenario that is run; null: there is none (a live cluster).</summary>
    ScenarioFile? Scenario => null;

    /// <summary>
    /// When the scenario is over, in virtual time: then the run stands still and is judged; null: never.
    /// </summary>
    Instant? End => null;

    /// <summary>Whether another visitor has opened it: what is done here is done in a run of one's own.</summary>
    bool IsOthers => false;

    /// <summary>What can't be done here, and why.</summary>
    SessionLimits Limits { get; }

    /// <summary>Null where the world can't be controlled, or not by whoever has this session.</summary>
    IRunControls? Controls { get; }

    /// <summary>A run of one's own that shares the past up to an event: to look is enough for it.</summary>
    /// <exception cref="RunLimitException">When the server holds its most runs already.</exception>
    /// <exception cref="NotSimulatedException">When this is no simulation that can be forked.</exception>
    /// <exception cref="RunReservedException">When somebody holds the run for himself, and allows no forks now.</exception>
    /// <exception cref="OperationCanceledException">When it was ended.</exception>
    /// <param name="eventNumber">The event.</param>
    /// <param name="watch">Who is told how far it is, and may end it; null: nobody. The past is simulated again, beside this run.</param>
    Task<IClusterSession> ForkAsync(long eventNumber, OpeningWatch? watch = null) =>
        (Controls ?? throw new NotSimulatedException(Limits.Runs ?? "This run cannot be forked.")).ForkAsync(eventNumber, watch);

    /// <summary>
    /// Somebody has it open without letting it move: while at least one is held, it is not closed for want of viewers.
    /// Dispose to let go.
    /// </summary>
    IDisposable KeepOpen() => new RunHold(() => { });

    /// <summary>
    /// The scenario that reproduces this run event for event up to now, to be edited and run again; null: there is
    /// none.
    /// </summary>
    ScenarioFile? SaveAsScenario() => null;

    /// <summary>Whether the run is kept in the archive.</summary>
    ArchiveStatus Keeping => new(null, null);

    /// <summary>Why this run began in place of the one before, in a sentence for people; null: it did not.</summary>
    string? BegunBecause => null;

    /// <summary>
    /// What somebody put into this simulation as a scenario would have it, and what is not over.
    /// </summary>
    ImmutableArray<FaultInCourse> FaultsInCourse => [];
}
