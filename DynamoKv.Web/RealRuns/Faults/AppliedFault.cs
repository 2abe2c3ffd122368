namespace DynamoKv.Web.RealRuns.Faults;

/// <summary>An action of the fault timeline that a real run has carried out.</summary>
/// <param name="PlannedAt">The time of the action in the simulation.</param>
/// <param name="StartedAt">When the driver started the action, after waiting for earlier actions on its nodes.</param>
/// <param name="At">When the action had taken effect. For a restart, this is when the node was ready.</param>
/// <param name="Events">
/// The events that the simulator logs for the action. Each one has the node and the time to log it with, except that a
/// restart has the time at which it began. The numbers and causes are zero.
/// </param>
internal sealed record AppliedFault(
    Instant PlannedAt, Instant StartedAt, Instant At, ImmutableArray<LogEntry> Events)
{
    /// <summary>
    /// How far the machine fell behind the schedule. This excludes the time that a restart, join or leave takes,
    /// and the time spent waiting for one.
    /// </summary>
    public TimeSpan Lateness { get; init; }
}
