using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Service;

namespace DynamoKv.Engine.Experiments.Timelines;

/// <summary>
/// Builds a run's timeline in one pass over its history. Operations and reads are assigned to windows as the windowed
/// assertions assign them.
/// </summary>
internal static class TimelineRecorder
{
    /// <param name="samples">One sample for each interval that the run completed.</param>
    /// <param name="faults">The start and end of each fault.</param>
    public static RunTimeline Record(
        History history, TimelineGrid grid, IReadOnlyList<ClusterSample> samples,
        IReadOnlyList<(string What, Instant From, Instant Until)> faults)
    {
        var length = samples.Count == 0 ? 0 : samples[^1].At.Microseconds; // A run can stop early.
        var intervals = CreateIntervals(grid with { Length = length });
        var periods = faults.Count == 0 ? CreateWholeRun(length) : CreatePeriods(
            faults.Min(fault => fault.From.Microseconds), faults.Max(fault => fault.Until.Microseconds), length);
        Count(history, intervals, periods);
        return new RunTimeline(intervals.ToSlices(samples), periods.ToSlices(samples), [.. faults.Select(fault =>
            new TimelineFault(fault.What, fault.From.SinceStart.TotalSeconds, fault.Until.SinceStart.TotalSeconds))]);
    }

    /// <summary>Returns one slice for each key, with the requests and samples of all its windows.</summary>
    /// <param name="windows">Consecutive windows in microseconds.</param>
    /// <param name="countAt">Returns the time whose window counts an operation.</param>
    public static IEnumerable<(TKey Key, RunSlice Slice)> RecordPooled<TKey>(
        History history, IReadOnlyList<(long From, long Until, TKey Key)> windows,
        IReadOnlyList<ClusterSample> samples, Func<HistoryIntent, Instant> countAt,
        Func<HistoryIntent, MeasuredOperation> measure)
        where TKey : notnull
    {
        var groups = windows.GroupBy(window => window.Key).ToList();
        var pools = groups.ToDictionary(
            group => group.Key, group => new Window(group.First().From, group.Last().Until, null));
        var sequence = new WindowSequence(
            windows.Select(window => new Window(window.From, window.Until, null) { Pool = pools[window.Key] }));
        foreach (var operation in history.Operations)
        {
            sequence.AddOperation(measure(operation), countAt(operation));
        }

        CountReads(history, sequence);
        foreach (var group in groups)
        {
            // A sample describes the time up to it.
            var pool = pools[group.Key];
            var own = samples.Where(sample => sequence.Find(new Instant(sample.At.Microseconds - 1)) == pool);
            var length = group.Sum(window => window.Until - window.From);
            yield return (group.Key, pool.ToSlice([.. own]) with { PooledLength = length });
        }
    }

    /// <summary>Returns the intervals between consecutive bounds. The last interval includes its end.</summary>
    public static ImmutableArray<RunSlice> RecordIntervals(History history, long[] bounds)
    {
        var intervals = CreateIntervals(bounds);
        Count(history, intervals);
        return intervals.ToSlices([]);
    }

    /// <summary>Records the intervals of a run that is still in progress, and therefore has no history yet.</summary>
    public static ImmutableArray<RunSlice> RecordIntervals(
        IEnumerable<MeasuredOperation> operations, IEnumerable<(Instant At, bool IsStale)> reads, long[] bounds)
    {
        var intervals = CreateIntervals(bounds);
        foreach (var operation in operations)
        {
            intervals.AddOperation(operation);
        }

        foreach (var (at, isStale) in reads)
        {
            var window = intervals.Find(at);
            window?.AddRead(versions: 0);
            if (isStale)
            {
                window?.AddStaleRead();
            }
        }

        return intervals.ToSlices([]);
    }

    /// <summary>Records the requests that ended in a recent window, whenever they were scheduled.</summary>
    public static RunSlice RecordEnded(IEnumerable<MeasuredOperation> requests, TimeSpan length)
    {
        var window = new Window(0, Instant.After(length).Microseconds, null);
        foreach (var request in requests)
        {
            window.AddOperation(request);
        }

        var slice = window.ToSlice([]);
        return slice with { Completed = slice.Succeeded };
    }

    private static WindowSequence CreateIntervals(long[] bounds) =>
        new(bounds.Zip(bounds.Skip(1), (from, until) => new Window(from, until, null)), includesEnd: true);

    private static WindowSequence CreateIntervals(TimelineGrid grid) => new(
        Enumerable.Range(0, grid.Count).Select(index => new Window(index * grid.Width, grid.GetEnd(index), null)));

    private static WindowSequence CreateWholeRun(long length) => new([new(0, length, RunPeriod.All)]);

    private static WindowSequence CreatePeriods(long from, long until, long length)
    {
        var start = Math.Clamp(from, 0, length);
        var end = Math.Clamp(until, start, length);
        return new(
            [new(0, start, RunPeriod.Before), new(start, end, RunPeriod.During), new(end, length, RunPeriod.After)]);
    }

    private static void Count(History history, params WindowSequence[] sequences)
    {
        foreach (var operation in history.Operations)
        {
            var measured = MeasuredOperation.FromHistory(operation);
            foreach (var windows in sequences)
            {
                windows.AddOperation(measured);
            }
        }

        CountReads(history, sequences);
    }

