using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Scenarios;

/// <summary>The time from the earliest fault to the end of the latest, in microseconds, and the faults in it.</summary>
/// <param name="MinLength">The duration of the longest fault whose start depends on an event in the run.</param>
internal sealed record FaultPeriod(long From, long Until, long MinLength = 0)
{
    public static FaultPeriod None { get; } = new(long.MaxValue, 0);

    /// <summary>The faults that start at a given time.</summary>
    public ImmutableArray<FaultSpan> Spans { get; init; } = [];

    /// <summary>
    /// True if a fault waits for an event or is applied by hand, so that <see cref="Spans"/> omits it.
    /// </summary>
    public bool HasUnplannedFaults { get; init; }

    /// <summary>Returns as much of the period as is known before the scenario runs.</summary>
    public static FaultPeriod Plan(ScenarioFile file)
    {
        var faults = file.Faults.Where(fault => IsFault(fault.What) && !StartsTooLate(fault, file)).ToList();
        var period = faults.Select(fault => Plan(fault, file)).Aggregate(None, Combine) with
        {
            Spans = FaultSpan.Plan(file),
            HasUnplannedFaults = !file.ManualActions.IsEmpty || faults.Exists(fault => fault.EarliestStart is null),
        };
        var isInstantaneous = faults.Count > 0 && !faults.Exists(fault => fault.What.HasDuration);
        return isInstantaneous ? period with { Until = Math.Max(period.Until, GetWorkloadEnd(file)) } : period;
    }

    /// <summary>Returns the period that covers the faults of all cells of a sweep.</summary>
    public static FaultPeriod Plan(IEnumerable<SweepCell> cells) =>
        cells.Select(cell => Plan(cell.File)).Aggregate(None, Combine);

    private static FaultPeriod Combine(FaultPeriod one, FaultPeriod other) => new(
        Math.Min(one.From, other.From), Math.Max(one.Until, other.Until), Math.Max(one.MinLength, other.MinLength))
    {
        Spans = [.. one.Spans.Union(other.Spans)],
        HasUnplannedFaults = one.HasUnplannedFaults || other.HasUnplannedFaults,
    };

    public static long GetWorkloadEnd(ScenarioFile file) => ToMicroseconds(file.Workload?.Stop ?? file.Until);

    public bool Equals(FaultPeriod? other) => other is not null
        && (From, Until, MinLength, HasUnplannedFaults)
            == (other.From, other.Until, other.MinLength, other.HasUnplannedFaults)
        && Spans.SequenceEqual(other.Spans);

    public override int GetHashCode() => (From ^ Until ^ MinLength).GetHashCode();

    /// <summary>
    /// Returns a text that is different for any other periods, and can therefore be part of a cache key.
    /// </summary>
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture, $"{From} {Until} {MinLength} {HasUnplannedFaults} {string.Join(' ', Spans)}");

    // A scenario can also list requests and commands among its faults.
    private static bool IsFault(PlannedAction action) =>
        action.HasDuration || action is not PlannedAction.Do { Action: not JoinAction };

    private static bool StartsTooLate(PlannedFault fault, ScenarioFile file) =>
        fault.EarliestStart >= Instant.After(file.Until);

    internal static FaultPeriod Plan(PlannedFault fault, ScenarioFile file)
    {
        var nodes = fault.What.Selectors is [var target, ..] ? file.Cluster.CountSelected(target) : 1;
        var duration = fault.What.HasDuration ? fault.For ?? file.Until : TimeSpan.Zero;
        var length = ToMicroseconds(fault.GetStartDelay(Math.Max(0, nodes - 1)) + duration);
        var end = ToMicroseconds(file.Until);
        return fault.Start switch
        {
            FaultStart.At at => new(at.Time.Microseconds, Math.Min(end, at.Time.Microseconds + length)),
            FaultStart.Every every => new(every.From.Microseconds, Math.Min(end, every.To.Microseconds + length)),
            _ => None with { MinLength = length },
        };
    }

    private static long ToMicroseconds(TimeSpan time) => Instant.After(time).Microseconds;
}
