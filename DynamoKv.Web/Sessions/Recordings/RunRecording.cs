using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Web.Sessions.Recordings;

/// <summary>Everything that the pages show of a run on real processes, which no seed can reproduce.</summary>
/// <remarks>
/// The file is gzip-compressed NDJSON: a <see cref="RecordingHeader"/>, the <see cref="RunRecord"/>, a
/// <see cref="RecordingSummary"/>, the history and the events. A line that contains <c>null</c> ends each of the two
/// lists, so that the reader detects a truncated file.
/// </remarks>
/// <param name="Scenario">The scenario as it ran: one sweep cell, with the seed of this run.</param>
/// <param name="Log">The merged event log. Event n is at index n - 1.</param>
internal sealed record RunRecording(
    ScenarioFile Scenario, RunRecord Record, RunOutcome Outcome, IReadOnlyList<LogEntry> Log)
{
    public const string FileName = "recording.jsonl.gz";

    /// <summary>The number of operations in the run. The history has fewer if the recording reached a limit.</summary>
    public int OperationCount { get; init; } = Outcome.History.Rows.Length;

    /// <summary>Whether the log or the history ends early. Verdicts and metrics always cover the whole run.</summary>
    public bool IsTruncated => Log.Count < Outcome.Lines || Outcome.History.Rows.Length < OperationCount;

    /// <summary>Reads a recording from an untrusted stream, which stays open.</summary>
    /// <exception cref="InvalidDataException">The file is not a complete recording within the limits.</exception>
    public static Task<RunRecording> ReadAsync(Stream stream, RecordingLimits limits, CancellationToken cancellation) =>
        new RecordingReader(limits, cancellation).ReadAsync(stream);

    /// <summary>Writes the operations and events that fit within the limits, and leaves the stream open.</summary>
    public void Write(Stream stream, RecordingLimits limits) => new RecordingWriter(limits).Write(stream, this);
}
