using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>Runs a scenario incrementally, so that the caller can report progress or cancel. Not thread-safe.</summary>
public sealed class ScenarioRunner : IDisposable
{
    /// <summary>The maximum number of log events in a headless run.</summary>
    public const int MaxLogEntries = 5_000_000;

    private readonly ScenarioFile _file;
    private readonly AssertionMonitor _monitor;

    /// <summary>Creates a run. Nothing executes until the first call to <see cref="Advance"/>.</summary>
    /// <param name="file">A single scenario, not a parameter sweep.</param>
    /// <param name="stores">The node storage. The run takes ownership.</param>
    /// <param name="options">The recording limits. Null allows <see cref="MaxLogEntries"/> events.</param>
    public ScenarioRunner(ScenarioFile file, ulong seed, IStoreFactory stores, RunOptions? options = null)
        : this(file, CreateRun(file, seed, stores, options ?? new RunOptions { MaxLogEntries = MaxLogEntries }))
    {
    }

    /// <summary>Takes ownership of a run created by <see cref="CreateRun"/>, or of a fork of such a run.</summary>
    /// <exception cref="ArgumentException">The run was not monitored from the start.</exception>
    public ScenarioRunner(ScenarioFile file, SimulationRun run)
    {
        ArgumentNullException.ThrowIfNull(file);
        ArgumentNullException.ThrowIfNull(run);
        _file = file;
        Run = run;
        _monitor = run.Watch as AssertionMonitor ?? throw new ArgumentException(
            "The run was not monitored from the start. Create it with ScenarioRunner.CreateRun.", nameof(run));
        End = Instant.After(GetDuration(file));
    }

    /// <summary>Creates a run with a monitor that records the state needed to check the assertions.</summary>
    /// <param name="file">A single scenario, not a parameter sweep.</param>
    /// <param name="stores">The node storage. The run takes ownership.</param>
    public static SimulationRun CreateRun(ScenarioFile file, ulong seed, IStoreFactory stores, RunOptions options)
    {
        ArgumentNullException.ThrowIfNull(file);
        return new SimulationRun(file.ToScenario(seed), stores, WithAssertionMonitor(file, options));
    }

    /// <summary>Returns the options with a monitor that records the state needed to check the assertions.</summary>
    public static RunOptions WithAssertionMonitor(ScenarioFile file, RunOptions options) =>
        options with { Watch = run => new AssertionMonitor(file, new ObservedSimulation(run)) };

    public ScenarioFile File => _file;

    public SimulationRun Run { get; }

    public Instant End { get; }

    public bool IsFinished => Run.Now >= End || Run.StopReason is not null;

    /// <summary>Advances simulated time by the given duration, stopping at the end of the run.</summary>
    public void Advance(TimeSpan duration)
    {
        var until = Run.Now + duration < End ? Run.Now + duration : End;
        Run.RunUntil(until);
    }

    /// <summary>Checks the assertions against the run so far, whether or not the run has finished.</summary>
    public RunOutcome Evaluate()
    {
        var outcome = BeginEvaluation().RunToEnd();
        _ = outcome.Hash; // Compute the hash now so that the outcome does not keep the log in memory.
        return outcome;
    }

    /// <summary>Snapshots the run so that another thread can check the assertions while the run continues.</summary>
    public RunEvaluation BeginEvaluation() => BeginEvaluation(reader: null);

    internal RunEvaluation BeginEvaluation(RunLogReader? reader) =>
        new(_file, RunSnapshot.Capture(Run), _monitor.TakeSnapshot(), End, reader);

    /// <summary>Creates an in-memory run that tracks convergence even if no assertion needs it.</summary>
    internal static ScenarioRunner CreateMeasured(ScenarioFile file, ulong seed)
    {
        var options = new RunOptions
        {
            MaxLogEntries = MaxLogEntries,
            CountsTraffic = true,
            SkipsRowEncoding = true,
            Watch = run => new AssertionMonitor(file, new ObservedSimulation(run), measuresConvergence: true),
        };

        // The in-memory store produces the same events as SQLite.
        var measured = new SimulationRun(file.ToScenario(seed), new MemoryStoreFactory(), options);
        measured.Entries.CacheRecentEntries();
        return new ScenarioRunner(file, measured);
    }

    internal RunEvidence GatherEvidence() => BeginEvaluation().CollectEvidence();

    public static RunOutcome RunToEnd(ScenarioFile file, ulong seed, IStoreFactory? stores = null)
    {
        using var runner = new ScenarioRunner(file, seed, stores ?? new MemoryStoreFactory());
        runner.Advance(runner.End.SinceStart);
        return runner.Evaluate();
    }

    /// <inheritdoc/>
    public void Dispose() => Run.Dispose();

    /// <summary>Returns the simulated duration of a run, extended to cover every assertion's deadline.</summary>
    public static TimeSpan GetDuration(ScenarioFile file) => file.Assertions.Aggregate(file.Until + file.Settle, (end, assertion) => assertion switch
    {
        Assertion.Converged converged when file.Until + converged.Within > end => file.Until + converged.Within,
        Assertion.Eventually eventually when file.Until + eventually.Within > end => file.Until + eventually.Within,
        Assertion.HintsDrained drained when drained.By > end => drained.By,
        _ => end,
    });
}
