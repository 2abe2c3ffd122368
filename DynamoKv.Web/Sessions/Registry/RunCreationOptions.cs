using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Testing;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Registry;

/// <summary>
/// The parameters for creating a run. Do not retain an instance afterward, because it references the parent run and the
/// progress monitor.
/// </summary>
internal sealed record RunCreationOptions(ScenarioFile Scenario, ulong Seed)
{
    /// <summary>Replays earlier events up to where the run resumes. Null for a run that starts at zero.</summary>
    public Action<SimulationRun>? Replay { get; init; }

    /// <summary>The case of a test cluster, or null for any other run.</summary>
    public WorldCase? TestCase { get; init; }

    /// <summary>The hunt's run of a program that a test cluster belongs to, or null.</summary>
    public TestSuiteSession? TestSuite { get; init; }

    /// <summary>The archived run that is being resumed, or null for a new run.</summary>
    public StoredRun? ArchivedRun { get; init; }

    /// <inheritdoc cref="IRunInfo.Privacy"/>
    public RunPrivacy Privacy { get; init; } = RunPrivacy.Unclaimed;

    /// <summary>The snapshots inherited from the parent run, one per checkpoint, or null if there are none.</summary>
    public IReadOnlyList<ClusterSnapshot>? ParentCheckpoints { get; init; }

    /// <summary>Cancels creation while the run is queued for replay.</summary>
    public CancellationToken Cancellation { get; init; }

    /// <summary>
    /// True if the run is not restored after a restart, because another server that shares the archive owns the run's
    /// name.
    /// </summary>
    public bool IsTransient { get; init; }

    /// <summary>A user-facing explanation of why this run replaced another, or null if it did not.</summary>
    public string? ReplacementReason { get; init; }

    /// <summary>The archive status of the parent run, or null if this run is not a fork.</summary>
    public ArchiveStatusHolder? ParentArchiveStatus { get; init; }

    /// <summary>The last event that the fork shares with its parent.</summary>
    public long? ForkEvent { get; init; }
}
