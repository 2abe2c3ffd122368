using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Service;

namespace DynamoKv.Engine.Experiments.Timelines;

/// <summary>What the <see cref="TimelineRecorder"/> needs to know about a logical operation.</summary>
/// <param name="SucceededAt">When the client learned of the success, or null if the operation did not succeed.</param>
internal readonly record struct MeasuredOperation(
    HistoryKind Kind, Instant ScheduledAt, Instant? SucceededAt, bool IsUnknown, int Attempts = 1,
    FailureCause FailureCause = FailureCause.Other)
{
    /// <summary>How long the client waited in vain, in microseconds. Null after a success, or if not measured.</summary>
    public long? FailedAfter { get; init; }

    /// <summary>Also measures a failure's wait. A request that never finished waits until the end of the run.</summary>
    public static MeasuredOperation FromHistory(HistoryIntent operation, Instant runEnd) => FromHistory(operation) with
    {
        FailedAfter = operation.DoneBy is not null
            ? null
            : Math.Max(0, GetEnd(operation, runEnd).Microseconds - operation.IntendedAt.Microseconds),
    };

    public static MeasuredOperation FromHistory(HistoryIntent operation) => new(
        operation.Kind, operation.IntendedAt, operation.DoneBy?.Returned, operation.Outcome == HistoryOutcome.Info,
        operation.Attempts.Length, operation.IsHeld ? FailureCause.Timeout : operation.Attempts[^1].FailureCause);

    private static Instant GetEnd(HistoryIntent operation, Instant runEnd) =>
        operation.AnsweredBy?.Returned ?? operation.Attempts.Max(row => row.AbandonedAt ?? row.Returned ?? runEnd);
}
