using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Service;

namespace DynamoKv.Engine.Experiments.Timelines;

/// <summary>What the <see cref="TimelineRecorder"/> needs to know about a logical operation.</summary>
/// <param name="SucceededAt">When the client learned of the success, or null if the operation did not succeed.</param>
internal readonly record struct MeasuredOperation(
    HistoryKind Kind, Instant ScheduledAt, Instant? SucceededAt, bool IsUnknown, int Attempts = 1,
    FailureCause FailureCause = FailureCause.Other)
{
    public static MeasuredOperation FromHistory(HistoryIntent operation) => new(
        operation.Kind, operation.IntendedAt, operation.DoneBy?.Returned, operation.Outcome == HistoryOutcome.Info,
        operation.Attempts.Length, operation.Attempts[^1].FailureCause);
}
