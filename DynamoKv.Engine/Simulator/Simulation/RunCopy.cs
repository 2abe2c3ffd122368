// The state needed to replay a run up to a given log event.
using System.Security.Cryptography;
using DynamoKv.Engine.Simulation.Logging;

namespace DynamoKv.Engine.Simulation;

/// <summary>
/// The state needed to replay a run up to a log event on another thread while the original run continues. Both runs
/// share the common log prefix.
/// </summary>
public sealed class RunCopy
{
    internal RunCopy(Scenario scenario, IReadOnlyList<Intervention> interventions, long steps, int manualActionCount, RunOptions options, SharedLogPrefix sharedPrefix)
    {
        (Scenario, Interventions, Steps, ManualActionCount, Options, SharedPrefix) = (scenario, interventions, steps, manualActionCount, options, sharedPrefix);
    }

    public long Steps { get; }

    internal Scenario Scenario { get; }

    internal IReadOnlyList<Intervention> Interventions { get; }

    internal int ManualActionCount { get; }

    internal RunOptions Options { get; }

    internal SharedLogPrefix SharedPrefix { get; }

    /// <summary>Creates a run that has not executed any steps.</summary>
    /// <param name="stores">Empty node storage. The new run takes ownership.</param>
    public SimulationRun Begin(IStoreFactory stores) => SimulationRun.CreateForReplay(this, stores);

    /// <summary>
    /// Replays the steps on a run created by <see cref="Begin"/>. Each iteration executes one chunk and yields the
    /// number of steps taken so far. Enumerate the result only once.
    /// </summary>
    public IEnumerable<long> DoAgain(SimulationRun run)
    {
        ArgumentNullException.ThrowIfNull(run);
        return run.ReplayCopy(this);
    }
}

/// <summary>The log prefix that a copy shares with the original run, which may still be appending.</summary>
/// <param name="Hash">The hash of the first HashedCount events, or null. Owned by the copy.</param>
internal sealed record SharedLogPrefix(LogEntries Log, int Count, IncrementalHash? Hash, int HashedCount);
