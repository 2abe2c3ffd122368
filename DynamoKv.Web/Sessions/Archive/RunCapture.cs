// The types that pass a run's state to the archive.
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Sessions.Archive;

/// <summary>An immutable copy of a run's state, ready to be archived.</summary>
/// <param name="Scenario">The scenario, including all user interventions.</param>
internal sealed record RunCapture(StoredRun Run, ScenarioFile Scenario, IReadOnlyList<LogEntry> UnsavedEvents);

/// <summary>A run that can be saved to the archive. Implementations must be thread-safe.</summary>
internal interface IArchivableRun
{
    /// <summary>Captures the run's state. Returns null if nothing has changed since the last save.</summary>
    /// <param name="isFinal">True if the run is closing, so its verdicts and metrics should be computed.</param>
    RunCapture? Capture(bool isFinal);

    void OnSaved(StoredRun stored);

    /// <summary>Called with the reason when a save fails. The run continues.</summary>
    void OnSaveFailed(string reason);
}

/// <summary>The user interventions in a run since the last journal write.</summary>
/// <param name="RequiresFullRewrite">True if the whole scenario must be rewritten instead of appended to.</param>
/// <param name="FirstActionNumber">The 1-based number of the first new action among all interventions.</param>
/// <param name="Actions">The new actions, each formatted as a scenario line.</param>
internal sealed record RunJournalUpdate(StoredRun Run, bool RequiresFullRewrite, Func<ScenarioFile> Scenario, int FirstActionNumber, IReadOnlyList<string> Actions);
