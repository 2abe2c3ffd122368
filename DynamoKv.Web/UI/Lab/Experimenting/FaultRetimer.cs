using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.UI.Experiments.Runs;

namespace DynamoKv.Web.UI.Lab.Experimenting;

/// <summary>Schedules a user's faults so that an experiment has time before, during and after them.</summary>
internal static class FaultRetimer
{
    /// <summary>The time before and after the faults, and the time that an active fault still lasts.</summary>
    public static readonly TimeSpan Period = TimeSpan.FromSeconds(10);

    private const double MaxQuietSeconds = 5;
    private const double MinSpanSeconds = 5;
    private const double MaxSpanSeconds = 60;
    private static readonly TimeSpan Precision = TimeSpan.FromMilliseconds(100);

    /// <summary>Keeps the order and the overlaps of the faults. IsScaled is true if their durations changed.</summary>
    /// <param name="keepsTimes">True to only end the active faults, because the scenario has a schedule.</param>
    public static (PlannedFault[] Faults, bool IsScaled) Schedule(IReadOnlyList<ManualFault> faults, bool keepsTimes)
    {
        if (faults.Count == 0)
        {
            return ([], false);
        }

        var end = faults.Max(fault => fault.Until ?? fault.From) + Period;
        var spans = faults.Select(fault => (fault.What, fault.From, Until: GetEnd(fault, end))).ToArray();
        TimeSpan[] times = [.. spans.SelectMany(span => new[] { span.From, span.Until }).Distinct().Order()];
        double[] gaps =
        [
            .. times.Zip(times.Skip(1), (from, until) => spans.Any(span => span.From <= from && until <= span.Until)
                ? (until - from).TotalSeconds
                : Math.Min((until - from).TotalSeconds, MaxQuietSeconds)),
        ];
        var mayScale = !keepsTimes && spans.Any(span => span.Until > span.From);
        var scale = mayScale ? Math.Clamp(gaps.Sum(), MinSpanSeconds, MaxSpanSeconds) / gaps.Sum() : 1;
        var moved = new Dictionary<TimeSpan, TimeSpan> { [times[0]] = keepsTimes ? times[0] : Period };
        for (var gap = 0; gap < gaps.Length; gap++)
        {
            var steps = Math.Max(1, Math.Round(gaps[gap] * scale / Precision.TotalSeconds));
            moved[times[gap + 1]] = keepsTimes ? times[gap + 1] : moved[times[gap]] + (Precision * steps);
        }

        return (
        [
            .. spans.OrderBy(span => span.From).Select(span => new PlannedFault(
                span.What.ScenarioFields.Split(':')[0], new FaultStart.At(Instant.After(moved[span.From])), span.What,
                span.What.HasDuration ? moved[span.Until] - moved[span.From] : null)),
        ], scale != 1);
    }

    // A node can crash and restart while the run is paused.
    private static TimeSpan GetEnd(ManualFault fault, TimeSpan end) =>
        !fault.What.HasDuration ? fault.From : fault.Until == fault.From ? fault.From + Precision : fault.Until ?? end;
}
