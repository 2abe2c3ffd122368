using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Pools the impact of a cell's runs in bounded memory and in any order. Not thread-safe.</summary>
internal sealed class ImpactPool
{
    /// <summary>Comparisons use at most this many seeds, starting with the lowest. Estimates use all.</summary>
    public const int MaxComparedSeeds = 1_000;

    private readonly Dictionary<PeriodId, PeriodPool> _periods = [];
    private readonly SortedList<ulong, SeedImpact> _seeds = [];
    private readonly TargetPeriodPool _targetPeriods = new();
    private CellImpact _sums = new();
    private bool _hasUnmeasuredRun;

    public void Add(RunImpact? run, RunTimeline? timeline)
    {
        if (run is null || timeline is null)
        {
            _hasUnmeasuredRun = true;
            return;
        }

        var siblings = new Proportion(
            timeline.Periods.Sum(slice => slice.ReadsWithValue - slice.ReadsWithOneVersion),
            timeline.Periods.Sum(slice => slice.Reads));
        AddToSums(run, siblings);
        var seed = _seeds[run.Seed] = new SeedImpact(run.Seed);
        seed[Harm.LostWrites, PeriodId.WholeRun] = run.LostWrites;
        seed[Harm.Siblings, PeriodId.WholeRun] = siblings.Trials > 0 ? siblings.Share : null;
        seed[Harm.Recovery, PeriodId.WholeRun] = (run.InSyncAfter ?? run.RecoveryLimit) / 1e6;
        foreach (var (period, slice) in run.PlannedPeriods!)
        {
            var pool = _periods.GetValueOrDefault(period) ?? (_periods[period] = new PeriodPool());
            pool.Add(slice);
            foreach (var harm in ImpactColumns.OverTime.Append(Harm.Throughput))
            {
                seed[harm, period] = harm.GetMetric().Measure(slice);
            }
        }

        _targetPeriods.Add(run.PlannedPeriods);
        if (_seeds.Count > MaxComparedSeeds)
        {
            _seeds.RemoveAt(MaxComparedSeeds);
        }
    }

    /// <summary>Returns null if there are no runs, or if any run was stored without these measurements.</summary>
    public CellImpact? Estimate() => _hasUnmeasuredRun || _sums.Runs == 0
        ? null
        : _sums with
        {
            Periods =
            [
                .. _periods.Select(pool => pool.Value.Estimate(pool.Key))
                    .OrderBy(period => (period.Estimates.From, period.Id.Kind, period.Id.Stage))
                    .ThenBy(period => period.Id.Fault, StringComparer.Ordinal)
                    .ThenBy(period => period.Id.Piece),
            ],
            Seeds = [.. _seeds.Values],
            TargetPeriods = _targetPeriods.Estimate(),
        };

    private void AddToSums(RunImpact run, Proportion siblings) => _sums = new CellImpact
    {
        Runs = _sums.Runs + 1,
        LostWrites = run.LostWrites is { } lost ? _sums.LostWrites.Add(lost, 1) : _sums.LostWrites,
        LossKinds = _sums.LossKinds + run.LossKinds,
        MayHideLosses = _sums.MayHideLosses || run.MayHideLosses != false,
        Siblings = _sums.Siblings.Add(siblings.Hits, siblings.Trials),
        MostSiblings = (_sums.MostSiblings, run.MostSiblings) is ({ } most, { } more) ? Math.Max(most, more) : null,
        InSyncAfter = run.InSyncAfter is { } time ? _sums.InSyncAfter.Add(time, 1) : _sums.InSyncAfter,
        RecoveryLimit = Math.Min(_sums.RecoveryLimit, run.InSyncAfter is null ? run.RecoveryLimit : long.MaxValue),
        CopiedKeys = _sums.CopiedKeys + run.CopiedKeys,
        BulkCopies = BulkCopySums.Add(_sums.BulkCopies, run.Seed, run.BulkCopy),
        FaultEffects = (_sums.FaultEffects, run.FaultEffects) is ({ } earlier, { } effects)
            ? [.. earlier.Concat(effects).GroupBy(one => one.Fault, (_, same) => same.Aggregate((sum, one) => sum + one))]
            : null,
        Clients = new[] { _sums.Clients, (run.Clients, run.InitialClients) }.Max(),
        SkippedActions = _sums.SkippedActions.SetItems((run.SkippedActions ?? []).Select(
            action => KeyValuePair.Create(action, _sums.SkippedActions.GetValueOrDefault(action) + 1))),
        RestartedNodes = _sums.RestartedNodes.Union(run.RestartedNodes ?? []),
        OverloadedRuns = _sums.OverloadedRuns + CountOverload(run),
        GrowingWaitRuns = _sums.GrowingWaitRuns + (run.WaitsGrow == true ? 1 : 0),
        WorstOverload = (run.Overloads ?? []).Append(_sums.WorstOverload).OfType<NodeOverload>()
            .OrderBy(node => node.Node, StringComparer.Ordinal).MaxBy(node => node.Load),
        DrawnNodes = _sums.DrawnNodes.Union(run.DrawnNodes ?? []),
        HasHeldRequests = _sums.HasHeldRequests || run.HeldRequests > 0,
        SlowestChanges = RunChanges.FindSlowest(
            _sums.SlowestChanges, run.Changes is { } changes ? new RunChanges(run.Seed, changes) : null),
    };

    // A run that was stored without the clients' waits keeps its verdict, which the nodes' queues decided.
    private static int? CountOverload(RunImpact run) => run switch
    {
        { WaitsGrow: { } grow } => grow ? 1 : 0,
        { Overloads: { } nodes } => Math.Sign(nodes.Count),
        _ => null,
    };

    private sealed class PeriodPool
    {
        private readonly SlicePool _slices = new();
        private readonly Dictionary<Harm, Proportion> _counts = [];
        private readonly Dictionary<(Harm, FailureCause), long> _causes = [];
        private readonly PooledLatencies _failedReadWaits = new(), _failedWriteWaits = new();
        private long? _length = 0;

        public void Add(RunSlice slice)
        {
            _slices.Add(slice);
            _length += slice.PooledLength;
            _failedReadWaits.Add(slice.GetFailedWaits(isPut: false).ToNumbers());
            _failedWriteWaits.Add(slice.GetFailedWaits(isPut: true).ToNumbers());
            AddRequests(Harm.FailedWrites, slice.WriteRequests);
            AddRequests(Harm.FailedReads, slice.ReadRequests);
            Count(Harm.StaleReads, new Proportion(slice.StaleReads, slice.Reads));
        }

        public PeriodImpact Estimate(PeriodId id) =>
            new(id, _slices.Estimate(), _counts.ToDictionary(), _causes.ToDictionary())
            {
                Seconds = _length / 1e6 / _slices.Runs,
                Gets = PooledLatencies.Combine([_slices.GetLatencies(isPut: false)]), // The pool keeps changing.
                Puts = PooledLatencies.Combine([_slices.GetLatencies(isPut: true)]),
                FailedReadWaits = PooledLatencies.Combine([_failedReadWaits]),
                FailedWriteWaits = PooledLatencies.Combine([_failedWriteWaits]),
            };

        private void AddRequests(Harm harm, RequestCounts requests)
        {
            Count(harm, new Proportion(requests.Failed, requests.Total));
            foreach (var cause in Enum.GetValues<FailureCause>())
            {
                _causes[(harm, cause)] = _causes.GetValueOrDefault((harm, cause)) + requests[cause];
            }
        }

        private void Count(Harm harm, Proportion more) => _counts[harm] = _counts.GetValueOrDefault(harm) + more;
    }
}
