// The measured times of the joins and leaves in a run.
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>The measured times of one join or leave, in microseconds.</summary>
/// <param name="Fault">The ID of the fault that requested the change.</param>
/// <param name="From">The time of the request, from which a blocked change waited.</param>
/// <param name="BeganAt">The time at which the change was committed, or null if it never was.</param>
/// <param name="Until">The time at which the change finished or, if it did not, the end of the run.</param>
/// <param name="WaitedFor">The nodes whose changes it waited for, or null if it was not blocked.</param>
internal sealed record ChangeSpan(
    string Fault, string Node, bool IsJoin, long From, long? BeganAt, long Until, bool IsFinished,
    IReadOnlyList<string>? WaitedFor);

/// <summary>The joins and leaves of one run, except those that were given up.</summary>
internal sealed record RunChanges(ulong Seed, IReadOnlyList<ChangeSpan> Spans)
{
    /// <summary>A repeating fault can request any number of changes, and only the first ones are stored.</summary>
    private const int MaxSpans = 100;

    public static List<ChangeSpan> Measure(SimulationRun run) =>
    [
        .. run.PlannedChanges.Where(change => change.Failure is null).Take(MaxSpans).Select(change => new ChangeSpan(
            change.Fault, change.Node.Value, change.IsJoin, change.RequestedAt.Microseconds,
            change.BeganAt?.Microseconds, (change.EndedAt ?? run.Now).Microseconds, change.EndedAt is not null,
            change.WasBlocked ? [.. change.WaitedFor.Select(node => node.Value)] : null)),
    ];

    /// <summary>
    /// Returns the run with the most unfinished changes, and among those the one whose changes took longest in total,
    /// including their waits. Returns null if there is no run.
    /// </summary>
    public static RunChanges? FindSlowest(params IEnumerable<RunChanges?> runs) => runs.OfType<RunChanges>()
        .OrderByDescending(run => run.Spans.Count(span => !span.IsFinished))
        .ThenByDescending(run => run.Spans.Sum(span => span.Until - span.From))
        .ThenBy(run => run.Seed)
        .FirstOrDefault();
}
