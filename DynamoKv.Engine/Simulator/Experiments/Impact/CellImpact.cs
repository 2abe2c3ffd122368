// The pooled measurements from which a row of the impact table is built.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>The sums over the runs of one sweep cell.</summary>
internal sealed record CellImpact
{
    public int Runs { get; init; }

    /// <summary>The lost writes per run, over the runs whose verdict is known.</summary>
    public RatioSums LostWrites { get; init; }

    /// <summary>The writes whose outcome is unknown, out of all writes that did not succeed.</summary>
    public Proportion UnknownWrites { get; init; }

    /// <summary>The losses of all runs by kind, or null if any run counted only lost puts.</summary>
    public LossKinds? LossKinds { get; init; } = default(LossKinds);

    /// <summary>The successful reads that returned more than one version, out of all successful reads.</summary>
    public RatioSums Siblings { get; init; }

    /// <summary>The most versions that one read returned, or null if any run did not measure it.</summary>
    public int? MostSiblings { get; init; } = 0;

    /// <summary>The microseconds until the replicas were in sync, over the runs that got there.</summary>
    public RatioSums InSyncAfter { get; init; }

    /// <summary>The shortest <see cref="RunImpact.RecoveryLimit"/> of the runs that did not get in sync.</summary>
    public long RecoveryLimit { get; init; } = long.MaxValue;

    /// <summary>The sum of <see cref="RunImpact.CopiedKeys"/>, or null if any run did not measure it.</summary>
    public long? CopiedKeys { get; init; } = 0;

    /// <summary>The mean of <see cref="CopiedKeys"/>, such as "12 keys copied", or null if it is unknown.</summary>
    public string? CopiedKeysText => CopiedKeys is { } keys && Runs > 0 && !Unobserved.Contains(Harm.Recovery)
        ? $"{NumberText.FormatCount((long)Math.Round((double)keys / Runs), "key")} copied"
        : null;

    /// <summary>The runs' rebuilds or transfers, or null if none had one.</summary>
    public BulkCopySums? BulkCopies { get; init; }

    /// <summary>What each fault touched in all runs together, or null if any run did not measure it.</summary>
    public ImmutableArray<FaultEffect>? FaultEffects { get; init; } = [];

    /// <summary>The faults that no request met in any run, neither while they lasted nor during the recovery.</summary>
    public IEnumerable<string> UntestedFaults =>
        (FaultEffects ?? []).Where(one => one is { Requests: 0, RecoveryRequests: 0 }).Select(one => one.Fault);

    /// <summary>The numbers of clients in the run that had the most.</summary>
    public (int Final, int Initial) Clients { get; init; }

    /// <summary>True if <see cref="LostWrites"/> is only a lower bound.</summary>
    public bool MayHideLosses { get; init; }

    /// <summary>The periods that the table chooses from, in time order.</summary>
    public ImmutableArray<PeriodImpact> Periods { get; init; } = [];

    /// <summary>The values of single runs, in seed order, for paired comparisons.</summary>
    public ImmutableArray<SeedImpact> Seeds { get; init; } = [];

    /// <summary>The number of runs in which each action did not happen.</summary>
    public ImmutableDictionary<SkippedAction, int> SkippedActions { get; init; } = [];

    /// <summary>The nodes that were still down when the workload of any run ended, and were then restarted.</summary>
    public ImmutableSortedSet<string> RestartedNodes { get; init; } = ImmutableSortedSet.Create<string>(StringComparer.Ordinal);

    /// <summary>The run whose joins and leaves were slowest, or null if no run has recorded any.</summary>
    public RunChanges? SlowestChanges { get; init; }

    /// <summary>The kinds of harm that at least one real run could not observe.</summary>
    public ImmutableArray<Harm> Unobserved { get; init; } = [];

    /// <summary>The times in which a target is checked. They do not depend on the target.</summary>
    public ImmutableArray<TargetPeriod> TargetPeriods { get; init; } = [];

    /// <summary>The number of overloaded runs, or null if any run did not measure it.</summary>
    public int? OverloadedRuns { get; init; } = 0;

    /// <summary>The part of <see cref="OverloadedRuns"/> that has <see cref="RunImpact.WaitsGrow"/>.</summary>
    public int GrowingWaitRuns { get; init; }

