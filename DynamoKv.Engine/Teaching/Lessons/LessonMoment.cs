using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Lessons;

/// <summary>The run state that a lesson check evaluates, as of the current playback position.</summary>
/// <param name="Log">The event log up to that position. Entry n is at index n - 1.</param>
/// <param name="Since">The number of the last entry before the step began. Only later entries count.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LessonMoment(IReadOnlyList<LogEntry> Log, long Since, ClusterSnapshot Snapshot, Placement Placement, NodeOptions Options)
{
    /// <summary>Evaluates the scenario's assertions so far. The cost is about one pass over the log.</summary>
    public Func<ImmutableArray<AssertionVerdict>> Judge { get; init; } = () => [];

    /// <summary>Returns a scenario that reproduces the run so far, or null if none is available.</summary>
    public Func<ScenarioFile?> Repeat { get; init; } = () => null;

    /// <summary>Looks up the key placement at an earlier log entry. If unset, the current placement is used.</summary>
    public Func<long, Placement>? PlacementAt { get; init; }

    /// <summary>Limits and cancels the checks of a lesson's test. Null for a student's checks.</summary>
    internal LessonWorkLimit? Work { get; init; }

    public Instant BeganAt => Since == 0 ? Instant.Zero : Log[(int)Since - 1].At;

    /// <summary>The log entries since the step began.</summary>
    public IEnumerable<LogEntry> Entries
    {
        get
        {
            for (var index = (int)Math.Max(0, Since); index < Log.Count; index++)
            {
                yield return Log[index]; // Use an index, because Skip would decode all earlier entries.
            }
        }
    }

    /// <summary>Returns a copy that considers only the entries after the given entry number.</summary>
    public LessonMoment After(long number) => this with { Since = Math.Max(Since, number) };

    internal LessonMoment RewindTo(ClusterSnapshot earlier) => this with
    {
        Log = [.. Log.Take((int)earlier.EventNumber)],
        Snapshot = earlier,
        Placement = PlacementAt?.Invoke(earlier.EventNumber) ?? Placement,
    };

    /// <summary>Returns the primary replicas of a key, in preference list order.</summary>
    public ImmutableArray<NodeId> PrimariesOf(Key key) => Placement.Current.PreferenceListOf(key, Options.Quorum.N);

    /// <summary>Captures a run's current state for a step that began after the given log entry.</summary>
    public static LessonMoment Of(ScenarioRunner runner, long since)
    {
        ArgumentNullException.ThrowIfNull(runner);
        var run = runner.Run;
        return Of(runner, since, run.Log.Aggregate(ClusterSnapshot.Before(run.Nodes), (snapshot, entry) => snapshot.Apply(entry)));
    }

    internal static LessonMoment Of(ScenarioRunner runner, long since, ClusterSnapshot snapshot)
    {
        var run = runner.Run;
        return new LessonMoment(run.Log, since, snapshot, new Placement(run.Ring, null, 0), run.Scenario.Node)
        {
            PlacementAt = run.PlacementAt,
            Judge = () => runner.Evaluate().Verdicts,
            Repeat = () => SavedScenario.Keep(runner.File, run),
        };
    }
}
