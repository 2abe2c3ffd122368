using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>The results of a run: assertion verdicts, metrics and fault periods. Thread-safe.</summary>
public interface IRunVerdicts
{
    /// <summary>
    /// The verdicts for the scenario's assertions, in order. Empty until the run ends. For a long run, the list stays
    /// empty until <see cref="CheckAssertions"/> is called.
    /// </summary>
    ImmutableArray<AssertionVerdict> Verdicts => [];

    /// <summary>The run's metrics as of the last check, or null if the run has not been checked.</summary>
    RunMetrics? Metrics => null;

    /// <summary>Planned and manual faults, ordered by start time. An active fault's window ends now.</summary>
    ImmutableArray<FaultWindow> FaultWindows => [];

    /// <summary>
    /// Checks the scenario's assertions against the events so far. Scans the log about once, unless the run has not
    /// advanced since the last check.
    /// </summary>
    ImmutableArray<AssertionVerdict> CheckAssertions() => [];

    /// <summary>Like <see cref="CheckAssertions"/>, but works incrementally and does not block the caller.</summary>
    /// <param name="progress">Receives the completed fraction, from 0 to 1, during a long check.</param>
    Task<ImmutableArray<AssertionVerdict>> CheckAssertionsAsync(IProgress<double>? progress, CancellationToken cancellation) =>
        Task.FromResult(CheckAssertions());

    /// <summary>Like <see cref="CheckAssertions"/>, but returns the full outcome, or null if nothing is checked.</summary>
    RunOutcome? EvaluateOutcome() => null;
}