    /// <summary>The highest load of an overloaded node in any run, or null if there is none.</summary>
    public NodeOverload? WorstOverload { get; init; }

    /// <summary>The different <see cref="RunImpact.DrawnNodes"/> of all runs.</summary>
    public ImmutableHashSet<string> DrawnNodes { get; init; } = [];

    /// <summary>True if any run has <see cref="RunImpact.HeldRequests"/>.</summary>
    public bool HasHeldRequests { get; init; }

    public PeriodImpact? Before => Periods.FirstOrDefault(period => period.Id.Kind == RunPeriod.Before);

    /// <summary>The number of periods with a fault. Its pieces count once, also if some runs have it whole.</summary>
    public int FaultPeriodCount => Periods.Select(period => period.Id).Where(id => id.HasFault)
        .DistinctBy(id => id.GetWhole()).Count();

    /// <summary>Returns a period, or a piece together with the following ones up to a given piece.</summary>
    public PeriodImpact? Find(PeriodId id, int lastPiece = 0) =>
        Periods.FirstOrDefault(period => period.Id == id) is { } found ? PeriodPieces.ExtendTo(found, Periods, lastPiece) : null;

    /// <summary>Returns the period or the joined pieces that cover the same time as a period of other runs.</summary>
    /// <remarks>Stored runs can have other IDs, and can have a period whole that other runs have in pieces.</remarks>
    public PeriodImpact? FindSameTime(PeriodImpact other)
    {
        var candidates = Periods.Where(period => (period.Id.Kind, period.Id.Fault) == (other.Id.Kind, other.Id.Fault))
            .ToList();
        return (from first in candidates
                where first.Estimates.From == other.Estimates.From
                from last in candidates
                let joined = PeriodPieces.ExtendTo(first, Periods, last.Id.Piece)
                where joined.Estimates.Until == other.Estimates.Until
                select joined).FirstOrDefault();
    }
}

/// <summary>The estimates of one period, and the counts behind those that are fractions.</summary>
/// <param name="Causes">The failed reads and writes by cause.</param>
internal sealed record PeriodImpact(
    PeriodId Id, SliceEstimates Estimates, IReadOnlyDictionary<Harm, Proportion> Counts,
    IReadOnlyDictionary<(Harm Harm, FailureCause Cause), long> Causes)
{
    /// <summary>The mean length per run in seconds, or null if any run did not measure it.</summary>
    public double? Seconds { get; init; }

    /// <summary>The last piece that is included, which is a later one if the first had too few requests.</summary>
    public int LastPiece { get; init; } = Id.Piece;

    public required PooledLatencies Gets { get; init; }

    public required PooledLatencies Puts { get; init; }

    /// <summary>How long the reads that failed or never finished waited.</summary>
    public PooledLatencies FailedReadWaits { get; init; } = new();

    public PooledLatencies FailedWriteWaits { get; init; } = new();

    /// <summary>Adds up the causes of the failed reads or writes in some periods, most frequent first.</summary>
    public static ImmutableArray<(FailureCause Cause, long Count)> RankCauses(
        IEnumerable<PeriodImpact> periods, Harm harm) =>
    [
        .. from one in periods.SelectMany(period => period.Causes)
           where one.Key.Harm == harm && one.Value > 0
           group one.Value by one.Key.Cause into cause
           orderby cause.Sum() descending, cause.Key
           select (cause.Key, cause.Sum()),
    ];

    public PooledLatencies GetLatencies(bool isPut) => isPut ? Puts : Gets;

    public PooledLatencies GetFailedWaits(bool isPut) => isPut ? FailedWriteWaits : FailedReadWaits;

    /// <summary>
    /// Returns the estimate of one of <see cref="ImpactColumns.OverTime"/>, or null if there is none.
    /// </summary>
    public MetricValue? this[Harm harm] => Estimates[harm.GetMetric()];
}

/// <summary>One run's value of each harm in each period.</summary>
internal sealed class SeedImpact(ulong seed)
{
    private readonly Dictionary<PeriodId, float?[]> _values = [];

    public ulong Seed => seed;

    public double? this[Harm harm, PeriodId period]
    {
        get => _values.GetValueOrDefault(period)?[(int)harm];
        set
        {
            _values.TryAdd(period, new float?[ImpactColumns.All.Length]);
            _values[period][(int)harm] = (float?)value;
        }
    }
}