    private static void CountReads(History history, params WindowSequence[] sequences)
    {
        foreach (var read in history.Registers.SelectMany(key => key.Reads))
        {
            var versions = read.LiveCount;
            foreach (var windows in sequences)
            {
                windows.Find(read.Invoked)?.AddRead(versions);
            }
        }

        foreach (var stale in history.StaleReads.Stale)
        {
            foreach (var windows in sequences)
            {
                windows.Find(stale.Read.Invoked)?.AddStaleRead();
            }
        }
    }

    /// <summary>Consecutive time windows, without the empty ones.</summary>
    private sealed class WindowSequence(IEnumerable<Window> windows, bool includesEnd = false)
    {
        private readonly Window[] _windows = [.. windows.Where(window => window.Until > window.From)];
        private int _current; // Times arrive almost in order, so the search continues from the last result.

        public void AddOperation(in MeasuredOperation operation, Instant? countAt = null)
        {
            Find(countAt ?? operation.ScheduledAt)?.AddOperation(operation);
            if (operation.SucceededAt is { } end)
            {
                Find(end)?.AddCompletion();
            }
        }

        public Window? Find(Instant time)
        {
            var at = time.Microseconds;
            if (_windows.Length == 0 || at < _windows[0].From)
            {
                return null;
            }

            if (at >= _windows[^1].Until)
            {
                return includesEnd && at == _windows[^1].Until ? _windows[^1] : null;
            }

            while (at < _windows[_current].From)
            {
                _current--;
            }

            while (at >= _windows[_current].Until)
            {
                _current++;
            }

            return _windows[_current].Pool ?? _windows[_current];
        }

        public ImmutableArray<RunSlice> ToSlices(IReadOnlyList<ClusterSample> samples) =>
            [.. _windows.Select(window => window.ToSlice(samples))];
    }

    private sealed class Window(long from, long until, RunPeriod? period)
    {
        private readonly List<long> _gets = [];
        private readonly List<long> _puts = [];
        private List<long>? _failedReads, _failedWrites;
        private int _operations, _succeeded, _unknown, _attempts, _completed;
        private int _reads, _staleReads, _readsWithValue, _readsWithOneVersion;
        private RequestCounts _readRequests, _writeRequests;

        public long From => from;

        public long Until => until;

        /// <summary>The window that counts this window's requests in its place, if any.</summary>
        public Window? Pool { get; init; }

        public void AddCompletion() => _completed++;

        public void AddStaleRead() => _staleReads++;

        public void AddOperation(in MeasuredOperation operation)
        {
            _operations++;
            _attempts += operation.Attempts;
            _unknown += operation.IsUnknown ? 1 : 0;
            ref var requests = ref operation.Kind == HistoryKind.Read ? ref _readRequests : ref _writeRequests;
            requests = requests.Add(operation.SucceededAt is null ? operation.FailureCause : null) with
            {
                Unknown = requests.Unknown + (operation.IsUnknown ? 1 : 0),
            };
            if (operation.SucceededAt is { } end)
            {
                _succeeded++;
                var latencies = operation.Kind switch
                {
                    HistoryKind.Read => _gets,
                    HistoryKind.Write or HistoryKind.Add => _puts,
                    _ => null,
                };
                latencies?.Add(end.Microseconds - operation.ScheduledAt.Microseconds);
            }
            else if (operation.FailedAfter is { } wait)
            {
                (operation.Kind == HistoryKind.Read ? _failedReads ??= [] : _failedWrites ??= []).Add(wait);
            }
        }

        public void AddRead(int versions)
        {
            _reads++;
            _readsWithValue += versions > 0 ? 1 : 0;
            _readsWithOneVersion += versions == 1 ? 1 : 0;
        }

        public RunSlice ToSlice(IReadOnlyList<ClusterSample> all)
        {
            var samples = all.Where(sample => sample.At.Microseconds > from && sample.At.Microseconds <= until).ToList();
            return new RunSlice(from, until, PackedLatencies.Create(_gets), PackedLatencies.Create(_puts))
            {
                Period = period,
                Operations = _operations,
                Succeeded = _succeeded,
                Unknown = _unknown,
                ReadRequests = _readRequests,
                WriteRequests = _writeRequests,
                FailedReadWaits = _failedReads is null ? null : PackedLatencies.Create(_failedReads),
                FailedWriteWaits = _failedWrites is null ? null : PackedLatencies.Create(_failedWrites),
                Attempts = _attempts,
                Completed = _completed,
                Reads = _reads,
                StaleReads = _staleReads,
                ReadsWithValue = _readsWithValue,
                ReadsWithOneVersion = _readsWithOneVersion,
                Samples = samples.Count,
                Hints = samples.Sum(sample => (long)sample.Hints),
                DivergentKeys = samples.Sum(sample => (long)sample.DivergentKeys),
                Nodes = samples.Sum(sample => sample.Imbalance.Nodes),
                NodesOutOfBalance = samples.Sum(sample => sample.Imbalance.OutOfBalance),
            };
        }
    }
}
