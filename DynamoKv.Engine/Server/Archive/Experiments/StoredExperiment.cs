// An archived experiment, with its kind and state.
namespace DynamoKv.Engine.Archive.Experiments;

/// <summary>The source of an experiment's definition.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum ExperimentKind
{
    /// <summary>Reproduces a published result. The definition specifies the size of the experiment.</summary>
    Published,

    /// <summary>Runs a scenario. The definition holds the scenario file's text.</summary>
    Scenario,
}

/// <summary>The execution state of an experiment.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum ExperimentState
{
    Waiting,

    Running,

    Done,

    Cancelled,

    Failed,
}

/// <summary>An experiment as stored in the archive.</summary>
/// <param name="Definition">The experiment's size or the scenario text, depending on the kind.</param>
/// <param name="Done">The number of completed parts.</param>
/// <param name="BegunAt">The start time, in Unix milliseconds.</param>
/// <param name="EndedAt">The end time in Unix milliseconds, or null if the experiment has not ended.</param>
/// <param name="Message">The reason for the failure, or null if the experiment did not fail.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record StoredExperiment(
    long Id, string Name, ExperimentKind Kind, string Definition, ExperimentState State, int Parts, int Done, long BegunAt, long? EndedAt, string? Message)
{
    /// <summary>True if another version produced a part, so that this version must not add runs or baselines.</summary>
    public bool HasPartsOfOtherVersion { get; init; }

    public bool IsOver => State is ExperimentState.Done or ExperimentState.Cancelled or ExperimentState.Failed;
}
