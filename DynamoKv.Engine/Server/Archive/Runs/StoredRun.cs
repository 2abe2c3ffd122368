using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Archive.Runs;

/// <summary>The metadata of an archived run. The scenario and the recorded log are loaded separately.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record StoredRun
{
    /// <summary>The archive ID, or 0 if the run has not been saved yet.</summary>
    public long Id { get; init; }

    /// <summary>The name that identifies the run in links, or null if it was not stored.</summary>
    public string? Name { get; init; }

    public required string Title { get; init; }

    public required ulong Seed { get; init; }

    /// <summary>The version of the engine that last executed the run.</summary>
    public required string Engine { get; init; }

    /// <summary>The wall-clock time at which the run started.</summary>
    public required DateTimeOffset BegunAt { get; init; }

    /// <summary>The time at which the run was last saved.</summary>
    public required DateTimeOffset KeptAt { get; init; }

    /// <summary>The number of user actions applied to the run.</summary>
    public required int Interventions { get; init; }

    public required long Steps { get; init; }

    /// <summary>The simulated time that the run has reached.</summary>
    public required Instant Now { get; init; }

    public required long Events { get; init; }

    /// <summary>The number of leading log entries archived, at most <see cref="RunLines.MaxLines"/>.</summary>
    public long Recorded { get; init; }

    public required string LogHash { get; init; }

    /// <summary>The ID of the run from which this run was forked, or null if the parent is unknown.</summary>
    public long? Parent { get; init; }

    /// <summary>The number of the last event that the run shares with its parent.</summary>
    public long? ForkEvent { get; init; }

    public bool IsOver { get; init; }

    /// <summary>The reason that the run stopped, or null if the run can continue.</summary>
    public string? StoppedBecause { get; init; }

    /// <summary>The assertion results so far. Empty if there are no assertions or none was checked yet.</summary>
    public ImmutableArray<AssertionVerdict> Verdicts { get; init; } = [];

    /// <summary>The run's metrics so far, or null if they have not been computed.</summary>
    public RunMetrics? Figures { get; init; }

    /// <summary>The scenario's N, R and W, or null if it was not stored.</summary>
    public Quorum? Quorum { get; init; }

    /// <summary>The N, R and W that the run has reached, or null if they were not stored.</summary>
    internal Quorum? LatestQuorum { get; init; }

    /// <summary>The members that the run has reached, or null if they were not stored.</summary>
    internal IReadOnlyList<NodeId>? LatestMembers { get; init; }

    /// <summary>Whether only the run's owner and the teacher may see it, or null if that was not stored.</summary>
    internal bool? IsPrivate { get; init; }

    /// <summary>The value that identifies the run's owner, or null if the owner is unknown.</summary>
    internal string? Owner { get; init; }

    /// <summary>The number of assertions in the scenario, or null if it was not stored.</summary>
    public int? Assertions { get; init; }

    /// <summary>The run's size in the archive.</summary>
    public long Bytes { get; init; }
}
