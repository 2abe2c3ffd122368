using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Service;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Counts the requests of one run in the periods of its own faults.</summary>
/// <remarks>
/// A request belongs to the period in which it was scheduled or, if no fault was active then, to a fault that
/// interrupts it. If a fault waits for an event, or the scenario has manual actions, the run's log gives the times.
/// </remarks>
internal sealed class PeriodRecorder
{
    private readonly List<(long From, long Until, PeriodId Period)> _windows;
    private readonly List<long> _windowStarts;
    private readonly Instant?[] _nextFaultStarts; // For each window. Null during a fault, and after the last one.
    private readonly TimeSpan _clientTimeout;

    public PeriodRecorder(ScenarioFile file, RunTimeline timeline, ulong seed)
    {
        var length = timeline.Intervals.LastOrDefault()?.Until ?? 0;
        var plan = file.RemovedFaults ?? FaultPeriod.Plan(file);
        var times = plan.HasUnplannedFaults || plan.Spans.IsEmpty
            ? ListObservedTimes(timeline, length)
            : ListPlannedTimes(plan, seed);
        _windows = PeriodPlan.Divide(times, length, RatePlan.List(file, length));
        _windowStarts = _windows.ConvertAll(window => window.From);
        _nextFaultStarts = new Instant?[_windows.Count];
        for (var index = _windows.Count - 2; index >= 0; index--)
        {
            var next = _windows[index + 1];
            _nextFaultStarts[index] = _windows[index].Period.HasFault ? null
                : next.Period.HasFault ? new Instant(next.From)
                : _nextFaultStarts[index + 1];
        }

        _clientTimeout = file.Workload?.Retry?.Timeout ?? TimeSpan.FromMicroseconds(length);
    }

    public static IEnumerable<ActiveTime> ListPlannedTimes(FaultPeriod plan, ulong seed) =>
        from span in plan.Spans
        from time in span.ListActiveTimes(seed)
        select new ActiveTime(span.Fault, time.From, time.Until)
        {
            IsOpenEnded = span.IsOpenEnded,
            Repeats = span.Repeats is not null,
        };

    public ImmutableArray<PeriodSlice> Record(History history, IReadOnlyList<ClusterSample> samples, Instant runEnd) =>
    [
        .. TimelineRecorder.RecordPooled(
                history, _windows, samples, GetCountedTime, one => MeasuredOperation.FromHistory(one, runEnd))
            .Select(period => new PeriodSlice(period.Key, period.Slice)),
    ];

    // The log does not name every fault, and a fault's target can vary with the seed, so the faults are numbered.
    private static IEnumerable<ActiveTime> ListObservedTimes(RunTimeline timeline, long length) =>
        from fault in timeline.Faults.OrderBy(one => one.From).GroupBy(one => one.What).Index()
        from time in fault.Item
        let until = time.Until > time.From ? (long)Math.Round(time.Until * 1e6) : length
        select new ActiveTime(
            string.Create(CultureInfo.InvariantCulture, $"fault {fault.Index + 1}"), (long)Math.Round(time.From * 1e6), until)
        {
            IsOpenEnded = until >= length,
            Repeats = fault.Item.Skip(1).Any(),
        };

    // A request that a fault interrupts belongs to that fault. One that began during another fault stays there, or a
    // harmless fault would collect every request that was already waiting for its timeout.
    private Instant GetCountedTime(HistoryIntent operation)
    {
        var found = _windowStarts.BinarySearch(operation.IntendedAt.Microseconds);
        var index = found >= 0 ? found : ~found - 1;
        if (index < 0 || _nextFaultStarts[index] is not { } faultStart)
        {
            return operation.IntendedAt;
        }

        var last = operation.AnsweredBy ?? operation.Attempts[^1];
        var end = last.Returned ?? last.Invoked + _clientTimeout;
        return end >= faultStart ? faultStart : operation.IntendedAt;
    }
}
